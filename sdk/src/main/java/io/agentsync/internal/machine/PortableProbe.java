package io.agentsync.internal.machine;

import io.agentsync.internal.machine.ProcessUsage.Counters;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The probe for platforms without {@code /proc}, where the JDK provides only CPU time. */
final class PortableProbe implements ProcessProbe {

  @Override
  public String provides() {
    return "CPU time only";
  }

  @Override
  public Optional<ProcessUsage> usage(long pid) {
    try {
      return ProcessHandle.of(pid).flatMap(PortableProbe::usage);
    } catch (RuntimeException e) {
      // This is how the JDK reports a failed system call, as for a process that is exiting.
      return Optional.empty();
    }
  }

  private static Optional<ProcessUsage> usage(ProcessHandle process) {
    ProcessHandle.Info info = process.info();
    String program = ProgramRoles.fileName(info.command().orElse("process"));
    return info.totalCpuDuration()
        .map(
            cpu ->
                new ProcessUsage(
                    process.pid(),
                    info.startInstant().map(Instant::toEpochMilli).orElse(0L),
                    process.parent().map(ProcessHandle::pid).orElse(0L),
                    program,
                    ProgramRoles.of(
                        program, () -> info.arguments().map(List::of).orElse(List.of())),
                    1,
                    new Counters(cpu.toMillis(), 0, 0, 0, 0),
                    Counters.ZERO,
                    false,
                    0));
  }

  @Override
  public List<Long> children(ProcessUsage process) {
    return ProcessHandle.of(process.pid()).stream()
        .flatMap(ProcessHandle::children)
        .map(ProcessHandle::pid)
        .toList();
  }

  @Override
  public Optional<Blocking> blocking(ProcessUsage process) {
    return Optional.empty();
  }

  @Override
  public Set<String> writesTo(ProcessUsage process, Set<String> pipes) {
    return Set.of();
  }

  @Override
  public List<ProcessUsage> inheritors(Set<String> variables, long started) {
    return List.of();
  }
}
