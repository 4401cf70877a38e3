package io.agentsync.cli.render.registry;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.LivenessMark;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.Table.Column;
import io.agentsync.cli.text.TextEscaper;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Registered agents, one per line.
 *
 * @param agents the agents to show, in any order
 * @param progress what those agents are doing
 * @param staleAfter time without a heartbeat after which an agent is marked as stale
 * @param problems what could not be read
 * @param past the agents that finished jobs and runs have left behind
 * @param recurring the problems of the agents that keep failing
 * @param queued the number of workers that have no row because they have not started
 * @param verbose whether to add lines for metadata, and for roles and capabilities that do not fit
 */
public record RegistryReport(
    String store,
    Instant now,
    List<AgentEntry> agents,
    ProgressMark progress,
    Optional<Duration> staleAfter,
    List<Problem> problems,
    Set<ScopedName> past,
    Map<ScopedName, HealthProblem> recurring,
    ScopeLabels labels,
    ShownNames names,
    long queued,
    boolean verbose)
    implements Report {

  private static final Comparator<AgentEntry> BY_STATE =
      Comparator.comparing(AgentEntry::calledOff)
          .thenComparingInt(agent -> agent.info().status() == AgentStatus.ERROR ? 0 : 1)
          .thenComparing(agent -> LivenessMark.of(agent.info().liveness()));

  private static final Comparator<AgentEntry> PROBLEMS_FIRST =
      BY_STATE.thenComparing(agent -> agent.info().agentId());

  private static final Comparator<AgentEntry> FOR_PEOPLE =
      BY_STATE.thenComparing(agent -> agent.info().agentId(), NameOrder.BY_VALUE);

  private static final Comparator<AgentEntry> LATEST_FIRST =
      Comparator.comparing((AgentEntry agent) -> agent.info().lastSeen()).reversed();

  /** A name up to this width is never shortened while a column can be dropped instead. */
  private static final int WHOLE_NAME = 48;

  /** Enough of an action to recognize it. */
  private static final int START_OF_TEXT = 16;

  /** Keeps the evidence below the table from pushing the table off the screen. */
  private static final int MOST_EXPLAINED = 3;

  /** So many rows fit on a screen of 24 lines, with the notes below them. */
  private static final int ONE_SCREEN = 15;

  /** Creates a report that ignores runs, for readers who need the registered names. */
  public RegistryReport(
      String store,
      Instant now,
      List<AgentEntry> agents,
      ProgressMark progress,
      Optional<Duration> staleAfter,
      List<Problem> problems) {
    this(
        store,
        now,
        agents.stream().map(it -> it.workingIn(it.scope())).toList(),
        progress,
        staleAfter,
        problems,
        Set.of(),
        Map.of(),
        ScopeLabels.WHOLE,
        ShownNames.STORED,
        0,
        false);
  }

  /** Sorts the agents: those with problems come first. */
  public RegistryReport {
    agents =
        agents.stream()
            .map(it -> it.with(progress.around(it).withWait(it.info())))
            .sorted(PROBLEMS_FIRST)
            .toList();
  }

  @Override
  public List<String> table(TextStyle style) {
    if (agents.isEmpty()) {
      return List.of();
    }
    List<String> lines = style.pageOf(store);
    List<Column<AgentEntry>> columns = columns(style);
    List<AgentEntry> current =
        agents.stream()
            .filter(it -> !isPast(it))
            .sorted(Comparator.comparingInt(this::urgency).thenComparing(FOR_PEOPLE))
            .toList();
    List<AgentEntry> finished = current.stream().filter(RegistryReport::finished).toList();
    boolean summary = finished.size() > BusyStore.MOST_LISTED;
    List<AgentEntry> rows =
        new ArrayList<>(summary ? runningAndRecent(current, finished) : current);
    int firstPast = 1 + rows.size();
    agents.stream()
        .filter(this::isPast)
        .sorted(LATEST_FIRST.thenComparing(FOR_PEOPLE))
        .limit(agents.size() > ONE_SCREEN ? BusyStore.EXAMPLES : ONE_SCREEN)
        .forEach(rows::add);
    Table whole = Table.of(columns, rows);
    List<String> table = whole.lines(style, dispensable());
    if (verbose && !whole.fits(ProfileLines.COLUMNS, style, dispensable())) {
      columns.removeIf(it -> ProfileLines.COLUMNS.contains(it.header()));
      table =
          ProfileLines.addTo(
              Table.of(columns, rows).lines(style, dispensable()),
              rows,
              it -> ProfileLines.ofColumns(role(it), it.info(), style));
    }
    if (verbose) {
      table = ProfileLines.addTo(table, rows, it -> ProfileLines.ofMetadata(it.info(), style));
    }
    table.subList(0, firstPast).forEach(it -> it.lines().forEach(lines::add));
    if (summary) {
      String note = "and %d more agents that are no longer running (use -o plain to see all)";
      lines.addAll(
          style.wrap(
              style.paint(Tone.MUTED, note.formatted(finished.size() - BusyStore.EXAMPLES))));
    }
    lines.addAll(pastSection(table.subList(firstPast, table.size()), style));
    lines.add("");
    lines.addAll(evidence(style));
    String header = table.get(0);
    List<String> dropped =
        columns.stream().map(Column::header).filter(name -> !header.contains(name)).toList();
    if (!dropped.isEmpty()) {
      String note =
          Collections.disjoint(dropped, ProfileLines.COLUMNS)
              ? "Not shown: %s (use --json to see all)"
              : "Not shown: %s (-v shows roles and capabilities, --json all)";
      lines.addAll(
          style.wrap(style.paint(Tone.MUTED, note.formatted(Phrases.listOr("none", dropped)))));
    }
    lines.addAll(style.wrap(style.plain(counts())));
    return lines;
  }

  private boolean isPast(AgentEntry agent) {
    return past.contains(agent.name());
  }

  /** Keeps a stalled agent from being lost among the healthy agents of many jobs. */
  private int urgency(AgentEntry agent) {
    if (!agent.calledOff()
        && (agent.info().status() == AgentStatus.ERROR
            || progress.isSuspended(agent)
            || recurring.containsKey(agent.name())
            || LivenessMark.of(agent.info().liveness()).tone() == Tone.BAD)) {
      return 0;
    }
    return progress.stalled(agent) ? 1 : 2;
  }

  private List<String> pastSection(List<String> rows, TextStyle style) {
    if (rows.isEmpty()) {
      return rows;
    }
    List<String> lines =
        new ArrayList<>(
            style.wrap(
                style.paint(Tone.MUTED, "Ended, with no agent waiting in their job or run:")));
    rows.forEach(it -> it.lines().forEach(lines::add));
    if (rows.size() < past.size()) {
      lines.addAll(
          style.wrap(
              style.paint(
                  Tone.MUTED,
                  "and %d more (use -o plain to see all)".formatted(past.size() - rows.size()))));
    }
    return lines;
  }

  /** Returns whether an agent has died, or has reported its end and is not known to be running. */
  private static boolean finished(AgentEntry agent) {
    boolean ended =
        agent.info().status() == AgentStatus.INACTIVE || agent.info().status() == AgentStatus.ERROR;
    return agent.info().waitingAt().isEmpty()
        && (agent.info().liveness() == Liveness.DEAD
            || (ended && agent.info().liveness() == Liveness.UNKNOWN));
  }

  /** Returns all agents that may be running, followed by the finished ones that were seen last. */
  private static List<AgentEntry> runningAndRecent(
      List<AgentEntry> current, List<AgentEntry> finished) {
    return Stream.concat(
            current.stream().filter(agent -> !finished(agent)),
            finished.stream().sorted(LATEST_FIRST).limit(BusyStore.EXAMPLES))
        .toList();
  }

  /** Returns which agents keep failing and what the stalled ones are doing, and an empty line. */
  private List<String> evidence(TextStyle style) {
    Map<String, List<String>> alike = new LinkedHashMap<>();
    for (AgentEntry agent : agents.stream().sorted(FOR_PEOPLE).toList()) {
      if (progress.stalled(agent) && !progress.isSuspended(agent)) {
        progress
            .around(agent)
            .evidence(agent.info())
            .ifPresent(it ->
                alike
                    .computeIfAbsent(it, any -> new ArrayList<>())
                    .add(labels.label(agent, names)));
      }
    }
    List<HealthProblem> failing =
        agents.stream()
            .map(it -> recurring.get(it.name()))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    List<String> lines = new ArrayList<>(CauseLines.ofAgents(failing, style));
    alike.entrySet().stream()
        .limit(MOST_EXPLAINED)
        .map(it -> Phrases.first(it.getValue(), 1) + ": " + it.getKey())
        .forEach(line -> lines.addAll(style.wrap(style.plain(line))));
    int others = alike.values().stream().skip(MOST_EXPLAINED).mapToInt(List::size).sum();
    if (others > 0) {
      String more = Phrases.count(others, "more quiet agent");
      lines.addAll(style.wrap("and %s (use --json to see all)".formatted(more)));
    }
    if (!lines.isEmpty()) {
      lines.add("");
    }
    return lines;
  }

  /** Returns the columns that a narrow terminal drops, the least useful first. */
  private String[] dispensable() {
    if (staleAfter.isPresent()) {
      // LAST SEEN holds the "stale" mark, which matters if the user has asked for it.
      return new String[] {"PROCESS", "CAPABILITIES", "ROLE", "LAST ACTION", "STATUS", "PROGRESS"};
    }
    List<String> order = new ArrayList<>(List.of("PROCESS", "CAPABILITIES", "ROLE", "LAST SEEN"));
    boolean pool =
        agents.stream().anyMatch(it -> it.guest().isPresent() || it.application().isPresent());
    boolean team = pool || agents.stream().allMatch(this::isMember);
    if (team) {
      // Members wait at their team's phase, and PROGRESS says that they do.
      order.add("WAITING AT");
    }
    if (team && hasCapabilities() && !verbose) {
      // A team divides its work by capabilities. With -v, they get lines of their own instead.
      order.remove("CAPABILITIES");
      order.addAll(List.of("LAST ACTION", "STATUS", "CAPABILITIES", "PROGRESS"));
    } else {
      order.addAll(List.of("STATUS", "LAST ACTION", "PROGRESS"));
    }
    return order.toArray(String[]::new);
  }

  private boolean hasCapabilities() {
    return agents.stream().anyMatch(it -> !it.info().syncCapabilities().isEmpty());
  }

  @Override
  public List<String> plain() {
    return agents.stream()
        .map(agent ->
            ModelFields.plain(
                agent.scope(),
                Stream.concat(Stream.of(ModelFields.plain(agent.info())), Stream.of(stale(agent)))
                    .toArray()))
        .toList();
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("agents", agents.stream().map(this::json).toList())
        .put("problems", ModelFields.json(problems));
  }

  @Override
  public List<JsonFields> jsonLines() {
    List<JsonFields> lines = new ArrayList<>();
    agents.forEach(agent -> lines.add(JsonFields.ofLine("agent").all(json(agent))));
    problems.forEach(problem -> lines.add(ModelFields.line(problem)));
    return lines;
  }

  private JsonFields json(AgentEntry agent) {
    JsonFields fields =
        ModelFields.json(agent.info())
            .put("stale", stale(agent))
            .all(ModelFields.activity(agent.info(), progress.around(agent)));
    return agent.scope().isJob()
        ? fields.all(ModelFields.job(agent.scope())).put("canceled", agent.canceled())
        : fields;
  }

  private Optional<Boolean> stale(AgentEntry agent) {
    return staleAfter.map(limit ->
        Duration.between(progress.sleeps().skipSince(agent.info().lastSeen()), now).compareTo(limit)
            >= 0);
  }

  private List<Column<AgentEntry>> columns(TextStyle style) {
    List<Column<AgentEntry>> columns = new ArrayList<>();
    columns.add(new Column<>("LIVENESS", agent -> liveness(agent, style)));
    columns.add(agentColumn());
    if (agents.stream().anyMatch(agent -> agent.scope().isJob())) {
      columns.add(new Column<>("JOB", agent -> scope(agent.scope())));
    }
    if (agents.stream().anyMatch(ScopeLabels::isNamedAfterRun)) {
      columns.add(
          new Column<>(
              "RUN", agent -> scope(agent.scope().isJob() ? Scope.NONE : agent.worksIn())));
    }
    columns.add(new Column<>("STATUS", this::status));
    columns.add(new Column<>("LAST SEEN", this::lastSeen));
    columns.add(new Column<>("PROGRESS", this::progressCell));
    if (agents.stream().anyMatch(agent -> waitingAt(agent).isPresent())) {
      columns.add(
          new Column<>(
              "WAITING AT",
              agent ->
                  name(Tone.PLAIN, waitingAt(agent).map(agent.worksIn()::shortName).orElse("-"))));
    }
    if (any(AgentInfo::needs)) {
      columns.add(new Column<>("NEEDS", agent -> text(agent.info().needs())));
    }
    if (agents.stream().anyMatch(agent -> !role(agent).isEmpty())) {
      columns.add(new Column<>("ROLE", agent -> text(Optional.of(role(agent)))));
    }
    if (hasCapabilities()) {
      columns.add(
          new Column<>("CAPABILITIES", agent -> Table.names(agent.info().syncCapabilities())));
    }
    if (any(AgentInfo::lastAction)) {
      columns.add(new Column<>("LAST ACTION", this::lastAction));
    }
    if (any(AgentInfo::process)) {
      columns.add(new Column<>("PROCESS", agent -> Table.cell(agent.info().process().orElse("-"))));
    }
    return columns;
  }

  /** The names of a fan-out's workers give way to their progress. */
  private Column<AgentEntry> agentColumn() {
    return new Column<>(
        "AGENT",
        agent -> {
          String id = agent.info().agentId();
          String name = names.inTable(agent.worksIn(), id);
          return Table.shortened(Tone.STRONG, name)
              .atLeast(
                  names.isWorker(agent.scope(), id)
                      ? START_OF_TEXT
                      : Math.min(WHOLE_NAME, TextWidth.of(name)));
        });
  }

  /** The user has not chosen the roles of the library's agents. */
  private String role(AgentEntry agent) {
    return names.isOfLibrary(agent.scope(), agent.info().agentId()) ? "" : agent.info().role();
  }

  private boolean any(Function<AgentInfo, Optional<String>> value) {
    return agents.stream().anyMatch(agent -> value.apply(agent.info()).isPresent());
  }

  private Table.Cell lastSeen(AgentEntry agent) {
    String ago = TimeText.ago(agent.info().lastSeen(), now);
    return stale(agent).orElse(false) ? Table.cell(Tone.BAD, ago + " (stale)") : Table.cell(ago);
  }

  private Table.Cell scope(Scope scope) {
    return Table.shortened(Tone.PLAIN, labels.scopes().name(scope)).atLeast(START_OF_TEXT);
  }

  private Table.Cell liveness(AgentEntry agent, TextStyle style) {
    Liveness liveness = agent.info().liveness();
    if (isPast(agent) && !agent.canceled()) {
      return Table.cell(SyncPointMark.ERROR.symbol(style) + " " + liveness);
    }
    if (agent.calledOff()) {
      return Table.cell(Tone.MUTED, SyncPointMark.CANCELED.symbol(style) + " " + liveness);
    }
    boolean failsAgain = liveness != Liveness.DEAD && recurring.containsKey(agent.name());
    return (failsAgain ? LivenessMark.SUSPECT : LivenessMark.of(agent, progress))
        .cell(liveness, style);
  }

  private Table.Cell progressCell(AgentEntry agent) {
    return progress.isSuspended(agent)
        ? Table.cell(Tone.BAD, ProgressMark.SUSPENDED)
        : progress.around(agent).currentCell(agent);
  }

  /** Notes of different phases would make a healthy team look deadlocked. */
  private Optional<String> waitingAt(AgentEntry agent) {
    return progress.around(agent).withCurrentWait(agent).waitingAt();
  }

  private Table.Cell status(AgentEntry agent) {
    if (agent.calledOff()) {
      return Table.cell(Tone.MUTED, agent.canceled() ? "canceled" : "stopped");
    }
    if (agent.isDropped(progress.teams())) {
      return Table.cell(Tone.WAITING, "dropped");
    }
    boolean halted =
        progress.isSuspended(agent)
            || (agent.scope().isJob() && agent.info().liveness() == Liveness.DEAD);
    if (halted && agent.info().status() == AgentStatus.ACTIVE) {
      // That is only what it last reported.
      return Table.cell("-");
    }
    if (agent.application().isPresent()) {
      return Table.cell("applying as a guest");
    }
    if (agent.info().status() == AgentStatus.ACTIVE
        && agent.guest().filter(it -> it.standing() == TeamStanding.LEAVING).isPresent()) {
      return Table.cell("leaving");
    }
    Tone tone = agent.info().status() == AgentStatus.ERROR ? Tone.BAD : Tone.PLAIN;
    ProgressMark own = progress.around(agent);
    return Table.cell(
        tone, own.work(own.withCurrentWait(agent)).orElse(agent.info().status().name()));
  }

  /** The action of a member ends with its round. */
  private Table.Cell lastAction(AgentEntry agent) {
    String action = agent.info().lastAction().orElse("");
    return isMember(agent) && !action.isEmpty()
        ? Table.shortened(Tone.PLAIN, TextEscaper.message(action))
        : text(agent.info().lastAction());
  }

  private boolean isMember(AgentEntry agent) {
    return Team.ofMember(agent.name(), progress.teams()).isPresent();
  }

  private static Table.Cell text(Optional<String> text) {
    return Table.truncated(text.filter(known -> !known.isEmpty()).orElse("-"))
        .atLeast(START_OF_TEXT);
  }

  private static Table.Cell name(Tone tone, String name) {
    return Table.shortened(tone, name).atLeast(WHOLE_NAME);
  }

  private String counts() {
    String byLiveness =
        Stream.of(LivenessMark.values())
            .map(mark -> Liveness.valueOf(mark.name()))
            .filter(liveness -> count(liveness) > 0)
            .map(liveness -> count(liveness) + " " + liveness)
            .collect(Collectors.joining(", "));
    long suspended = agents.stream().filter(progress::isSuspended).count();
    return Phrases.count(agents.size(), "agent")
        + ": "
        + byLiveness
        + (suspended == 0 ? "" : "; " + suspended + " " + ProgressMark.SUSPENDED)
        + (queued == 0 ? "" : "; " + Phrases.count(queued, "worker") + " queued");
  }

  private long count(Liveness liveness) {
    return agents.stream().filter(agent -> agent.info().liveness() == liveness).count();
  }
}
