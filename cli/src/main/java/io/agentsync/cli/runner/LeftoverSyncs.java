package io.agentsync.cli.runner;

import io.agentsync.cli.help.SubcommandGroup;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.machine.ProgramRoles;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Ends the calls of {@code sync} that a command has started, once a signal has ended that command.
 * Their arrivals would otherwise look alive to the next start of the team (SP-26).
 *
 * <p>{@code exec} finds them by a variable that they have inherited, and ends them before it frees
 * the agent's name. If {@code exec} has been killed too, the {@link CommandWatch} of each {@code
 * sync} notices that.
 */
final class LeftoverSyncs {

  /** Holds the identity of {@code exec}, a random ID and the agent. A nested one overwrites it. */
  static final String VARIABLE = "AGENT_SYNC_EXEC";

  static final String SEPARATOR = "#";

  /** Long enough for a {@code sync} to withdraw, even if its JVM is still starting. */
  private static final Duration TO_WITHDRAW = Duration.ofSeconds(5);

  private static final Duration TO_DIE = Duration.ofSeconds(2);
  private static final long POLL_MILLIS = 20;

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
}
