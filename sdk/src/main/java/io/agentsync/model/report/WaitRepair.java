package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.Names;
import io.agentsync.model.RepairReport;
import io.agentsync.model.text.TeamPhrases;
import io.agentsync.model.text.Text;
import java.util.Optional;
import java.util.Set;

/**
 * The effect of a repair on a barrier or a gather.
 *
 * @param found the wait as it was read before the repair
 * @param senders the members of a team whose payloads its phase was waiting for
 */
public record WaitRepair(RepairReport report, WaitStatus found, Set<String> senders) {
  /** Says which payloads the phase lacks without some members; see {@link TeamPhrases#lacking}. */
  public Text lacking(Set<String> members) {
    return TeamPhrases.lacking(Names.sorted(members.stream().filter(senders::contains).toList()));
  }

  /** Returns the gather as it was before the repair; empty for a barrier. */
  public Optional<GatherStatus> gather() {
    return found.gather();
  }

  /** Returns the wait as it was before the repair. */
  public WaitStatus before() {
    return found.with(report.before(), gather());
  }
}
