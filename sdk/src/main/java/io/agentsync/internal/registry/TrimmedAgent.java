package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.Removed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes the records of an agent without its old registrations (JOB-15). */
public final class TrimmedAgent {

  private TrimmedAgent() {}

  /**
   * Returns the registration from which an agent's journal has to be kept, unless that is its
   * first. It is the last one that ended before a time, and that replaced no other. A start that
   * was refused will not do, because the next one is compared with the start before it.
   *
   * @param program whether only a run that has returned will do, because a stopped run leaves the
   *     outcome of its job to the run before it (JOB-9)
   */
  public static Optional<Registration> oldestToKeep(
      AgentState agent, Instant cutoff, boolean program) {
    List<RegistrationPeriod> periods = RegistrationPeriod.of(List.of(agent));
    Set<Instant> refused =
        WholeStart.of(periods).stream()
            .filter(it -> it.refusedAt().isPresent())
            .map(WholeStart::from)
            .collect(Collectors.toSet());
    for (int i = periods.size() - 1; i > 0; i--) {
      RegistrationPeriod period = periods.get(i);
      boolean followsAnEnd =
          periods.get(i - 1).end().filter(it -> it.registration().isEmpty()).isPresent();
      if (followsAnEnd
          && !period.current()
          && !refused.contains(period.from())
          && !period.lastSign(Optional.empty()).isAfter(cutoff)
          && (!program || period.hasReturned())) {
        return period.changes().get(0).registration();
      }
    }
    return Optional.empty();
  }

  /** Returns the records from a registration on, after a new head. They are the same objects. */
  public static List<AgentRecord> of(List<AgentRecord> records, long epoch, Registration oldest) {
    List<AgentRecord> kept = new ArrayList<>();
    kept.add(new Head(epoch, oldest.number() - 1, Optional.empty(), Optional.empty()));
    records.stream()
        .dropWhile(it -> !(it instanceof Register first && first.op().equals(oldest.op())))
        .filter(it -> !(it instanceof Removed))
        .forEach(kept::add);
    return kept;
  }
}
