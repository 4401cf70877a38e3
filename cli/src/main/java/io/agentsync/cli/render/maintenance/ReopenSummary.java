package io.agentsync.cli.render.maintenance;

import io.agentsync.cli.render.JobAdvice;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.AdviceLines;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What {@code reopen} or {@code resume} did, or would do.
 *
 * @param commands adds the store to the commands in a text
 */
public record ReopenSummary(String store, ReopenReport report, UnaryOperator<Text> commands)
    implements Report {

  private static final int MOST_NAMES = 10;

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = new ArrayList<>(List.of(style.plain("Store: " + store)));
    for (ReopenReport.Item gather : report.gathers()) {
      lines.addAll(AdviceLines.of("", sentence(gather), style));
      gather.outdated().ifPresent(it -> lines.addAll(AdviceLines.of("", it, style)));
      gather.toStop().ifPresent(it -> lines.addAll(AdviceLines.of("", it, style)));
    }
    if (report.reopened().isEmpty()) {
      lines.addAll(
          AdviceLines.of(
              "",
              "Nothing was reopened in job %s%s."
                  .formatted(
                      report.job(),
                      report.gathers().isEmpty() ? ", because it has no gathers" : ""),
              style));
    } else if (!report.dryRun()) {
      lines.addAll(
          AdviceLines.of(
              "",
              "Run job %s again. Workers that have a result are skipped.".formatted(report.job()),
              style));
    }
    return lines;
  }

  /** Returns what needs the user and, unless {@code quiet}, what has changed. */
  public List<Text> news(boolean quiet) {
    List<Text> lines = new ArrayList<>();
    for (ReopenReport.Item gather : report.gathers()) {
      boolean isNews =
          switch (gather.effect()) {
            case REOPENED, EXTENDED -> !quiet;
            case ABORTED -> true;
            case ALREADY_OPEN, PARTIAL, COMPLETE -> false;
          };
      if (isNews) {
        lines.add(Text.of(sentence(gather)));
      }
      gather.toStop().map(Text::of).ifPresent(lines::add);
    }
    return lines;
  }

  /** Says which results a run can reuse, if there are any. */
  public Optional<String> stored() {
    List<ReopenReport.Item> stages = report.gathers().stream().filter(it -> it.kept() > 0).toList();
    if (stages.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "resuming job %s with %s of %s"
            .formatted(
                report.job(),
                Phrases.count(
                    stages.stream().mapToInt(ReopenReport.Item::kept).sum(), "stored result"),
                Phrases.some(stages.stream().map(ReopenReport.Item::id).toList())));
  }

  private CharSequence sentence(ReopenReport.Item gather) {
    String results = Phrases.count(gather.kept(), "result");
    List<String> without =
        gather.remaining().stream().filter(it -> !gather.held().contains(it)).toList();
    String remaining =
        without.isEmpty()
            ? ""
            : " No result from %s.".formatted(Phrases.first(without, MOST_NAMES));
    return switch (gather.effect()) {
      case REOPENED ->
          "%s %s as attempt %d, keeping %s.%s%s"
              .formatted(
                  report.dryRun() ? "Would reopen" : "Reopened",
                  gather.id(),
                  gather.attempt(),
                  results,
                  remaining,
                  gather
                      .reachedQuorum()
                      .map(
                          " With the same quorum of %d, it will complete immediately. To get more results, raise or omit the quorum."
                              ::formatted)
                      .orElse(""));
      case ALREADY_OPEN ->
          "Attempt %d of %s is already open, with %s."
              .formatted(gather.attempt(), gather.id(), results);
      case PARTIAL ->
          commands.apply(
              Text.format(
                  "%s succeeded with %s.%s To reopen it anyway, run: %s",
                  gather.id(), results, remaining, JobAdvice.reopen(report.job(), gather.id())));
      case EXTENDED ->
          "%s is still open with %s, and has a whole timeout again."
              .formatted(gather.id(), results);
      case ABORTED ->
          commands.apply(
              Text.format(
                  "An operator has ended %s as a failure. To reopen it anyway, run: %s",
                  gather.id(), JobAdvice.reopen(report.job(), gather.id())));
      case COMPLETE ->
          "%1$s has all of its results. To replace them, use `redo %1$s`.".formatted(gather.id());
    };
  }

  @Override
  public List<String> plain() {
    return report.gathers().stream()
        .map(it ->
            PlainLine.of(
                it.id(),
                it.effect(),
                it.attempt(),
                it.succeeded(),
                it.remaining(),
                report.job(),
                report.dryRun()))
        .toList();
  }

  @Override
  public JsonFields json() {
    return JsonFields.ofStore(store)
        .put("job", report.job())
        .put("dryRun", report.dryRun())
        .put("gathers", report.gathers().stream().map(ReopenSummary::json).toList());
  }

  private static JsonFields json(ReopenReport.Item gather) {
    return new JsonFields()
        .put("syncId", gather.id())
        .put("effect", gather.effect().name())
        .put("attempt", gather.attempt())
        .names("succeeded", gather.succeeded())
        .names("remaining", gather.remaining())
        .put(
            "running",
            gather.running().entrySet().stream()
                .map(it -> new JsonFields().put("agent", it.getKey()).put("process", it.getValue()))
                .toList());
  }
}
