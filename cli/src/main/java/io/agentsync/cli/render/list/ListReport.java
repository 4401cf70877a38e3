package io.agentsync.cli.render.list;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.CauseSections;
import io.agentsync.cli.render.GatherNotes;
import io.agentsync.cli.render.Metrics;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.WaitKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Sync points, one per line, in the {@link ListColumns}.
 *
 * @param report has the sync points before any filter, among which short names have to be unique
 * @param causes why agents are waiting, or why their waits failed, the worst first
 * @param points the sync points to show, in order
 * @param summarize whether the table may summarize the ended sync points if there are many
 * @param sumsUpJobs whether one line stands for the completed stages of all jobs
 * @param agent the agent to which the list is limited
 */
public record ListReport(
    String store,
    Instant now,
    StoreReport report,
    List<Explanation> causes,
    List<WaitStatus> points,
    boolean summarize,
    boolean sumsUpJobs,
    Optional<String> agent)
    implements Report {

  /** From this width on, the rows of jobs and runs keep their state, their name and their age. */
  private static final int ORDINARY_WIDTH = 80;

  private static final String[] DISPENSABLE_IN_RUNS = {"LEFT", "LEAD", "GEN", "ROUND", "ARRIVED"};

  /** The length of a summary line if the output is not a terminal. */
  private static final int SUMMARY_WIDTH = 120;

  /** The columns that a narrow terminal drops, in order. The missing agents matter most. */
  private static final String[] DISPENSABLE = {"LEFT", "RUN", "SINCE", "STATE", "LEAD", "JOB"};

  /** The same for a summary, where the run is often all that tells two rows apart. */
  private static final String[] DISPENSABLE_IN_SUMMARY = {
    "GEN", "ROUND", "LEFT", "SINCE", "STATE", "LEAD", "RUN", "JOB"
  };

  public List<Problem> problems() {
    return report.unreadableOrDamaged();
  }

  /** Returns the problems of the agents that keep failing, unless a cause shows them. */
  public List<HealthProblem> recurring() {
    return report.besidesCauses().stream()
        .filter(it -> it.isRecurring() && agent.orElse(it.id()).equals(it.id()))
        .toList();
  }

  private List<Team> cleanedUp() {
    return report.cleanedUp().stream()
        .filter(it -> agent.isEmpty() || it.includes(agent.get()))
        .toList();
  }

  /** Returns whether the table has nothing to show. */
  public boolean isEmpty() {
    return points.isEmpty() && cleanedUp().isEmpty();
  }

  @Override
  public List<String> table(TextStyle ofTerminal) {
    TextStyle style = ofTerminal.naming(ShownNames.of(report.points()));
    List<String> agents = CauseLines.ofAgents(recurring(), style);
    if (isEmpty()) {
      return agents;
    }
    List<String> lines = style.pageOf(store);
    if (!agents.isEmpty()) {
      lines.addAll(agents);
      lines.add("");
    }
    TeamLines teams = new TeamLines(report.points(), cleanedUp(), report.quietTeams(), causes, now);
    if (points.isEmpty()) {
      lines.addAll(teams.lines(style));
      return lines;
    }
    lines.addAll(teams.paragraph(style));
    BusyStore order = new BusyStore(points);
    List<Explanation> news = new RoutineWaits(report.points(), causes).otherCauses();
    List<String> givenUp =
        new DesertionLines(points, ShortScopes.of(report.points(), style), now).lines(style);
    if (!news.isEmpty()) {
      lines.addAll(new CauseSections(news, report.points(), now, style).aboveList());
    }
    lines.addAll(givenUp);
    if (!news.isEmpty() || !givenUp.isEmpty()) {
      lines.add("");
    }
    if (!order.busy()) {
      lines.addAll(
          rows(summarize ? TeamLines.inTeamOrder(order.openFirst(points)) : points, style));
    } else if (summarize) {
      lines.addAll(summary(order.openFirst(points), style));
    } else {
      lines.addAll(table(points, DISPENSABLE_IN_SUMMARY, style));
    }
    lines.add("");
    lines.addAll(
        style.wrap(
            style.plain(new StateCounts(points).sentence(new WaitingFor(points, causes), now))));
    GatherNotes notes =
        new GatherNotes(
            store, WaitStatus.gathers(points), now, style, ShortScopes.of(report.points(), style));
    lines.addAll(isBrief(style) ? notes.counts() : notes.lines());
    return lines;
  }

  /**
   * Returns whether this is the summary of many jobs or runs on a terminal, where rows are scarce.
   */
  public boolean isBrief(TextStyle style) {
    return summarize && style.width().isPresent() && new BusyStore(points).hasManyRuns();
  }

  private static boolean isCompleted(WaitStatus point) {
    return point.status().outcome().orElse(null) == SyncOutcome.COMPLETED;
  }

  /**
   * Returns one row per sync point. One line stands for the completed stages of jobs and, on a
   * terminal, for the other completed sync points if they would crowd out the rest. The phases of
   * an active team keep their rows.
   */
  private List<String> rows(List<WaitStatus> sorted, TextStyle style) {
    boolean crowded =
        style.width().isPresent() && !sorted.stream().allMatch(ListReport::isCompleted);
    Predicate<WaitStatus> summedUp =
        point ->
            isCompleted(point)
                && point.team().filter(it -> it.isActive() || it.hasCrashed()).isEmpty()
                && (point.scope().isJob() ? sumsUpJobs : crowded);
    List<WaitStatus> others = sorted.stream().filter(summedUp.negate()).toList();
    List<String> lines =
        new ArrayList<>(others.isEmpty() ? List.of() : table(others, DISPENSABLE, style));
    if (others.size() < points.size()) {
      List<String> completed = idsAcrossRuns(points.stream().filter(summedUp).toList());
      String number = (points.size() - others.size()) + " COMPLETED  ";
      int room = style.width().orElse(SUMMARY_WIDTH) - number.length() - 2;
      lines.add(
          style.paint(Tone.GOOD, SyncPointMark.COMPLETED.symbol(style) + " " + number)
              + style.plain(TextWidth.fitting(completed, room)));
    }
    return lines;
  }

  /** Returns rows for all open sync points and the latest failures, and sums up the others. */
  private List<String> summary(List<WaitStatus> sorted, TextStyle style) {
    WaitingFor waits = new WaitingFor(points, causes);
    List<WaitStatus> shown = new ArrayList<>();
    List<WaitStatus> others = new ArrayList<>();
    int failures = 0;
    for (WaitStatus point : sorted) {
      // A gather stays open after its lead has failed or left, but it is over all the same.
      boolean over =
          point.calledOff() || SyncPointMark.of(point, waits, now) == SyncPointMark.UNCOLLECTED;
      boolean hasRow =
          point.status().open()
              ? !over
              : (point.countsAs(SyncState.ERROR) || point.crashedTeam().isPresent())
                  && failures++ < BusyStore.EXAMPLES;
      (hasRow ? shown : others).add(point);
    }
    List<String> lines = new ArrayList<>();
    if (!shown.isEmpty()) {
      lines.addAll(table(shown, DISPENSABLE_IN_SUMMARY, style));
    }
    Set<String> options = new LinkedHashSet<>();
    for (SyncPointMark mark :
        List.of(
            SyncPointMark.ERROR,
            SyncPointMark.UNCOLLECTED,
            SyncPointMark.CANCELED,
            SyncPointMark.ABANDONED,
            SyncPointMark.COMPLETED)) {
      List<WaitStatus> rest =
          others.stream()
              .filter(point ->
                  (point.partial() ? SyncPointMark.COMPLETED : SyncPointMark.of(point, waits, now))
                      == mark)
              .toList();
      if (!rest.isEmpty()) {

        String number =
            new StateCounts(rest).words(waits, now, mark == SyncPointMark.ERROR ? " older " : " ")
                + "  ";
        int room = style.width().orElse(SUMMARY_WIDTH) - number.length() - 2;
        lines.addAll(
            style.wrap(
                style.paint(mark.toneInList(), mark.symbol(style) + " " + number)
                    + style.plain(TextWidth.fitting(idsAcrossRuns(rest), Math.max(room, 12)))));
        options.add(mark.name().toLowerCase(Locale.ROOT));
      }
    }
    String hint = "To see them all, use list with --state " + String.join(",", options) + ".";
    lines.addAll(style.wrap(style.paint(Tone.MUTED, hint)));
    return lines;
  }

  /** Returns each ID once, as in {@code findings (40 runs)}, the most frequent first. */
  private static List<String> idsAcrossRuns(List<WaitStatus> points) {
    Map<String, List<Scope>> scopes = new LinkedHashMap<>();
    points.forEach(point ->
        scopes
            .computeIfAbsent(point.status().syncId(), id -> new ArrayList<>())
            .add(point.scope()));
    return scopes.entrySet().stream()
        .sorted(Comparator.comparingInt(id -> -id.getValue().size()))
        .map(id ->
            id.getValue().size() == 1 ? id.getKey() : ScopedName.label(id.getKey(), id.getValue()))
        .toList();
  }

  @Override
  public List<String> plain() {
    return points.stream().map(ModelFields::plain).toList();
  }

  @Override
  public JsonFields json() {
    return addTo(JsonFields.ofStore(store));
  }

  @Override
  public List<JsonFields> jsonLines() {
    List<JsonFields> lines = new ArrayList<>();
    points.forEach(point -> lines.add(JsonFields.ofLine("syncPoint").all(ModelFields.json(point))));
    problems().forEach(problem -> lines.add(ModelFields.line(problem)));
    return lines;
  }

  @Override
  public Metrics metrics(Scope scope) {
    return new Metrics(store, scope).ofSyncPoints(points, problems(), now);
  }

  public JsonFields addTo(JsonFields answer) {
    // One after the other, as there may be very many.
    Iterable<JsonFields> each = () -> points.stream().map(ModelFields::json).iterator();
    return answer.put("syncPoints", each).put("problems", ModelFields.json(problems()));
  }

  private List<String> table(List<WaitStatus> shown, String[] dispensable, TextStyle style) {
    WaitingFor waits = new WaitingFor(points, causes);
    List<ListColumns.Row> rows =
        alike(shown, waits, style).stream()
            .map(alike -> new ListColumns.Row(alike, Tone.STRONG))
            .toList();
    Table table =
        new ListColumns(points, waits, now, style, ShortScopes.of(report.points(), style))
            .table(rows);
    if (style.width().orElse(0) >= ORDINARY_WIDTH
        && shown.stream().anyMatch(it -> it.scope().run().isPresent())) {
      return table.lines(style, DISPENSABLE_IN_RUNS);
    }
    List<String> lines = table.lines(style, dispensable);
    if (lines.get(0).contains("STATE")) {
      return lines;
    }
    // Without the STATE column, the symbol alone still shows which sync points are in trouble.
    table.hide("STATE");
    lines =
        new ArrayList<>(table.lines(style.within(style.width().orElseThrow() - 2), dispensable));
    lines.set(0, "  " + lines.get(0));
    for (int i = 1; i < lines.size(); i++) {
      SyncPointMark mark = SyncPointMark.ofRow(rows.get(i - 1).first(), waits, now);
      lines.set(i, style.paint(mark.toneInList(), mark.symbol(style)) + " " + lines.get(i));
    }
    return lines;
  }

  /** Returns the sync points of each row: on a terminal, identical waits share one. */
  private Collection<List<WaitStatus>> alike(
      List<WaitStatus> shown, WaitingFor waits, TextStyle style) {
    if (style.width().isEmpty()) {
      return shown.stream().map(List::of).toList();
    }
    Map<Object, List<WaitStatus>> rows = new LinkedHashMap<>();
    for (WaitStatus wait : shown) {
      SyncStatus point = wait.status();
      Object row =
          point.missing().isEmpty()
                  || wait.ownDesertion().isPresent()
                  || wait.kind() == WaitKind.GATHER
                  || wait.team().isPresent()
              ? wait.name()
              : List.of(
                  SyncPointMark.of(wait, waits, now),
                  wait.scope(),
                  point.generation(),
                  ModelFields.arrivals(point),
                  waits.sentence(wait, style.names()));
      rows.computeIfAbsent(row, its -> new ArrayList<>()).add(wait);
    }
    return rows.values();
  }
}
