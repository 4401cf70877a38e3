package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.GatherPhrases;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.FailedGeneration;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Problem;
import io.agentsync.model.StoryLine;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStory;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Story.Fold;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The history of a sync point, one line per record. The table has one line for each {@link Fold}.
 *
 * @param gather present if the sync point is a gather
 * @param stage present if it is a step or a fan-out
 */
public record StoryReport(
    String store,
    Scope scope,
    Story history,
    Optional<GatherStatus> gather,
    Optional<FanOutStage> stage)
    implements Report {

  /** On a narrower terminal, full timestamps would leave too little room for MEANING. */
  private static final int WIDE = 120;

  private SyncStory story() {
    return history.story();
  }

  @Override
  public List<String> table(TextStyle ofTerminal) {
    TextStyle style = ofTerminal.naming(ShownNames.of(scope, stage));
    List<String> lines = style.pageOf(store);
    boolean narrow = style.width().orElse(WIDE) < WIDE;
    Table table =
        new Table(
            "ROUND", "GEN", narrow ? "TIME (UTC)" : "TIME", "OFFSET", "EVENT", "BY", "MEANING");
    List<Story.Line> shown = shownLines();
    for (Story.Line each : shown) {
      StoryLine line = each.line();
      table.row(
          Table.cell(history.roundOf(line.generation()).map(String::valueOf).orElse("-")),
          Table.cell(line.generation() == 0 ? "-" : Long.toString(line.generation())),
          Table.cell(line.at().map(narrow ? TimeText::date : JsonFields::iso).orElse("-")),
          Table.cell(line.offset().map(StoryReport::offset).orElse("-")),
          Table.cell(tone(line), line.what()),
          Table.cell(Tone.STRONG, Text.agent(line.who().orElse("-")).in(scope)),
          Table.cell(line.counts() ? Tone.PLAIN : Tone.MUTED, meaning(each).in(scope)));
    }
    if (history.rounds().isEmpty()) {
      table.hide("ROUND");
    } else if (narrow) {
      // The generation stays, because ID#N needs it.
      table.hide("OFFSET");
    }
    lines.addAll(withFolds(table.wrappedRows(style), shown, style));
    lines.add("");
    lines.addAll(failures(shown, style));
    lines.addAll(style.wrap(style.plain(sentence().in(scope))));
    return lines;
  }

  /** Returns the lines outside the folds. The start of a journal is folded with the line before. */
  private List<Story.Line> shownLines() {
    List<Story.Line> shown = new ArrayList<>();
    boolean folded = false;
    for (Story.Line each : history.lines()) {
      if (!each.line().what().equals("journal")) {
        folded = history.isFolded(each.line().generation());
      }
      if (!folded) {
        shown.add(each);
      }
    }
    return shown;
  }

  /** Puts each fold before the first row that has had an effect on a later generation. */
  private List<String> withFolds(List<List<String>> rows, List<Story.Line> shown, TextStyle style) {
    List<String> lines = new ArrayList<>(rows.get(0));
    Deque<Fold> folds = new ArrayDeque<>(history.folds());
    for (int i = 0; i < shown.size(); i++) {
      StoryLine next = shown.get(i).line();
      while (!folds.isEmpty() && next.counts() && folds.element().last() < next.generation()) {
        lines.addAll(style.wrap(line(folds.remove(), style)));
      }
      lines.addAll(rows.get(i + 1));
    }
    return lines;
  }

  private String line(Fold fold, TextStyle style) {
    String failed =
        history.roundOf(fold.last()).isEmpty()
            ? fold.failed() + " failed"
            : Phrases.count(fold.failed(), "failed attempt");
    return style.paint(Tone.MUTED, "... generations " + fold.first() + " to " + fold.last())
        + (fold.failed() == 0 ? "" : style.paint(Tone.BAD, " (" + failed + ")"))
        + style.paint(Tone.MUTED, "; add -v to see them");
  }

  /**
   * Explains each failed generation that is shown. At a phase, the last failed attempt stands for
   * its round.
   */
  private List<String> failures(List<Story.Line> shown, TextStyle style) {
    Map<String, List<WaitHistory.Failed>> byName = new LinkedHashMap<>();
    history
        .failures()
        .forEach(it ->
            byName
                .computeIfAbsent(name(it.generation().number()), any -> new ArrayList<>())
                .add(it));
    byName
        .keySet()
        .retainAll(
            shown.stream().map(it -> name(it.line().generation())).collect(Collectors.toSet()));
    Set<String> completed =
        history.succeeded().stream().map(this::name).collect(Collectors.toSet());
    List<String> lines = new ArrayList<>();
    byName.forEach((name, failures) -> {
      WaitHistory.Failed last = failures.getLast();
      List<Text> summary = last.explanation().summary();
      String what =
          history.roundOf(last.generation().number()).isEmpty()
              ? " failed"
              : " had " + Phrases.count(failures.size(), "failed attempt");
      lines.addAll(
          style.wrap(style.paint(Tone.BAD, name + what + ": ") + style.plain(summary.get(0))));
      if (!completed.contains(name)) {
        lines.addAll(AdviceLines.of("  ", summary.get(1), style));
      }
      lines.add("");
    });
    return lines;
  }

  private String name(long generation) {
    return story().syncId()
        + history.roundOf(generation).map(it -> " in round " + it).orElse("#" + generation);
  }

  /** Names the round that the table shows, unless that is the newest. */
  private String earlierRound() {
    long shown =
        story().lines().stream()
            .filter(StoryLine::counts)
            .mapToLong(StoryLine::generation)
            .max()
            .orElse(0);
    String ending = history.succeeded().contains(shown) ? "has completed" : "had a failed attempt";
    return history
        .roundOf(shown)
        .filter(round -> round < history.rounds().getOrDefault(history.newest(), Long.MAX_VALUE))
        .map(round -> "round %d %s; ".formatted(round, ending))
        .orElse("");
  }

  /** Names the newest generation, whether or not it is shown. */
  private String latest() {
    if (gather.isPresent()) {
      return gather.get().point().generation() > 1 ? "the latest attempt" : "the gather";
    }
    Long round = history.rounds().get(history.newest());
    if (round == null) {
      return "the latest generation";
    }
    return (story().outcome().map(SyncOutcome::success).orElse(true)
            ? "round "
            : "an attempt at round ")
        + round;
  }

  private JsonFields round(long generation) {
    JsonFields fields = new JsonFields();
    history.roundOf(generation).ifPresent(it -> fields.put("round", it));
    return fields;
  }

  /** Keeps the milliseconds within the first minute, where they show the order of arrivals. */
  private static String offset(Duration offset) {
    return "+"
        + (offset.toMinutes() > 0 ? TimeText.length(offset) : JsonFields.decimal(offset) + "s");
  }

  @Override
  public List<String> plain() {
    return story().lines().stream()
        .map(line ->
            PlainLine.of(
                story().syncId(),
                line.generation(),
                line.at().map(JsonFields::iso),
                line.offset().map(JsonFields::decimal),
                line.what(),
                line.who(),
                line.counts(),
                line.meaning()))
        .toList();
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("syncId", story().syncId())
        .put("outcome", story().outcome().map(Enum::name))
        .put("story", story().lines().stream().map(line -> fields(new JsonFields(), line)).toList())
        .put("problems", ModelFields.json(problems()))
        .put("run", scope.run())
        .all(
            scope.isJob()
                ? ModelFields.job(scope).put("canceled", history.standing() == Standing.CANCELED)
                : new JsonFields())
        .put("failures", story().failures().stream().map(this::fields).toList());
  }

  @Override
  public List<JsonFields> jsonLines() {
    return story().lines().stream()
        .map(line -> fields(JsonFields.ofLine("event").put("syncId", story().syncId()), line))
        .toList();
  }

  /** Returns what could not be read. */
  public List<Problem> problems() {
    List<Problem> problems = new ArrayList<>(story().damaged());
    problems.addAll(story().unreadable());
    return problems;
  }

  /** Returns whether all journals are readable, and have more than damaged records. */
  public boolean readable() {
    return story().unreadable().isEmpty()
        && story().lines().stream().anyMatch(line -> !line.what().equals("damaged"));
  }

  /** Returns whether the newest generation has not failed, and no record is damaged. */
  public boolean good() {
    return story().damaged().isEmpty()
        && (history.standing().calledOff()
            || story().outcome().map(SyncOutcome::success).orElse(true));
  }

  private Text sentence() {
    long ignored =
        story().lines().stream().filter(line -> !line.counts() && line.at().isPresent()).count();
    return Text.format(
        "%s: %s%s %s%s%s%s",
        story().syncId(),
        earlierRound(),
        latest(),
        history.standing().calledOff()
            ? "was " + history.standing().name().toLowerCase(Locale.ROOT)
            : story()
                .outcome()
                .map(outcome ->
                    "ended with "
                        + gather.map(it -> Outcomes.word(outcome, it)).orElse(outcome.name()))
                .orElse("is still open"),
        gather.map(it -> Text.of("; ", new GatherPhrases(it).summary(stage))).orElse(Text.EMPTY),
        ignored == 0 ? "" : "; %s ignored".formatted(Phrases.count(ignored, "record")),
        story().damaged().isEmpty()
            ? ""
            : "; %s damaged".formatted(Phrases.count(story().damaged().size(), "record")));
  }

  /** The line of an outcome begins with the name that programs get. */
  private Text meaning(Story.Line each) {
    StoryLine line = each.line();
    boolean partial =
        line.what().equals("outcome")
            && gather
                .filter(it ->
                    it.point().generation() == line.generation()
                        ? Outcomes.isPartial(it)
                        : line.who().isEmpty())
                .isPresent();
    return partial ? each.meaning().map(StoryReport::asPartial) : each.meaning();
  }

  private static Text.Part asPartial(Text.Part part) {
    return part instanceof Text.Words it
        ? new Text.Words(it.text().replaceFirst("^" + SyncOutcome.FORCED, Outcomes.PARTIAL))
        : part;
  }

  private Tone tone(StoryLine line) {
    return switch (line.what()) {
      case "damaged", "unreadable" -> Tone.BAD;
      case "outcome" ->
          history.succeeded().contains(line.generation())
              ? Tone.GOOD
              : history.standing().calledOff() ? Tone.MUTED : Tone.BAD;
      case "open" -> Tone.WAITING;
      default -> line.counts() ? Tone.PLAIN : Tone.MUTED;
    };
  }

  private JsonFields fields(JsonFields fields, StoryLine line) {
    return fields
        .put("generation", line.generation())
        .time("at", line.at())
        .seconds("offsetSeconds", line.offset())
        .put("what", line.what())
        .put("who", line.who())
        .put("counts", line.counts())
        .put("meaning", line.meaning())
        .all(round(line.generation()));
  }

  private JsonFields fields(FailedGeneration failure) {
    return new JsonFields()
        .put("generation", failure.number())
        .seconds("costSeconds", failure.cost())
        .put("cause", CauseLines.json(failure.cause()))
        .all(round(failure.number()));
  }
}
