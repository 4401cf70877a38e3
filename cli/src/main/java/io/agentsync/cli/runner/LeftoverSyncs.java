package io.agentsync.cli.runner;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.help.SubcommandGroup;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.machine.ProgramRoles;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Ends the calls of {@code sync} that a command has started, once a signal has ended that command.
 * Their arrivals would otherwise look alive to the next start of the team (SP-26).
 *
 * <p>{@code exec} finds them by a variable that they have inherited, and ends them before it frees
 * the agent's name. If {@code exec} has been killed too, each {@code sync} has to notice that
 * itself.
 */
public final class LeftoverSyncs {

  /** Holds the identity of {@code exec}, a random ID and the agent. A nested one overwrites it. */
  private static final String VARIABLE = "AGENT_SYNC_EXEC";

  private static final String SEPARATOR = "#";

  /** Long enough for a {@code sync} to withdraw, even if its JVM is still starting. */
  private static final Duration TO_WITHDRAW = Duration.ofSeconds(5);

  private static final Duration TO_DIE = Duration.ofSeconds(2);
  private static final long POLL_MILLIS = 20;
  private static final long WATCH_MILLIS = 200;
  private static final int KILLED = 137;

  private final String mark;

  /**
   * Prepares for one command.
   *
   * @param isWorker a worker counts as dead without its {@code exec}, even if its command is
   *     running
   */
  LeftoverSyncs(String agent, boolean isWorker) {
    String exec = isWorker ? "" : ProcessTable.identity().orElse("");
    this.mark =
        String.join(SEPARATOR, exec, Long.toString(ThreadLocalRandom.current().nextLong()), agent);
  }

  /** Marks the environment of the command, before it is started. */
  void mark(Map<String, String> environment) {
    environment.put(VARIABLE, mark);
  }

  /** Has each {@code sync} withdraw its arrival. */
  void stop() throws InterruptedException {
    signal(ProcessHandle::destroy, TO_WITHDRAW);
    kill();
  }

  /** Kills each {@code sync}, so that its arrival stays for any surviving teammates. */
  void kill() throws InterruptedException {
    signal(ProcessHandle::destroyForcibly, TO_DIE);
  }

  private void signal(Consumer<ProcessHandle> send, Duration maxWait) throws InterruptedException {
    long began = System.nanoTime();
    ProcessProbe probe = ProcessProbe.ofPlatform();
    List<ProcessUsage> left = find(probe);
    left.forEach(it -> ProcessHandle.of(it.pid()).ifPresent(send));
    // An orphan that has ended may never be reaped, but it no longer shows its arguments.
    while (left.stream().anyMatch(LeftoverSyncs::isSync)
        && System.nanoTime() - began < maxWait.toNanos()) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  private List<ProcessUsage> find(ProcessProbe probe) {
    probe.refresh();
    long since = probe.usage(Machine.pid()).map(ProcessUsage::started).orElse(0L);
    return probe.inheritors(Set.of(VARIABLE + "=" + mark), since).stream()
        .filter(LeftoverSyncs::isSync)
        .toList();
  }

  private static boolean isSync(ProcessUsage process) {
    return ProgramRoles.argumentsOfTool(process).stream()
        .map(word -> word.replaceFirst("^--([^=]*).*", "$1"))
        .filter(
            word -> Stream.of(SubcommandGroup.values()).anyMatch(it -> it.names().contains(word)))
        .findFirst()
        .equals(Optional.of("sync"));
  }

  /**
   * Kills this {@code sync} if both the {@code exec} and the command that it runs under are killed.
   *
   * @return an action that ends the watch
   */
  public static Runnable watchOwnCommand(Invocation call, AgentSynchronizer synchronizer) {
    String[] parts = call.variable(VARIABLE).orElse("").split(SEPARATOR, 3);
    if (parts.length < 3 || parts[0].isEmpty()) {
      return () -> {};
    }
    String agent = parts[2];
    CountDownLatch done = new CountDownLatch(1);
    Thread thread =
        new Thread(
            () -> {
              if (awaitDeath(parts[0], synchronizer, agent, done)) {
                call.messages()
                    .printError(
                        "the command of %s has died, so its sync ends too".formatted(agent));
                Runtime.getRuntime().halt(KILLED);
              }
            },
            "sync-diag-command");
    thread.setDaemon(true);
    thread.start();
    return done::countDown;
  }

  /** Returns whether the agent has died without an end that {@code exec} could record. */
  private static boolean awaitDeath(
      String exec, AgentSynchronizer synchronizer, String agent, CountDownLatch done) {
    Instant registered = null;
    try {
      while (!done.await(WATCH_MILLIS, TimeUnit.MILLISECONDS)) {
        if (!ProcessTable.isGone(exec)) {
          continue;
        }
        AgentInfo info = CommandRegistration.read(synchronizer.registry(), agent).orElse(null);
        if (info == null
            || info.status() == AgentStatus.ERROR
            || (registered != null && !registered.equals(info.registeredAt()))) {
          return false;
        }
        if (info.liveness() == Liveness.DEAD) {
          return true;
        }
        registered = info.registeredAt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return false;
  }
}
