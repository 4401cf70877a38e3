package io.agentsync.internal.machine;

import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks the JDK about processes. Start times are in milliseconds since 1970. */
final class PortableProcesses implements ProcessSource {

  /** Linux numbers its namespaces, so neither source ever judges a record of the other. */
  private static final String NAMESPACE = "portable";

  /** A start time that is derived from the time of the boot, in whole seconds, jitters. */
  private static final long JITTER_MILLIS = 2_000;

  private final OperatingSystem system;

  PortableProcesses(OperatingSystem system) {
    this.system = system;
  }

  @Override
  public Optional<Space> space() {
    return SystemTime.INSTANCE
        .now()
        .domain()
        .filter(SystemTime::isShared)
        .map(domain -> new Space(domain, NAMESPACE));
  }

  @Override
  public long started(long pid) {
    return info(pid).map(PortableProcesses::started).orElse(0L);
  }

  private static long started(ProcessHandle.Info info) {
    return info.startInstant().map(Instant::toEpochMilli).orElse(0L);
  }

  @Override
  public ProcessLife life(long pid, long started) {
    try {
      return ProcessHandle.of(pid)
          .map(process -> life(process, started))
          .orElseGet(() -> mayBeHidden(pid) ? ProcessLife.UNKNOWN : ProcessLife.GONE);
    } catch (RuntimeException e) {
      // This is how the JDK reports a failed system call, as for a process that is exiting.
      return ProcessLife.UNKNOWN;
    }
  }

  private ProcessLife life(ProcessHandle process, long started) {
    ProcessHandle.Info info = process.info();
    // The JDK takes a zombie for alive, but finds no command for it.
    if (info.command().isEmpty() && isZombie(process.pid())) {
      return ProcessLife.GONE;
    }
    long found = started(info);
    if (found == 0 || started == 0) {
      return ProcessLife.UNKNOWN;
    }
    if (system == OperatingSystem.MACOS || system == OperatingSystem.WINDOWS) {
      // These store the start time with the process, so it never changes.
      return found == started ? ProcessLife.RUNNING : ProcessLife.GONE;
    }
    // Elsewhere it moves when the clock is set, so a difference does not prove a reused ID.
    return Math.abs(found - started) <= JITTER_MILLIS ? ProcessLife.RUNNING : ProcessLife.UNKNOWN;
  }

  /** The JDK does not distinguish a process that has ended from one that it may not look at. */
  private boolean mayBeHidden(long pid) {
    // Windows still lists such a process. Unix hides all of other users' processes, or none.
    return system == OperatingSystem.WINDOWS
        ? ProcessHandle.allProcesses().anyMatch(process -> process.pid() == pid)
        : ProcessHandle.of(1).isEmpty();
  }

  private boolean isZombie(long pid) {
    if (system == OperatingSystem.WINDOWS) {
      return false;
    }
    String state = SystemCommand.output("/bin/ps", "-o", "stat=", "-p", Long.toString(pid));
    // An "l" means that only the first thread has ended.
    return state.startsWith("Z") && !state.contains("l");
  }

  @Override
  public boolean isStopped(long pid) {
    return false;
  }

  @Override
  public List<String> arguments(long pid) {
    return info(pid).stream()
        .flatMap(
            it -> Stream.concat(it.command().stream(), it.arguments().stream().flatMap(Stream::of)))
        .toList();
  }

  @Override
  public List<String> environment(long pid) {
    return List.of();
  }

  private static Optional<ProcessHandle.Info> info(long pid) {
    try {
      return ProcessHandle.of(pid).map(ProcessHandle::info);
    } catch (RuntimeException e) {
      // It is exiting right now.
      return Optional.empty();
    }
  }
}
