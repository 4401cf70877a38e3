package io.agentsync.cli.render;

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
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The history of a sync point, one line per record.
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
        new Table("GEN", narrow ? "TIME (UTC)" : "TIME", "OFFSET", "EVENT", "BY", "MEANING");
    for (Story.Line each : history.lines()) {
      StoryLine line = each.line();
      table.row(
          Table.cell(line.generation() == 0 ? "-" : Long.toString(line.generation())),
          Table.cell(line.at().map(narrow ? TimeText::date : JsonFields::iso).orElse("-")),
          Table.cell(line.offset().map(StoryReport::offset).orElse("-")),
          Table.cell(tone(line), line.what()),
          Table.cell(Tone.STRONG, Text.agent(line.who().orElse("-")).in(scope)),
          Table.cell(line.counts() ? Tone.PLAIN : Tone.MUTED, meaning(each).in(scope)));
    }
    lines.addAll(table.wrapped(style));
    lines.add("");
    for (WaitHistory.Failed failure : history.failures()) {
      List<Text> summary = failure.explanation().summary();
      String name =
          style.paint(
              Tone.BAD, story().syncId() + "#" + failure.generation().number() + " failed: ");
      lines.addAll(style.wrap(name + style.plain(summary.get(0))));
      lines.addAll(AdviceLines.of("  ", summary.get(1), style));
      lines.add("");
    }
    lines.addAll(style.wrap(style.plain(sentence().in(scope))));
    return lines;
  }

  /** Keeps the milliseconds within the first minute, where they show the order of arrivals. */
  private static String offset(Duration offset) {
    return "+"
        + (offset.toMinutes() > 0 ? TimeText.length(offset) : JsonFields.decimal(offset) + "s");
  }

  @Override
  public List<String> plain() {
    return story().lines().stream()
        .map(
            line ->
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
        .put("failures", story().failures().stream().map(StoryReport::fields).toList());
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
        "%s: the %s %s%s%s%s",
        story().syncId(),
        gather
            .map(it -> it.point().generation() > 1 ? "latest attempt" : "gather")
            .orElse("latest generation"),
        history.standing().calledOff()
            ? "was " + history.standing().name().toLowerCase(Locale.ROOT)
            : story()
                .outcome()
                .map(
                    outcome ->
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
                .filter(
                    it ->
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

  private static JsonFields fields(JsonFields fields, StoryLine line) {
    return fields
        .put("generation", line.generation())
        .time("at", line.at())
        .seconds("offsetSeconds", line.offset())
        .put("what", line.what())
        .put("who", line.who())
        .put("counts", line.counts())
        .put("meaning", line.meaning());
  }

  private static JsonFields fields(FailedGeneration failure) {
    return new JsonFields()
        .put("generation", failure.number())
        .seconds("costSeconds", failure.cost())
        .put("cause", CauseLines.json(failure.cause()));
  }
}
