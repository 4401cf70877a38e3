package io.agentsync.cli.monitor;

import io.agentsync.cli.render.LivenessMark;
import io.agentsync.cli.render.TextStyle;
import io.agentsync.cli.render.TimeText;
import io.agentsync.cli.render.Tone;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The registered agents and what they are doing. Those that need attention come first. */
record AgentsView(List<AgentInfo> agents, Instant now, ScreenSize size, TextStyle style) {

  private static final int COLUMN = 38;

  /** Returns an empty line, a title and the agents; nothing if there is no room for one. */
  List<String> lines(int height) {
    if (agents.isEmpty() || height < 3) {
      return List.of();
    }
    int columns = Math.max(1, size.columns() / COLUMN);
    int room = columns * (height - 2);
    List<AgentInfo> shown = agents.stream().sorted(urgentFirst()).limit(room).toList();
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(LogView.rule(title(shown.size()), size, style));
    for (int first = 0; first < shown.size(); first += columns) {
      ScreenRow row = new ScreenRow(size, style);
      for (AgentInfo agent : shown.subList(first, Math.min(first + columns, shown.size()))) {
        row.cell(tone(agent), text(agent), size.columns() / columns - 2).gap(2);
      }
      lines.add(row.text());
    }
    return lines;
  }

  private String title(int shown) {
    return shown == agents.size() ? "agents" : "%d of %d agents".formatted(shown, agents.size());
  }

  private static Comparator<AgentInfo> urgentFirst() {
    return Comparator.comparing(AgentsView::calm).thenComparing(AgentInfo::agentId);
  }

  private static boolean calm(AgentInfo agent) {
    return agent.liveness() != Liveness.DEAD
        && agent.liveness() != Liveness.SUSPECT
        && agent.status() != AgentStatus.ERROR
        && agent.needs().isEmpty();
  }

  private static Tone tone(AgentInfo agent) {
    return calm(agent)
        ? Tone.PLAIN
        : agent.liveness() == Liveness.SUSPECT ? Tone.WAITING : Tone.BAD;
  }

  private String text(AgentInfo agent) {
    return "%s %s  %s"
        .formatted(LivenessMark.of(agent.liveness()).symbol(style), agent.agentId(), does(agent));
  }

  private String does(AgentInfo agent) {
    if (agent.liveness() == Liveness.DEAD) {
      return "died, last seen " + TimeText.ago(agent.lastSeen(), now);
    }
    if (agent.needs().isPresent()) {
      return "needs input: " + agent.needs().get();
    }
    if (agent.waitingAt().isPresent()) {
      return "waiting at " + agent.waitingAt().get();
    }
    if (agent.liveness() == Liveness.SUSPECT) {
      return "no heartbeat, last seen " + TimeText.ago(agent.lastSeen(), now);
    }
    return agent.lastAction().orElse(agent.status().name());
  }
}
