package io.agentsync.cli.monitor;

import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.TeamLines;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.cli.render.diagnose.DiagnosisReport;
import io.agentsync.cli.render.diagnose.DiagnosisText;
import io.agentsync.cli.render.list.ListColumns;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWrapper;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Lays out the whole screen. Not thread-safe. */
public final class MonitorView {

  private static final int MIN_LOG = 3;
  private static final int ROOMY = 16;
  private static final int MIN_COLUMNS_FOR_STATE = 60;
  private static final int MIN_COLUMNS_FOR_WAITING = 36;

  /** The columns that a narrow screen drops, in order. A live view keeps LEFT longer than SINCE. */
  private static final String[] DISPENSABLE = {
    "SINCE", "GEN", "ROUND", "LEAD", "LEFT", "RUN", "JOB"
  };

  private final MonitorState state;
  private final ViewControls controls;
  private final Instant now;
  private final String pace;
  private final ScreenSize size;
  private final TextStyle style;
  private final ScopeLabels labels;
  private @Nullable List<WaitStatus> sorted;

  /**
   * Prepares the screen.
   *
   * @param pace how often the store is read, in words
   */
  public MonitorView(
      MonitorState state,
      ViewControls controls,
      Instant now,
      String pace,
      ScreenSize size,
      TextStyle style) {
    this.state = state;
    this.controls = controls;
    this.now = now;
    this.pace = pace;
    this.size = size;
    this.style = style.naming(ShownNames.of(state.points()));
    this.labels = ScopeLabels.of(state.points(), state.agents(), style.within(size.columns()));
  }

  /** Returns one line per row, none wider than the screen. */
  public List<String> lines() {
    if (size.tooSmall()) {
      return tooSmall();
    }
    List<String> lines = new ArrayList<>(head());
    int height = bodyHeight();
    List<String> body =
        switch (controls.page()) {
          case LIST -> list(height);
          case DETAILS -> page(details(), controls.scroll(), height);
          case HELP -> page(keys().page(), 0, height);
        };
    lines.addAll(body);
    while (lines.size() < size.rows() - 1) {
      lines.add("");
    }
    if (size.rows() >= ROOMY) {
      keys().copied().ifPresent(line -> lines.set(lines.size() - 1, line));
    }
    lines.add(keys().row(size.rows() < ROOMY));
    return lines;
  }

  /** Returns how far keys can move the selection and the details. */
  public KeyBindings.Range range() {
    int depth = controls.page() == ViewControls.Page.DETAILS ? details().size() - bodyHeight() : 0;
    return new KeyBindings.Range(
        ids(points()),
        selection(points()),
        Math.max(1, bodyHeight() / 2),
        Math.max(0, depth),
        remedy());
  }

  /** A team's phases stay in their order, so the selection begins at its current one. */
  private int selection(List<WaitStatus> points) {
    List<ScopedName> shown = ids(points);
    if (controls.selected().isPresent() || points.isEmpty()) {
      return controls.position(shown);
    }
    return points
        .get(0)
        .team()
        .filter(it -> it.waitingSince().isPresent())
        .map(it -> Math.max(0, shown.indexOf(new ScopedName(it.phase(), it.scope()))))
        .orElse(0);
  }

  /**
   * Returns the first command among the remedies for the selected sync point. It skips commands
   * that report on an agent's behalf, because running one by hand could hide that agent's fault.
   */
  private Optional<String> remedy() {
    List<WaitStatus> points = points();
    int selected = selection(points);
    return selected >= points.size()
        ? Optional.empty()
        : state.causes().stream()
            .filter(it -> !it.over() && it.concerns(points.get(selected)))
            .flatMap(it ->
                it.advice().stream()
                    .filter(step -> !(step.action() instanceof Action.ForAgent))
                    .map(it::command))
            .filter(command -> !command.isEmpty())
            .map(command -> Text.command(command).toString())
            .findFirst();
  }

  private KeyHelp keys() {
    return new KeyHelp(controls, size, style);
  }

  private List<String> list(int height) {
    List<WaitStatus> points = points();
    int forAgents = Math.max(height / 4, height - height / 3 - points.size() - 2);
    List<String> agents = AgentsView.of(state, labels, now, size, style).lines(forAgents);
    // The log gives way to sync points that would otherwise be hidden, down to its minimum.
    int spare = Math.min(height / 3, height - agents.size() - points.size() - 2);
    int log = height < 12 ? 0 : Math.min(Math.max(MIN_LOG, spare), log().size() + 2);
    List<String> lines = new ArrayList<>();
    if (points.isEmpty()) {
      lines.add(state.points().isEmpty() ? "" : nothingMatches());
    } else {
      lines.addAll(table(points, height - log - (log > 0 ? 1 : 0) - agents.size()));
    }
    lines.addAll(agents);
    if (log > 0) {
      lines.add("");
      lines.addAll(new LogView(log(), labels, now, size, style).lines(height - lines.size()));
    }
    return lines;
  }

  /** Returns the table of {@code list}, scrolled to the selected sync point. */
  private List<String> table(List<WaitStatus> points, int height) {
    // On a short screen, a sync point is worth more than a header.
    boolean header = height > points.size() || height >= (size.rows() >= ROOMY ? 3 : 6);
    int room = height - (header ? 1 : 0);
    boolean scrolls = points.size() > room && room > 1;
    room -= scrolls ? 1 : 0;
    int position = selection(points);
    int top = Math.max(0, position - room + 1);
    List<WaitStatus> visible = window(points, top, room);
    WaitingFor waits = new WaitingFor(state.points(), state.causes());
    List<ListColumns.Row> rows = new ArrayList<>();
    List<String> margins = new ArrayList<>(List.of(" ".repeat(marginWidth())));
    for (WaitStatus point : visible) {
      boolean selected = top + rows.size() == position;
      Tone tone = selected || state.fresh(point) ? Tone.STRONG : Tone.PLAIN;
      rows.add(new ListColumns.Row(List.of(point), tone));
      margins.add(margin(selected, SyncPointMark.ofRow(point, waits, now)));
    }
    List<String> table =
        fitted(new ListColumns(points, waits, now, style, labels.scopes()).table(rows));
    List<String> lines = new ArrayList<>();
    for (int i = header ? 0 : 1; i < table.size(); i++) {
      lines.add(margins.get(i) + table.get(i));
    }
    if (scrolls) {
      lines.add(more(top, points.size() - top - room, "sync point"));
    }
    return lines;
  }

  /** Returns the visible part of a page. Its last line says if the page continues below. */
  private List<String> page(List<String> all, int top, int height) {
    List<String> lines = new ArrayList<>(window(all, top, height));
    int below = all.size() - top - height;
    if (below > 0 && height > 1) {
      lines.set(height - 1, more(0, below + 1, "line"));
    }
    return lines;
  }

  /** Returns the line that says how many items are off the screen. */
  private String more(int above, int below, String noun) {
    String what = narrow() ? "" : " " + noun + ((above > 0 ? above : below) == 1 ? "" : "s");
    String words =
        above == 0
            ? "%d more%s below".formatted(below, what)
            : "%d more%s above%s".formatted(above, what, below == 0 ? "" : ", " + below + " below");
    return new ScreenRow(size, style).gap(marginWidth()).put(Tone.MUTED, words).text();
  }

  /** Returns the lines of the table, none wider than the room beside the margin. */
  private List<String> fitted(Table table) {
    if (narrow()) {
      table.hide("STATE");
    }
    if (size.columns() < MIN_COLUMNS_FOR_WAITING) {
      table.hide("WAITING FOR");
    }
    int room = size.columns() - marginWidth();
    return table.lines(style.within(room), DISPENSABLE).stream()
        .map(line -> TextWrapper.of(line, room).get(0))
        .toList();
  }

  /** Returns the cursor, and on a narrow screen the symbol that stands in for the state. */
  private String margin(boolean selected, SyncPointMark mark) {
    String cursor = selected ? style.paint(Tone.STRONG, style.unicode() ? "▸" : ">") : " ";
    return cursor + (narrow() ? style.paint(mark.tone(), mark.symbol(style)) : "") + " ";
  }

  private int marginWidth() {
    return narrow() ? 3 : 2;
  }

  private boolean narrow() {
    return size.columns() < MIN_COLUMNS_FOR_STATE;
  }

  private String nothingMatches() {
    return new ScreenRow(size, style)
        .put(
            Tone.MUTED,
            controls.filter().isEmpty()
                ? "no stage is running"
                : "no sync point matches " + controls.filter())
        .text();
  }

  private List<String> details() {
    Optional<WaitDiagnosis> diagnosis = controls.selected().flatMap(state::diagnosisOf);
    if (diagnosis.isPresent()) {
      DiagnosisReport report =
          new DiagnosisReport(
              state.store(),
              now,
              WaitReport.of(diagnosis.get(), Optional.empty()),
              state.progress(),
              false,
              List.of());
      return DiagnosisText.lines(report, style.within(size.columns())).stream()
          .flatMap(line -> TextWrapper.of(line, size.columns()).stream())
          .toList();
    }
    String label = controls.selected().map(ScopedName::label).orElse("-");
    boolean known = controls.selected().filter(ids(state.points())::contains).isPresent();
    String words = label + (known ? ": reading..." : " no longer exists");
    return List.of(new ScreenRow(size, style).put(Tone.MUTED, words).text());
  }

  /** Returns the sync points that match the filter, in order. Sorts them once. */
  private List<WaitStatus> points() {
    List<WaitStatus> known = sorted;
    if (known == null) {
      known = sort();
      sorted = known;
    }
    return known;
  }

  private List<WaitStatus> sort() {
    List<WaitStatus> all = controls.order().sort(state.points(), state.causes(), now, true);
    if (controls.order() == SyncPointOrder.PROBLEMS) {
      all = TeamLines.inTeamOrder(new BusyStore(all).openFirst(all));
    }
    boolean hidesPast =
        controls.filter().isEmpty()
            && controls.order() == SyncPointOrder.PROBLEMS
            && all.stream().map(WaitStatus::scope).distinct().limit(2).count() > 1;
    return all.stream()
        .filter(point -> matches(point.name()) && !(hidesPast && isCompletedStage(point)))
        .toList();
  }

  private static boolean isCompletedStage(WaitStatus point) {
    return point.stage().isPresent() && point.countsAs(SyncState.COMPLETED) && !point.partial();
  }

  private List<StoreChange> log() {
    return state.log().stream()
        .filter(change -> change.id().filter(id -> !matches(id)).isEmpty())
        .toList();
  }

  private static List<ScopedName> ids(List<WaitStatus> points) {
    return points.stream().map(WaitStatus::name).toList();
  }

  private boolean matches(ScopedName id) {
    return id.label().toLowerCase(Locale.ROOT).contains(controls.filter().toLowerCase(Locale.ROOT));
  }

  private List<String> head() {
    return new HeaderView(state, labels, controls, points().size(), now, pace, size, style).lines();
  }

  private int bodyHeight() {
    // An empty line separates the keys, if there is room.
    int foot = size.rows() >= ROOMY ? 2 : 1;
    return Math.max(0, size.rows() - foot - head().size());
  }

  private static <T> List<T> window(List<T> lines, int top, int height) {
    int from = Math.max(0, Math.min(top, lines.size() - height));
    return lines.subList(from, Math.min(lines.size(), from + height));
  }

  private List<String> tooSmall() {
    List<String> lines = new ArrayList<>();
    String words = "needs %dx%d".formatted(ScreenSize.MIN_COLUMNS, ScreenSize.MIN_ROWS);
    lines.add(new ScreenRow(size, style).put(Tone.PLAIN, words).text());
    while (lines.size() < size.rows()) {
      lines.add("");
    }
    return lines;
  }
}
