package io.agentsync.internal.registry;

import io.agentsync.internal.registry.AgentRecord.Head;
import io.agentsync.internal.registry.AgentRecord.Register;
import io.agentsync.internal.registry.AgentRecord.Removed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
      Biography agent, Instant cutoff, boolean program) {
    List<Start> starts = agent.starts();
    for (int i = starts.size() - 1; i > 0; i--) {
      Start start = starts.get(i);
      if (starts.get(i - 1).end().orElseThrow().registration().isEmpty()
          && !start.current()
          && start.refusedAt().isEmpty()
          && !start.lastSign().isAfter(cutoff)
          && (!program || start.endingOfProgram() instanceof Ending.Finished)) {
        return start.changes().getFirst().registration();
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
