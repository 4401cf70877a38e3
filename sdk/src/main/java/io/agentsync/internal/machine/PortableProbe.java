package io.agentsync.internal.machine;

import io.agentsync.internal.machine.ProcessListing.Row;
import io.agentsync.internal.machine.ProcessUsage.Counters;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The probe for platforms without {@code /proc}. The JDK on macOS has no CPU time for other
 * processes, so each reading calls {@code ps} once. Without {@code ps}, it reports what the JDK
 * knows.
 */
final class PortableProbe implements ProcessProbe {

  private final Supplier<ProcessListing> ps;
  private @Nullable ProcessListing listing;

  PortableProbe() {
    this(ProcessListing::read);
  }

  PortableProbe(Supplier<ProcessListing> ps) {
    this.ps = ps;
  }

  @Override
  public String provides() {
    if (!rows().isEmpty()) {
      return "CPU time, and whether a process is suspended";
    }
    return measuresCpu() ? "CPU time only" : "nothing, because /bin/ps listed no processes";
  }

  @Override
  public void refresh() {
    listing = null;
  }

  private Map<Long, Row> rows() {
    if (listing == null) {
      listing = ps.get();
    }
    return listing.rows();
  }

  @Override
  public boolean measuresCpu() {
    // The JDK on Windows measures other processes. Elsewhere, try it with one.
    return !rows().isEmpty()
        || OperatingSystem.CURRENT == OperatingSystem.WINDOWS
        || ProcessHandle.current()
            .parent()
            .or(() -> ProcessHandle.of(1))
            .flatMap(it -> it.info().totalCpuDuration())
            .isPresent();
  }

  @Override
  public Optional<ProcessUsage> usage(long pid) {
    try {
      return ProcessHandle.of(pid).flatMap(this::usage);
    } catch (RuntimeException e) {
      // This is how the JDK reports a failed system call, as for a process that is exiting.
      return Optional.empty();
    }
  }

  private Optional<ProcessUsage> usage(ProcessHandle process) {
    Optional<Row> row = Optional.ofNullable(rows().get(process.pid()));
    ProcessHandle.Info info = process.info();
    if (row.filter(Row::hasEnded).isPresent() || info.startInstant().isEmpty()) {
      return Optional.empty();
    }
    String program = ProgramRoles.fileName(info.command().orElse("process"));
    // Some versions of ps round down to whole seconds.
    long cpuMillis =
        Math.max(
            row.map(Row::cpu).orElse(Duration.ZERO).toMillis(),
            info.totalCpuDuration().orElse(Duration.ZERO).toMillis());
    return Optional.of(
        new ProcessUsage(
            process.pid(),
            info.startInstant().orElseThrow().toEpochMilli(),
            row.map(Row::parent).or(() -> process.parent().map(ProcessHandle::pid)).orElse(0L),
            program,
            ProgramRoles.of(program, () -> info.arguments().map(List::of).orElse(List.of())),
            1,
            new Counters(cpuMillis, 0, 0, 0, 0),
            Counters.ZERO,
            false,
            0));
  }

  @Override
  public List<Long> children(ProcessUsage process) {
    if (rows().isEmpty()) {
      return childrenByJdk(process);
    }
    return rows().entrySet().stream()
        .filter(row -> row.getValue().parent() == process.pid())
        .map(Map.Entry::getKey)
        .toList();
  }

  static List<Long> childrenByJdk(ProcessUsage process) {
    return ProcessHandle.of(process.pid()).stream()
        .flatMap(ProcessHandle::children)
        .map(ProcessHandle::pid)
        .toList();
  }

  @Override
  public Optional<Blocking> blocking(ProcessUsage process) {
    return Optional.ofNullable(rows().get(process.pid()))
        .filter(Row::isStopped)
        .map(row -> Blocking.STOPPED);
  }

  @Override
  public Set<String> writesTo(ProcessUsage process, Set<String> pipes) {
    return Set.of();
  }

  @Override
  public List<ProcessUsage> inheritors(Set<String> variables, long started) {
    Map<String, ProcessUsage> recent = new HashMap<>();
    for (long pid : rows().keySet()) {
      usage(pid)
          .filter(it -> it.started() >= started)
          .ifPresent(it -> recent.put(Long.toString(pid), it));
    }
    if (recent.isEmpty()) {
      return List.of();
    }
    // With this option, ps prints the variables after the arguments, separated by spaces.
    String environment = OperatingSystem.CURRENT == OperatingSystem.MACOS ? "-Eww" : "eww";
    String pids = String.join(",", recent.keySet());
    return SystemCommand.output("/bin/ps", environment, "-o", "pid=", "-o", "command=", "-p", pids)
        .lines()
        .filter(line -> variables.stream().allMatch(it -> hasVariable(line, it)))
        .flatMap(line -> Stream.ofNullable(recent.get(line.strip().split(" ", 2)[0])))
        .toList();
  }

  /** A variable that is not set counts as empty. */
  private static boolean hasVariable(String line, String variable) {
    boolean empty = variable.indexOf('=') == variable.length() - 1;
    return (line + " ").contains(" " + variable + " ") || (empty && !line.contains(" " + variable));
  }
}
