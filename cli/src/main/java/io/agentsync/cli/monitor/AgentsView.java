package io.agentsync.cli.monitor;

import io.agentsync.cli.render.LivenessMark;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The registered agents and what they are doing. Those that need attention come first. */
record AgentsView(
    List<AgentInfo> agents, ProgressMark progress, Instant now, ScreenSize size, TextStyle style) {

  private static final int COLUMN = 38;

  /** A longer name is not aligned with the others, so that it does not take their room. */
  private static final int ALIGNED_NAME = 12;

  /** Returns an empty line, a title and the agents; nothing if there is no room for one. */
  List<String> lines(int height) {
    if (agents.isEmpty() || height < 3) {
      return List.of();
    }
    // Fewer columns leave more room for what the agents are doing.
    int needed = (agents.size() - 1) / (height - 2) + 1;
    int columns = Math.max(1, Math.min(needed, size.columns() / COLUMN));
    int room = columns * (height - 2);
    List<AgentInfo> shown = agents.stream().sorted(urgentFirst()).limit(room).toList();
    int names = shown.stream().mapToInt(agent -> agent.agentId().length()).max().orElseThrow();
    int nameWidth = columns == 1 ? Math.min(names, ALIGNED_NAME) : 1;
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(LogView.rule(title(shown.size()), size, style));
    for (int first = 0; first < shown.size(); first += columns) {
      ScreenRow row = new ScreenRow(size, style);
      for (AgentInfo agent : shown.subList(first, Math.min(first + columns, shown.size()))) {
        row.cell(tone(agent), text(agent, nameWidth), size.columns() / columns - 2).gap(2);
      }
      lines.add(row.text());
    }
    return lines;
  }

  private String title(int shown) {
    return shown == agents.size() ? "agents" : "%d of %d agents".formatted(shown, agents.size());
  }

  private Comparator<AgentInfo> urgentFirst() {
    return Comparator.comparing(AgentsView::calm)
        .thenComparing(agent -> !progress.stalled(agent))
        .thenComparing(AgentInfo::agentId);
  }

  private static boolean calm(AgentInfo agent) {
    return agent.liveness() != Liveness.DEAD
        && agent.liveness() != Liveness.SUSPECT
        && agent.status() != AgentStatus.ERROR
        && agent.needs().isEmpty();
  }

  private Tone tone(AgentInfo agent) {
    return calm(agent)
        ? progress.tone(agent)
        : agent.liveness() == Liveness.SUSPECT ? Tone.WAITING : Tone.BAD;
  }

  private String text(AgentInfo agent, int nameWidth) {
    String name = agent.agentId() + " ".repeat(Math.max(0, nameWidth - agent.agentId().length()));
    return "%s %s  %s"
        .formatted(LivenessMark.of(agent.liveness()).symbol(style), name, does(agent));
  }

  private String does(AgentInfo agent) {
    if (agent.liveness() == Liveness.DEAD) {
      return "died, last seen " + TimeText.ago(agent.lastSeen(), now);
    }
    if (agent.needs().isPresent()) {
      return "needs input: " + agent.needs().get();
    }
    Optional<String> syncId = progress.waitingAt(agent);
    if (syncId.isPresent()) {
      return "waiting at " + syncId.get();
    }
    if (agent.liveness() == Liveness.SUSPECT) {
      return "no heartbeat, last seen " + TimeText.ago(agent.lastSeen(), now);
    }
    Optional<String> evidence = progress.evidence(agent);
    String action =
        agent
            .lastAction()
            .map(last -> last + evidence.map("; "::concat).orElse(""))
            .or(() -> evidence)
            .orElse(agent.status().name());
    return progress.phrase(agent).map(phrase -> phrase + ": ").orElse("") + action;
  }
}
