package io.agentsync.cli.monitor;

import io.agentsync.cli.render.LivenessMark;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.ShortNames;
import io.agentsync.cli.render.ShownAgents;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.PastAgents;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The registered agents and what they are doing. Those that need attention come first. */
record AgentsView(
    List<AgentEntry> agents,
    long queued,
    Set<ScopedName> past,
    Set<ScopedName> blamed,
    Map<ScopedName, HealthProblem> recurring,
    ScopeLabels labels,
    ProgressMark progress,
    Instant now,
    ScreenSize size,
    TextStyle style) {

  private static final int COLUMN = 38;
  private static final int COLUMN_WITH_JOB = 56;

  /** A longer name is not aligned with the others, so that it does not take their room. */
  private static final int ALIGNED_NAME = 12;

  static AgentsView of(
      MonitorState state, ScopeLabels labels, Instant now, ScreenSize size, TextStyle style) {
    Map<ScopedName, HealthProblem> recurring = state.report().recurring();
    Set<ScopedName> blamed = new HashSet<>(recurring.keySet());
    for (Explanation found : state.causes()) {
      if (found.urgent() && !found.over()) {
        found.agents().forEach(id -> blamed.add(ScopedName.ofAgent(id, found.scope())));
      }
    }
    ShownAgents shown = new ShownAgents(state.agents(), state.progress(), state.points());
    return new AgentsView(
        shown.rows(),
        shown.queued(),
        PastAgents.among(state.agents(), state.points()),
        blamed,
        recurring,
        labels,
        state.progress(),
        now,
        size,
        style);
  }

  /** Returns an empty line, a title and the agents; nothing if there is no room for one. */
  List<String> lines(int height) {
    if (agents.isEmpty() || height < 3) {
      return List.of();
    }
    // Fewer columns leave more room for what the agents are doing.
    int needed = (agents.size() - 1) / (height - 2) + 1;
    boolean withJobs = agents.stream().anyMatch(it -> !label(it).equals(it.info().agentId()));
    int columns =
        Math.max(1, Math.min(needed, size.columns() / (withJobs ? COLUMN_WITH_JOB : COLUMN)));
    int room = columns * (height - 2);
    List<AgentEntry> shown = agents.stream().sorted(urgentFirst()).limit(room).toList();
    int names = shown.stream().mapToInt(agent -> label(agent).length()).max().orElseThrow();
    int nameWidth = columns == 1 ? Math.min(names, ALIGNED_NAME) : 1;
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(LogView.rule(title(shown.size()), size, style));
    for (List<AgentEntry> inRow : shown.stream().gather(Gatherers.windowFixed(columns)).toList()) {
      ScreenRow row = new ScreenRow(size, style);
      for (AgentEntry agent : inRow) {
        int width = size.columns() / columns - 2;
        row.cell(tone(agent), text(agent, nameWidth, width), width).gap(2);
      }
      lines.add(row.text());
    }
    return lines;
  }

  private String title(int shown) {
    String count =
        shown == agents.size() ? "agents" : "%d of %d agents".formatted(shown, agents.size());
    return queued == 0 ? count : "%s, and %d queued".formatted(count, queued);
  }

  private String label(AgentEntry agent) {
    return labels.label(agent, style.names());
  }

  private Comparator<AgentEntry> urgentFirst() {
    return Comparator.comparing(this::isPast)
        .thenComparing(this::calm)
        .thenComparing(agent -> !blamed.contains(agent.name()))
        .thenComparing(agent -> !progress.stalled(agent))
        .thenComparing(agent -> agent.info().agentId(), NameOrder.BY_VALUE);
  }

  private boolean calm(AgentEntry agent) {
    if (agent.calledOff()) {
      return true;
    }
    return agent.info().liveness() != Liveness.DEAD
        && agent.info().liveness() != Liveness.SUSPECT
        && agent.info().status() != AgentStatus.ERROR
        && agent.info().needs().isEmpty()
        && !recurring.containsKey(agent.name())
        && !progress.isSuspended(agent);
  }

  private boolean isPast(AgentEntry agent) {
    return past.contains(agent.name());
  }

  private String symbol(AgentEntry agent) {
    if (agent.calledOff()) {
      return SyncPointMark.CANCELED.symbol(style);
    }
    if (isPast(agent)) {
      return SyncPointMark.ERROR.symbol(style);
    }
    return agent.info().liveness() == Liveness.ALIVE && blamed.contains(agent.name())
        ? "!"
        : LivenessMark.of(agent, progress).symbol(style);
  }

  private Tone tone(AgentEntry agent) {
    if (isPast(agent)) {
      return Tone.MUTED;
    }
    return calm(agent)
        ? progress.around(agent).tone(agent.info())
        : agent.info().liveness() == Liveness.SUSPECT ? Tone.WAITING : Tone.BAD;
  }

  private String text(AgentEntry agent, int nameWidth, int width) {
    String label = label(agent);
    String name = label + " ".repeat(Math.max(0, nameWidth - label.length()));
    if (!agent.scope().isJob()) {
      return "%s %s  %s".formatted(symbol(agent), name, does(agent));
    }
    // In a job, the label begins with the name in tables, which gives way to what the agent does.
    String own = style.names().inTable(agent.worksIn(), agent.info().agentId());
    Text text =
        Text.format(
            "%s %s%s  %s",
            symbol(agent), Text.agent(own), name.substring(own.length()), does(agent));
    return ShortNames.fitting(text, List.of(own), width);
  }

  private String does(AgentEntry agent) {
    if (agent.canceled()) {
      return "its job was canceled";
    }
    if (agent.stopped()) {
      return "stopped";
    }
    if (agent.info().liveness() == Liveness.DEAD && agent.info().status() == AgentStatus.ERROR) {
      return "failed" + agent.info().lastAction().map(": "::concat).orElse("");
    }
    if (agent.info().liveness() == Liveness.DEAD) {
      return "died, last seen " + TimeText.ago(agent.info().lastSeen(), now);
    }
    if (progress.isSuspended(agent)) {
      return ProgressMark.SUSPENDED;
    }
    if (agent.info().needs().isPresent()) {
      return "needs input: " + agent.info().needs().get();
    }
    HealthProblem again = recurring.get(agent.name());
    if (again != null && again.cause().isEmpty()) {
      return again.message().toString();
    }
    Optional<String> syncId = progress.around(agent).waitingAt(agent.info());
    if (syncId.isPresent()) {
      return "waiting at " + agent.worksIn().shortName(syncId.get());
    }
    if (agent.info().liveness() == Liveness.SUSPECT) {
      return "no heartbeat, last seen " + TimeText.ago(agent.info().lastSeen(), now);
    }
    ProgressMark own = progress.around(agent);
    Optional<String> evidence = own.evidence(agent.info());
    Optional<String> label = agent.info().lastAction();
    Stream<Optional<String>> clauses =
        own.isActionOver(agent.info())
            ? Stream.of(evidence, label.map("last reported \"%s\""::formatted))
            : Stream.of(label, evidence);
    Optional<String> action =
        clauses.flatMap(Optional::stream).reduce((first, second) -> first + "; " + second);
    if (action.isEmpty() && own.work(agent.info()).isPresent()) {
      return own.inPhase(agent.info()).orElseThrow();
    }
    return own.inPhase(agent.info()).map(phrase -> phrase + ": ").orElse("")
        + action.orElse(agent.info().status().name());
  }
}
