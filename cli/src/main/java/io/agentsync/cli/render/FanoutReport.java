package io.agentsync.cli.render;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Pieces;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.RateLimits;
import io.agentsync.model.text.Secrets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The outcome of {@code fanout}: the outcome of its gather, in terms of the inputs.
 *
 * @param inputs in their order
 * @param atATime how many commands ran at the same time
 */
public record FanoutReport(GatherReport gather, List<Input> inputs, int atATime) {

  private static final int MOST_REASONS = 5;
  private static final int MOST_INPUTS = 5;
  private static final int LONGEST_INPUT = 200;

  /** An input as the user wrote it, and the name of its worker. */
  public record Input(String text, String worker) {

    /** Returns the line that {@code -o jsonl} prints for this input's success. */
    public JsonFields line(String id, Optional<?> result) {
      return GatherFields.line(id, worker, result).put("input", text);
    }

    private String shown() {
      return FreeText.truncate(Secrets.mask(text), LONGEST_INPUT);
    }
  }

  private String id() {
    return gather.outcome().syncId();
  }

  private Stream<Input> succeeded() {
    return inputs.stream().filter(it -> gather.status().succeeded().contains(it.worker()));
  }

  private Optional<WorkerFailure> failure(Input input) {
    return Optional.ofNullable(gather.status().failures().get(input.worker()));
  }

  /** Returns the results in the order of the inputs, each ending in a line break unless empty. */
  public Pieces results() {
    return out -> succeeded().forEach(it -> gather.textOf(it.worker()).terminated().writeTo(out));
  }

  /** Returns the formats for programs. The format for people is {@link #results}. */
  public Report forPrograms() {
    return new Report() {
      @Override
      public List<String> table(TextStyle style) {
        return gather.table(style);
      }

      @Override
      public List<String> plain() {
        return plainText().joined().lines().toList();
      }

      @Override
      public Pieces plainText() {
        return out ->
            inputs.forEach(
                it ->
                    gather
                        .plainLine(it.worker())
                        .then("\t" + PlainLine.of(it.text()) + "\n")
                        .writeTo(out));
      }

      @Override
      public JsonFields json() {
        return withInputs(gather.json());
      }

      @Override
      public List<JsonFields> jsonLines() {
        Map<String, Object> results = gather.outcome().payloads();
        return Stream.concat(
                succeeded().map(it -> it.line(id(), Optional.ofNullable(results.get(it.worker())))),
                Stream.of(outcomeLine()))
            .toList();
      }
    };
  }

  /** Returns the last line of {@code -o jsonl}. */
  public JsonFields outcomeLine() {
    return withInputs(gather.outcomeLine());
  }

  private JsonFields withInputs(JsonFields fields) {
    return fields.put(
        "inputs",
        inputs.stream()
            .map(it -> new JsonFields().put("input", it.text()).put("worker", it.worker()))
            .toList());
  }

  /** Returns which inputs have failed, why, and what to do. Returns no lines if all is well. */
  public List<String> trouble(TextStyle style) {
    List<Input> failed = inputs.stream().filter(it -> failure(it).isPresent()).toList();
    if (gather.outcome().canceled() || failed.isEmpty()) {
      return gather.trouble();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s%s has no result for %d of %s."
            .formatted(
                gather.success() ? "warning: " : "",
                id(),
                failed.size(),
                Phrases.count(inputs.size(), "input")));
    Map<String, List<Input>> byReason = new LinkedHashMap<>();
    failed.forEach(it -> byReason.computeIfAbsent(reason(it), any -> new ArrayList<>()).add(it));
    byReason.entrySet().stream()
        .limit(MOST_REASONS)
        .forEach(group -> lines.addAll(describe(group.getKey(), group.getValue(), style)));
    if (byReason.size() > MOST_REASONS) {
      lines.add(
          "There are %s. To see them all, add -o plain."
              .formatted(Phrases.count(byReason.size() - MOST_REASONS, "more reason")));
    }
    lines.add(advice(failed));
    return lines;
  }

  private String message(Input failed) {
    return BriefErrors.inOneLine(failure(failed).orElseThrow().message());
  }

  /** Many errors quote their input, and are the same error apart from that. */
  private String reason(Input failed) {
    String message = message(failed);
    int printed = message.indexOf(": ") + 1;
    Pattern input = Pattern.compile("(?<![\\w.])" + Pattern.quote(failed.shown()) + "(?!\\w)");
    return printed == 0
        ? message
        : message.substring(0, printed)
            + input.matcher(message.substring(printed)).replaceAll("{}");
  }

  private List<String> describe(String reason, List<Input> group, TextStyle style) {
    boolean identical = group.stream().map(this::message).distinct().count() == 1;
    List<String> lines = new ArrayList<>();
    lines.add(group.size() + style.times() + (identical ? message(group.get(0)) : reason));
    group.stream().limit(MOST_INPUTS).forEach(it -> lines.add("  " + it.shown()));
    if (group.size() > MOST_INPUTS) {
      lines.add("  and %d more".formatted(group.size() - MOST_INPUTS));
    }
    return lines;
  }

  private String advice(List<Input> failed) {
    if (Outcomes.endedOnPurpose(gather.status())) {
      return "An operator has ended it. To continue, run `%s`, and then the same command again."
          .formatted(JobAdvice.reopen(gather.outcome().scope().id(), id()));
    }
    String again = howToRetry(failed);
    int stored = inputs.size() - failed.size();
    return stored == 0
        ? again
        : "%s It reuses %s.".formatted(again, Phrases.count(stored, "stored result"));
  }

  private String howToRetry(List<Input> failed) {
    if (failed.stream()
        .flatMap(it -> failure(it).flatMap(WorkerFailure::exitCode).stream())
        .anyMatch(ExitCodes::isFailureToStart)) {
      return "Check that the program is spelled correctly, is executable and is on the PATH. Then run the batch again.";
    }
    long limited = failed.stream().map(this::message).filter(RateLimits::isReportedIn).count();
    return limited > 1 && atATime > 1
        ? "The service is limiting requests. Run the same command again with fewer at a time, such as -P %d."
            .formatted(atATime / 2)
        : "To retry, run the same command again.";
  }
}
