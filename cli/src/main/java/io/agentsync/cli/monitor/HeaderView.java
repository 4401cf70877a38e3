package io.agentsync.cli.monitor;

import io.agentsync.cli.render.BriefErrors;
import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.CauseSections;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.cli.render.list.RoutineWaits;
import io.agentsync.cli.render.list.StateCounts;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.render.stats.HealthRow;
import io.agentsync.cli.render.stats.ProblemLines;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TextWrapper;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Problem;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.Tally;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The top of every page: verdict, store, time, teams, counts and problems.
 *
 * @param matching how many sync points match the filter
 */
record HeaderView(
    MonitorState state,
    ScopeLabels labels,
    ViewControls controls,
    int matching,
    Instant now,
    String pace,
    ScreenSize size,
    TextStyle style) {

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String NAME = "sync-diag";
  private static final int PROBLEMS_SHOWN = 2;
  private static final int MIN_COLUMNS_FOR_MODES = 50;
  private static final int MIN_ROWS_FOR_EVIDENCE = 20;

  /** Gives the evidence three lines of a 24-row screen, and leaves the rest to the sync points. */
  private static final int ROWS_PER_EVIDENCE_LINE = 8;

  private static final int ROWS_PER_TEAM_LINE = 6;

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(title());
    lines.addAll(teams());
    List<String> problemLines = problemLines();
    // On a short screen, a problem is more urgent than the counts.
    if (problemLines.isEmpty() || size.rows() >= 10) {
      lines.add(summary());
    }
    lines.addAll(problemLines);
    lines.addAll(causes());
    if (size.rows() >= 12) {
      lines.add(furtherCauses());
    }
    return lines;
  }

  /** Gives the teams up to a sixth of the screen. */
  private List<String> teams() {
    TeamLines teams = state.teamLines(now);
    int room = size.rows() / ROWS_PER_TEAM_LINE;
    List<String> lines = teams.lines(Math.max(1, room / 2), style.within(size.columns()));
    return lines.stream().limit(room).map(it -> TextWrapper.of(it, size.columns()).get(0)).toList();
  }

  static String clock(Instant time) {
    return CLOCK.format(time);
  }

  private String title() {
    String clock = clock(now) + (size.columns() < 40 ? "" : " UTC");
    ScreenRow row = new ScreenRow(size, style).put(Tone.STRONG, NAME);
    String verdict =
        size.columns() < MIN_COLUMNS_FOR_MODES ? "" : state.health().map(Tally::summary).orElse("");
    if (!verdict.isEmpty()) {
      row.gap(2).put(state.health().orElseThrow().healthy() ? Tone.GOOD : Tone.BAD, verdict);
    }
    int room = row.room() - clock.length() - 4;
    if (room >= 8) {
      row.gap(2).put(Tone.PLAIN, ScreenRow.cutFront(style.shown(state.store()), room, style));
    }
    return row.right(Tone.PLAIN, clock).text();
  }

  private String summary() {
    String modes = modes();
    ScreenRow row = new ScreenRow(size, style);
    if (filtering()) {
      row.put(Tone.WAITING, "filter: " + controls.filter() + (controls.typing() ? "_" : ""));
      row.gap(ScreenRow.GAP);
      row.put(Tone.PLAIN, matching + " of " + state.points().size());
    } else {
      int room = row.room() - (modes.isEmpty() ? 0 : TextWidth.of(modes) + ScreenRow.GAP);
      String counts = counts();
      row.cell(
          isAnyOverdue() ? Tone.BAD : Tone.PLAIN, counts, Math.min(room, TextWidth.of(counts)));
    }
    return row.right(controls.paused() ? Tone.WAITING : Tone.MUTED, modes).text();
  }

  private String modes() {
    List<String> modes = new ArrayList<>();
    if (controls.paused()) {
      modes.add("PAUSED");
    }
    if (controls.order() != SyncPointOrder.PROBLEMS) {
      modes.add("sorted by " + controls.order());
    }
    if (size.columns() < MIN_COLUMNS_FOR_MODES) {
      return controls.paused() ? "PAUSED" : "";
    }
    modes.add(pace);
    return String.join(style.unicode() ? " · " : ", ", modes);
  }

  private List<Explanation> news() {
    return new RoutineWaits(state.points(), state.causes()).otherCauses();
  }

  private int causesShown() {
    return size.rows() < 10 ? 0 : size.rows() < 20 ? 1 : 3;
  }

  private List<List<Explanation>> shownCauses() {
    BusyStore store = new BusyStore(state.points());
    List<Explanation> causes = new ArrayList<>(store.currentFirst(news()));
    causes.sort(Comparator.comparing(store::isPast));
    return CauseSections.withSameFailures(causes).stream().limit(causesShown()).toList();
  }

  /** Returns the line below the header: empty, unless some causes did not fit. */
  private String furtherCauses() {
    List<List<Explanation>> groups = CauseSections.withSameFailures(news());
    int hidden = groups.size() - causesShown();
    BusyStore store = new BusyStore(state.points());
    long past = Math.min(hidden, groups.stream().filter(same -> store.isPast(same.get(0))).count());
    String ofPast = past == hidden ? " in the past" : ", " + past + " of them in the past";
    return hidden <= 0
        ? ""
        : new ScreenRow(size, style)
            .put(
                Tone.MUTED,
                "  and " + Phrases.count(hidden, "more cause") + (past == 0 ? "" : ofPast))
            .text();
  }

  /** Returns the worst causes. On a screen crowded with sync points, only one gets its evidence. */
  private List<String> causes() {
    List<String> lines = new ArrayList<>();
    // The details page shows the evidence itself.
    boolean shown =
        controls.page() == ViewControls.Page.LIST && size.rows() >= MIN_ROWS_FOR_EVIDENCE;
    int spare = shown ? size.rows() / ROWS_PER_EVIDENCE_LINE : 0;
    boolean crowded = state.points().size() > size.rows() / 3;
    for (List<Explanation> same : shownCauses()) {
      Explanation found = same.get(0);
      String headline =
          same.size() == 1
              ? headline(found)
              : CauseSections.line(same, labels.scopes(), now, plain().within(size.columns()));
      lines.add(line(found.over() ? Tone.PLAIN : Tone.of(found.severity()), headline));
      if (!found.over() && spare > 0) {
        List<String> evidence = evidence(found, spare);
        lines.addAll(evidence);
        spare = crowded ? 0 : spare - evidence.size();
      }
    }
    return lines;
  }

  private String headline(Explanation found) {
    String whole =
        BriefErrors.withoutPackages(CauseLines.headline(found, labels.scopes(), now, plain()));
    // The name of a job or run may leave no room for the reason.
    return found.scope().run().isEmpty() || TextWidth.of(whole) <= size.columns()
        ? whole
        : CauseLines.brief(
            found, labels.scopes(), now, plain().within(size.columns()), size.columns());
  }

  private List<String> evidence(Explanation found, int most) {
    List<String> wrapped =
        TextWrapper.of(
            "  " + style.shown(ScopeLabels.evidence(found, style.names())), size.columns());
    List<String> lines = new ArrayList<>(wrapped.subList(0, Math.min(most, wrapped.size())));
    if (wrapped.size() > most) {
      // Too long for its row, so that it is visibly cut.
      lines.set(most - 1, lines.get(most - 1) + " " + wrapped.get(most).strip());
    }
    return lines.stream().map(text -> line(Tone.MUTED, text)).toList();
  }

  private String line(Tone tone, String text) {
    return new ScreenRow(size, style).cell(tone, text, size.columns()).text();
  }

  private TextStyle plain() {
    return style.unlimited(false);
  }

  private boolean filtering() {
    return controls.typing() || !controls.filter().isEmpty();
  }

  private String counts() {
    if (state.seen().isEmpty()) {
      return state.failed().isPresent() ? "no data yet" : "reading...";
    }
    List<WaitStatus> points = state.points();
    if (points.isEmpty()) {
      if (!state.troubled() && !state.report().cleanedUp().isEmpty()) {
        return "no open sync points";
      }
      // An unreadable journal may belong to a sync point.
      return state.troubled() ? "no readable sync points" : "no sync points yet";
    }
    return new StateCounts(points).sentence(new WaitingFor(points, state.causes()), now);
  }

  private boolean isAnyOverdue() {
    return state.points().stream().anyMatch(point -> SyncPointMark.overdue(point, now));
  }

  private List<String> problemLines() {
    List<String> lines = new ArrayList<>();
    if (state.failed().isPresent()) {
      Problem problem = state.failed().get().problem();
      String old =
          state
              .seen()
              .map(snapshot -> "; showing data from " + TimeText.ago(snapshot.at(), now))
              .orElse("");
      lines.add(problemLine("cannot read the store: " + problem.reason() + old));
      return lines;
    }
    int most = size.rows() < 10 ? 1 : PROBLEMS_SHOWN;
    namedProblems(most)
        .forEach(it -> lines.add(problemLine(style.named(HealthRow.brief(it, now)))));
    List<Problem> problems =
        Stream.concat(
                state.report().unreadableOrDamaged().stream(), state.report().hidden().stream())
            .distinct()
            .toList();
    for (int i = 0; i < Math.min(most, problems.size()); i++) {
      Problem problem = problems.get(i);
      String which = problems.size() > most ? " (%d of %d)".formatted(i + 1, problems.size()) : "";
      lines.add(
          problemLine("unreadable" + which + ": " + problem.path() + ": " + problem.reason()));
    }
    return lines;
  }

  /**
   * Returns the problems that the rows below do not explain, and the worst unless a cause shows it.
   */
  private List<HealthProblem> namedProblems(int most) {
    List<HealthProblem> all = state.report().counting();
    List<HealthProblem> named =
        new ArrayList<>(
            all.stream()
                .filter(it -> it.cause().isEmpty() && (it.blocksWithoutWait() || it.isRecurring()))
                .limit(most)
                .toList());
    List<Explanation> causes = shownCauses().stream().map(List::getFirst).toList();
    ProblemLines.worstUnless(
            all, it -> named.contains(it) || it.cause().filter(causes::contains).isPresent())
        .ifPresent(named::addFirst);
    return named.stream().limit(most).toList();
  }

  private String problemLine(String words) {
    return new ScreenRow(size, style)
        .put(Tone.BAD, "! ")
        .cell(Tone.BAD, words, size.columns())
        .text();
  }
}
