package io.agentsync.cli.monitor;

import io.agentsync.cli.render.GatherIndex;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncDiagnosis;
import java.time.Instant;
import java.util.List;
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
   * @param gathers the gathers among the sync points
   */
  record Snapshot(
      Instant at,
      StoreSurvey survey,
      List<AgentInfo> agents,
      ProgressMark progress,
      Optional<SyncDiagnosis> diagnosis,
      GatherIndex gathers)
      implements PollResult {

    /** Creates a snapshot without gathers or the progress of agents. */
    public Snapshot(
        Instant at, StoreSurvey survey, List<AgentInfo> agents, Optional<SyncDiagnosis> diagnosis) {
      this(at, survey, agents, ProgressMark.NONE, diagnosis, GatherIndex.NONE);
    }
  }

  /** The store could not be read at all. */
  record Failure(Instant at, Problem problem) implements PollResult {}
}
