package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.Liveness;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StillRunning;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.List;
import java.util.Optional;

/** Words the agents that are {@link StillRunning}, for the verdict of a diagnosis. */
final class StillRunningRemark {

  private StillRunningRemark() {}

  static Optional<Text> of(
      List<Explanation> causes, List<WaitDiagnosis> diagnoses, ProgressMark progress) {
    List<StillRunning> agents =
        StillRunning.among(
            causes, diagnoses, it -> progress.in(it.name().scope()).expectsProgress(it.info()));
    return agents.stream().findFirst().map(first -> words(first, agents.size() - 1, progress));
  }

  private static Text words(StillRunning first, int others, ProgressMark progress) {
    ScopedName agent = first.name();
    return Text.of(
        " (",
        Text.agent(agent.id()).in(agent.scope()),
        first.info().liveness() == Liveness.ALIVE ? " is still running" : " may still be running",
        progress
            .in(agent.scope())
            .of(agent.id())
            .flatMap(AgentActivity::thread)
            .flatMap(ThreadEvidence::caller)
            .map(line -> Text.of(", at ", Text.quote(line)))
            .orElse(Text.EMPTY),
        others == 0 ? "" : "; %s may be too".formatted(Phrases.count(others, "other agent")),
        ")");
  }
}
