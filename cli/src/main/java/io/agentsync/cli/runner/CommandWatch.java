package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.runner.CommandFile.Verdict;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Liveness;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The side of a {@code sync} in the protocol of {@link LeftoverSyncs}. */
public final class CommandWatch {

  private static final long WATCH_MILLIS = 200;

  /**
   * A running {@code exec} touches its file with each heartbeat. The margin allows for a late
   * heartbeat.
   */
  private static final long TOUCH_MILLIS = (CommandRegistration.HEARTBEAT_SECONDS + 5) * 1000;

  private final Invocation call;
  private final AgentSynchronizer synchronizer;
  private final String agent;
  private final RandomAccessFile file;
  private CommandFile content;
  private boolean watching;

  private CommandWatch(Invocation call, AgentSynchronizer synchronizer, String agent, File path)
      throws IOException {
    this.call = call;
    this.synchronizer = synchronizer;
    this.agent = agent;
    this.file = new RandomAccessFile(path, "r");
    this.content = read(file);
  }

  /**
   * Ties this process to the innermost command that runs its agent, if there is one. Does not
   * return if a signal has already ended that command.
   */
  public static void start(Invocation call, AgentSynchronizer synchronizer, String agent) {
    for (Map.Entry<String, String> variable :
        new TreeMap<>(call.console().environment()).descendingMap().entrySet()) {
      File path = new File(variable.getValue());
      try {
        if (variable.getKey().startsWith(LeftoverSyncs.VARIABLE)
            && new CommandWatch(call, synchronizer, agent, path).begin(path)) {
          return;
        }
      } catch (IOException e) {
        // The command has exited, or this process has another temporary directory or user.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns whether the command runs the agent of this process. */
  private boolean begin(File path) throws IOException, InterruptedException {
    if (!content.namesAgent(LeftoverSyncs.agentOf(call, agent)) || !isOwnStore()) {
      file.close();
      return false;
    }
    if (ProcessTable.isGone(content.command())) {
      await(CommandFile::hasEnded);
    }
    if (hasStartedAfterCommand(path)) {
      file.close();
      return true;
    }
    var _ = file.getChannel().lock(LeftoverSyncs.byteOf(Machine.pid()), 1, true);
    if (obey()) {
      watching = true;
      Thread.ofPlatform().daemon().name("sync-diag-command").start(this::watch);
    }
    return true;
  }

  private boolean isOwnStore() throws IOException, InterruptedException {
    if (!await(CommandFile::hasStores)) {
      return false;
    }
    return content.namesStore(synchronizer.location())
        || LeftoverSyncs.identities(call.admin()).stream().anyMatch(content::namesStore);
  }

  /** What has outlived a command, such as a terminal multiplexer, may call sync at any time. */
  private boolean hasStartedAfterCommand(File path) {
    if (content.hasEnded()) {
      return !content.end().orElseThrow().survivors().contains(ProcessTable.identity().orElse(""));
    }
    if (!ProcessTable.isGone(content.command()) || isOrphan(path)) {
      return false;
    }
    // Nobody has noted when the command died. If the agent is back, this may be its new sync.
    Instant started = ProcessHandle.current().info().startInstant().orElse(Instant.EPOCH);
    return started.toEpochMilli() > path.lastModified() + TOUCH_MILLIS
        || CommandRegistration.read(synchronizer.registry(), agent)
            .filter(it -> it.liveness() == Liveness.DEAD)
            .isEmpty();
  }

  /** Returns whether the process that has started this one has died, as the command has. */
  private static boolean isOrphan(File path) {
    return ProcessHandle.current().parent().stream()
        .flatMap(it -> ProcessTable.environment(it.pid()).stream())
        .noneMatch(it -> it.endsWith("=" + path));
  }

  /** Never closes the file, because exec takes the end of the lock for the end of this process. */
  private void watch() {
    try {
      do {
        Thread.sleep(WATCH_MILLIS);
      } while (obey());
    } catch (IOException | InterruptedException e) {
      // The lock still lets exec end this process.
    }
  }

  /** Ends this process if the command's end calls for it. Returns whether to keep watching. */
  private boolean obey() throws IOException {
    // An exec ends after it has given its verdict, so the file has to be read last.
    boolean areGone = ProcessTable.isGone(content.exec()) && ProcessTable.isGone(content.command());
    content = read(file);
    if (content.hasVerdict(Verdict.TERMINATED)) {
      explainEnd("was stopped");
      System.exit(Verdict.TERMINATED.exitCode());
    } else if (content.hasEnded()
        ? content.hasVerdict(Verdict.KILLED)
        : areGone && !isHeldByAncestor()) {
      explainEnd("has died");
      Runtime.getRuntime().halt(Verdict.KILLED.exitCode());
    }
    return !content.hasEnded() && !areGone;
  }

  /** A sync that is waiting gets a signal along with a verdict, and then needs no explanation. */
  private void explainEnd(String how) {
    if (!watching || !content.hasEnded()) {
      call.messages()
          .printError("the command of %s %s, so its sync ends too".formatted(agent, how));
    }
  }

  /** A daemon that the command has started may have registered the agent itself. */
  private boolean isHeldByAncestor() {
    Optional<Long> holder;
    try {
      holder = call.admin().localAgents().localHolderPid(agent);
    } catch (AgentSyncException e) {
      // Without the store, nothing shows that the agent has outlived its command.
      return false;
    }
    return Stream.iterate(
            ProcessHandle.current().parent(),
            Optional::isPresent,
            it -> it.flatMap(ProcessHandle::parent))
        .flatMap(Optional::stream)
        .anyMatch(it -> holder.equals(Optional.of(it.pid())));
  }

  /** Waits for a part that exec is about to write, and returns whether the file has it. */
  private boolean await(Predicate<CommandFile> isWritten) throws IOException, InterruptedException {
    long began = System.nanoTime();
    boolean isComing = true;
    while (!isWritten.test(content)
        && isComing
        && System.nanoTime() - began < LeftoverSyncs.MAX_WAIT.toNanos()) {
      Thread.sleep(LeftoverSyncs.POLL_MILLIS);
      isComing = !ProcessTable.isGone(content.exec());
      content = read(file);
    }
    return isWritten.test(content);
  }

  private static CommandFile read(RandomAccessFile file) throws IOException {
    byte[] bytes = new byte[(int) file.length()];
    file.seek(0);
    file.readFully(bytes);
    return CommandFile.parse(bytes);
  }
}
