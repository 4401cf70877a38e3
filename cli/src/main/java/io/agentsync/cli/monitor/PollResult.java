package io.agentsync.cli.monitor;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.Problem;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Tally;
import io.agentsync.model.report.WaitDiagnosis;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The result of reading the store once. */
public sealed interface PollResult {

  Instant at();

  /**
   * The content of the store at one time.
   *
   * @param agents the registered agents
   * @param progress what those agents are doing
   * @param diagnosis of the selected sync point, while its details are shown
   * @param health the verdict; empty while the store is empty, as one in the wrong place is
   * @param firstGenerations the first generation of each sync point that has appeared in a later
   *     one
   */
  record Snapshot(
      Instant at,
      StoreReport report,
      List<AgentEntry> agents,
      ProgressMark progress,
      Optional<WaitDiagnosis> diagnosis,
      Optional<Tally> health,
      Map<ScopedName, Long> firstGenerations)
      implements PollResult {}

  /** The store could not be read at all. */
  record Failure(Instant at, Problem problem) implements PollResult {}
}
