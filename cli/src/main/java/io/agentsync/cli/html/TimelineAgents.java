package io.agentsync.cli.html;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.StackLines;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.ThreadEvidence;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The registered agents on the page, with their progress. Stalled agents come first. */
record TimelineAgents(List<AgentInfo> agents, ProgressMark progress, Instant now) {

  private static final int SHOWN = 8;

  Html html() {
    List<AgentInfo> sorted =
        agents.stream().sorted(Comparator.comparing(agent -> !progress.stalled(agent))).toList();
    return Html.section(
        "Progress",
        "An agent that is making no progress may be hung, or may be waiting for a slow call.",
        Html.folded(sorted, SHOWN, "agent", this::row));
  }

  private Html row(AgentInfo agent) {
    return Html.of(
        "<div class='agent'><b>%s</b><span%s>%s</span><div>%s%s%s</div></div>",
        agent.agentId(),
        progress.stalled(agent) ? new Html(" class='stalled'") : Html.NONE,
        state(agent),
        agent.lastAction().orElse(""),
        progress.evidence(agent).map(text -> Html.of("<p>%s</p>", text)).orElse(Html.NONE),
        progress
            .of(agent.agentId())
            .flatMap(AgentActivity::thread)
            .filter(thread -> progress.expectsProgress(agent) && StackLines.isBlocked(thread))
            .map(TimelineAgents::stack)
            .orElse(Html.NONE));
  }

  private String state(AgentInfo agent) {
    String liveness = agent.liveness() == Liveness.ALIVE ? "" : agent.liveness() + ", ";
    return liveness
        + agent
            .needs()
            .map(need -> "needs input: " + need)
            .or(() -> progress.waitingAt(agent).map(syncId -> "waiting at " + syncId))
            .or(() -> progress.phrase(agent))
            .orElse("last seen " + TimeText.ago(agent.lastSeen(), now));
  }

  private static Html stack(ThreadEvidence thread) {
    return Html.of(
        "<details class='more'><summary>Stack</summary><code>%s</code></details>",
        Html.each(thread.frames(), frame -> Html.of("at %s<br>", frame)));
  }
}
