package io.agentsync.internal.machine;

import io.agentsync.internal.machine.ProcessUsage.Role;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds and stops a command and its descendants (JOB-6). Each process is signaled by itself,
 * because the command shares its process group with its caller. An orphan is recognized from an
 * earlier reading, or by a variable that it has inherited. This class is not thread-safe.
 */
public final class CommandProcesses {
  private static final long POLL_MILLIS = 100;

  /** A process of another user, or one that is blocked in the kernel, survives SIGKILL. */
  private static final Duration TIME_TO_DIE = Duration.ofSeconds(5);

  /** Unlike a {@link Role#DAEMON}, these may continue a command's work, but others use them too. */
  private static final Set<String> SHARED_SERVERS =
      Set.of("tmux: server", "tmux", "screen", "watchman");

  private final ProcessProbe probe;

  /** The name is unique, rather than the value, so that a nested command has both marks. */
  private final String mark;

  /** The processes of the last reading by ID, parents first. */
  private Map<Long, ProcessUsage> members = Map.of();

  /** The earliest {@link ProcessUsage#started} of a marked process, unless that is this one's. */
  private OptionalLong earliest = OptionalLong.empty();

  public CommandProcesses(ProcessProbe probe) {
    this(probe, Long.toUnsignedString(ThreadLocalRandom.current().nextLong()));
  }

  /** Creates an instance with an ID by which another process can {@link #adopt} the command. */
  public CommandProcesses(ProcessProbe probe, String id) {
    this.probe = probe;
    this.mark = "AGENT_SYNC_EXEC_" + id;
  }

  /** Finds what another process has started: the given command, and all that has the mark. */
  public List<ProcessUsage> adopt(OptionalLong command) {
    earliest = OptionalLong.of(0);
    probe.refresh();
    members = new LinkedHashMap<>();
    command.ifPresent(pid -> probe.usage(pid).ifPresent(it -> members.put(pid, it)));
    search(null);
    return List.copyOf(members.values());
  }

  /** Like {@link #stop}, for the processes that {@link #adopt} has found. */
  public List<ProcessUsage> stopAdopted(Duration grace) throws InterruptedException {
    return stop(null, grace);
  }

  /** Marks the environment of the command, before it is started. */
  public void mark(Map<String, String> environment) {
    environment.put(mark, "1");
  }

  /** Notes the current descendants, in case one loses both its parent and its environment. */
  public void remember(Process command) {
    probe.refresh();
    update(command, List.of());
  }

  /**
   * Sends SIGTERM, and after the grace period SIGKILL. Well-known daemons and their descendants are
   * left running.
   *
   * @return the processes that could not be stopped
   */
  public List<ProcessUsage> stop(@Nullable Process command, Duration grace)
      throws InterruptedException {
    search(command);
    List<ProcessUsage> asked = new ArrayList<>(members.values());
    if (command != null && !members.containsKey(command.pid())) {
      // The system may hide even a child from the probe.
      command.destroy();
    }
    asked.forEach(process -> signal(process, ProcessHandle::destroy));
    repeat(
        command,
        grace,
        process -> {
          // A new process whose parent is still running may be cleaning up for that parent.
          if (!members.containsKey(process.parent())
              && asked.stream().noneMatch(process::isSameProcess)) {
            asked.add(process);
            signal(process, ProcessHandle::destroy);
          }
        });
    if (command != null) {
      command.destroyForcibly();
    }
    // This searches again in any case, because a reading can miss a process that forks and exits.
    repeat(command, TIME_TO_DIE, process -> signal(process, ProcessHandle::destroyForcibly));
    return List.copyOf(members.values());
  }

  /** Applies an action to all processes again and again, until they are gone or the time is up. */
  private void repeat(@Nullable Process command, Duration limit, Consumer<ProcessUsage> action)
      throws InterruptedException {
    long began = System.nanoTime();
    search(command);
    while ((isAlive(command) || !members.isEmpty())
        && Duration.ofNanos(System.nanoTime() - began).compareTo(limit) < 0) {
      members.values().forEach(action);
      awaitAnExit(command);
      search(command);
    }
  }

  /** Waits briefly for the end of one process, because the others may be forking meanwhile. */
  private void awaitAnExit(@Nullable Process command) throws InterruptedException {
    Optional<ProcessHandle> first =
        members.keySet().stream().findFirst().flatMap(ProcessHandle::of);
    CompletableFuture<?> exit =
        command != null && (command.isAlive() || first.isEmpty())
            ? command.onExit()
            : first.map(ProcessHandle::onExit).orElseGet(CompletableFuture::new);
    try {
      exit.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException e) {
      // The next reading shows what is left.
    }
  }

  private static boolean isAlive(@Nullable Process command) {
    return command != null && command.isAlive();
  }

  private void search(@Nullable Process command) {
    probe.refresh();
    long since =
        earliest.orElseGet(() -> probe.usage(Machine.pid()).map(ProcessUsage::started).orElse(0L));
    update(command, probe.inheritors(Set.of(mark + "=1"), since));
  }

  private void update(@Nullable Process command, List<ProcessUsage> marked) {
    // Once the command has been reaped, its ID may belong to another process.
    Optional<ProcessUsage> root =
        command == null
            ? Optional.empty()
            : probe.usage(command.pid()).filter(any -> command.isAlive());
    List<ProcessUsage> known = new ArrayList<>(marked);
    members.values().forEach(earlier -> current(earlier).ifPresent(known::add));
    known.sort(Comparator.comparingLong(ProcessUsage::started));
    root.ifPresent(process -> known.add(0, process));

    Map<Long, ProcessUsage> found = withDescendants(known);
    List<ProcessUsage> daemons =
        found.values().stream()
            .filter(process -> isDaemon(process) && root.filter(process::isSameProcess).isEmpty())
            .toList();
    found.keySet().removeAll(withDescendants(daemons).keySet());
    // An adopted command may have started this very process.
    Optional.ofNullable(found.get(Machine.pid()))
        .ifPresent(self -> found.keySet().removeAll(withDescendants(List.of(self)).keySet()));
    members = found;
  }

  /** Parents come first, so that a script cannot continue after its current step is stopped. */
  private Map<Long, ProcessUsage> withDescendants(List<ProcessUsage> roots) {
    Map<Long, ProcessUsage> found = new LinkedHashMap<>();
    Deque<ProcessUsage> rest = new ArrayDeque<>(roots);
    while (!rest.isEmpty()) {
      ProcessUsage process = rest.pop();
      if (found.putIfAbsent(process.pid(), process) == null) {
        for (long child : probe.children(process)) {
          probe.usage(child).filter(it -> it.parent() == process.pid()).ifPresent(rest::push);
        }
      }
    }
    return found;
  }

  private static boolean isDaemon(ProcessUsage process) {
    return process.role() == Role.DAEMON || SHARED_SERVERS.contains(process.program());
  }

  private Optional<ProcessUsage> current(ProcessUsage earlier) {
    return probe.usage(earlier.pid()).filter(earlier::isSameProcess);
  }

  private void signal(ProcessUsage process, Consumer<ProcessHandle> send) {
    // The handle is taken before the check, because it refuses a later process with the same ID.
    ProcessHandle.of(process.pid()).filter(any -> current(process).isPresent()).ifPresent(send);
  }
}
