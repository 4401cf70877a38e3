package io.agentsync.cli.monitor;

import io.agentsync.cli.render.LivenessMark;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The registered agents and what they are doing. Those that need attention come first. */
record AgentsView(
    List<AgentEntry> agents, ProgressMark progress, Instant now, ScreenSize size, TextStyle style) {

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
    List<AgentEntry> shown = agents.stream().sorted(urgentFirst()).limit(room).toList();
    int names = shown.stream().mapToInt(agent -> agent.name().label().length()).max().orElseThrow();
    int nameWidth = columns == 1 ? Math.min(names, ALIGNED_NAME) : 1;
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(LogView.rule(title(shown.size()), size, style));
    for (int first = 0; first < shown.size(); first += columns) {
      ScreenRow row = new ScreenRow(size, style);
      for (AgentEntry agent : shown.subList(first, Math.min(first + columns, shown.size()))) {
        row.cell(tone(agent), text(agent, nameWidth), size.columns() / columns - 2).gap(2);
      }
      lines.add(row.text());
    }
    return lines;
  }

  private String title(int shown) {
    return shown == agents.size() ? "agents" : "%d of %d agents".formatted(shown, agents.size());
  }

  private Comparator<AgentEntry> urgentFirst() {
    return Comparator.comparing(AgentsView::calm)
        .thenComparing(agent -> !progress.stalled(agent))
        .thenComparing(agent -> agent.info().agentId());
  }

  private static boolean calm(AgentEntry agent) {
    if (agent.canceled()) {
      return true;
    }
    return agent.info().liveness() != Liveness.DEAD
        && agent.info().liveness() != Liveness.SUSPECT
        && agent.info().status() != AgentStatus.ERROR
        && agent.info().needs().isEmpty();
  }

  private Tone tone(AgentEntry agent) {
    return calm(agent)
        ? progress.around(agent).tone(agent.info())
        : agent.info().liveness() == Liveness.SUSPECT ? Tone.WAITING : Tone.BAD;
  }

  private String text(AgentEntry agent, int nameWidth) {
    String name =
        agent.name().label() + " ".repeat(Math.max(0, nameWidth - agent.name().label().length()));
    return "%s %s  %s"
        .formatted(
            agent.canceled()
                ? SyncPointMark.CANCELED.symbol(style)
                : LivenessMark.of(agent.info().liveness()).symbol(style),
            name,
            does(agent));
  }

  private String does(AgentEntry agent) {
    if (agent.canceled()) {
      return "its job was canceled";
    }
    if (agent.info().liveness() == Liveness.DEAD) {
      return "died, last seen " + TimeText.ago(agent.info().lastSeen(), now);
    }
    if (agent.info().needs().isPresent()) {
      return "needs input: " + agent.info().needs().get();
    }
    Optional<String> syncId = progress.around(agent).waitingAt(agent.info());
    if (syncId.isPresent()) {
      return "waiting at " + syncId.get();
    }
    if (agent.info().liveness() == Liveness.SUSPECT) {
      return "no heartbeat, last seen " + TimeText.ago(agent.info().lastSeen(), now);
    }
    Optional<String> evidence = progress.around(agent).evidence(agent.info());
    String action =
        agent
            .info()
            .lastAction()
            .map(last -> last + evidence.map("; "::concat).orElse(""))
            .or(() -> evidence)
            .orElse(agent.info().status().name());
    return progress.around(agent).phrase(agent.info()).map(phrase -> phrase + ": ").orElse("")
        + action;
  }
}
