package io.agentsync.cli.render.agent;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ErrorDetails;
import io.agentsync.cli.render.GatherFields;
import io.agentsync.cli.render.GatherPhrases;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.Pieces;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.ResultText;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Outcomes;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The outcome of a gather: the results, and why the other workers have none.
 *
 * @param outcome the part that a gather has in common with a sync point; its payloads are the
 *     results
 * @param explained the parts of its sentences, if people are to read them
 * @param order the workers, in the order of the inputs for a fan-out
 * @param success false too if the gather has succeeded, but too many stored results are lost
 */
public record GatherReport(
    SyncReport outcome,
    GatherStatus status,
    List<String> warnings,
    Instant now,
    Map<String, ErrorDetail> details,
    ResultView view,
    ShownNames names,
    Optional<WaitDiagnosis> explained,
    List<String> order,
    boolean success)
    implements Report {

  // These keep the table readable with hundreds of workers. The other formats are complete.
  private static final int MOST_NAMES = 10;
  private static final int MOST_REASONS = 10;
  private static final int LONGEST_REASON = 1_000;

  /** Returns the same report with another view of the results. */
  public GatherReport showing(ResultView other) {
    return new GatherReport(
        outcome, status, warnings, now, details, other, names, explained, order, success);
  }

  /** Returns the same report with the names that people know the workers by. */
  public GatherReport naming(ShownNames other, Optional<WaitDiagnosis> parts) {
    return new GatherReport(
        outcome, status, warnings, now, details, view, other, parts, order, success);
  }

  /** Reports the outcome that a lead has received or, without one, that a user waited for. */
  public static GatherReport of(
      String store, Scope scope, Optional<String> lead, Gathered<?> gathered, Instant now) {
    return new GatherReport(
        SyncReport.of(store, scope, lead, gathered.result(), Optional.empty()),
        withLostResults(gathered),
        gathered.warnings(),
        now,
        gathered.errorDetails(),
        new ResultView.Whole(),
        ShownNames.STORED,
        Optional.empty(),
        gathered.workers(),
        gathered.success());
  }

  /** Returns the status, with the workers whose stored results are lost among the failures. */
  private static GatherStatus withLostResults(Gathered<?> gathered) {
    GatherStatus stored = gathered.status();
    Set<String> succeeded = new HashSet<>(stored.succeeded());
    Map<String, WorkerFailure> failures = new TreeMap<>(stored.failures());
    gathered
        .failures()
        .forEach((worker, failure) -> {
          if (isLost(failure) && succeeded.remove(worker)) {
            failures.put(worker, failure);
          }
        });
    return new GatherStatus(
        stored.point(),
        stored.expected(),
        stored.atLeast(),
        stored.leads(),
        succeeded,
        failures,
        stored.unexpected(),
        stored.late(),
        stored.collected(),
        stored.changedAt());
  }

  /** The tool converts no result to a type, so it can read every result that is intact. */
  private static boolean isLost(WorkerFailure failure) {
    return failure.kind() == WorkerFailure.Kind.UNREADABLE;
  }

  @Override
  public List<String> table(TextStyle style) {
    return tableText(style).joined().lines().toList();
  }

  @Override
  public Pieces tableText(TextStyle ofTerminal) {
    TextStyle style = ofTerminal.naming(names);
    List<String> lines = new ArrayList<>();
    lines.add(
        style.paint(Tone.STRONG, outcome.syncId())
            + style.plain(outcome.place())
            + (outcome.generation() > 1 ? "  attempt " + outcome.generation() : "")
            + "  "
            + mark(style)
            + (outcome.late() || (outcome.agent().isEmpty() && !outcome.open())
                ? status
                    .point()
                    .endedAt()
                    .map(end -> "  ended " + TimeText.ago(end, now))
                    .orElse("")
                : "  after waiting " + TimeText.length(outcome.waited())));
    if (!refused()) {
      addWorkers(lines, style);
    }
    List<String> page = new ArrayList<>(List.of(style.plain("Store: " + outcome.store())));
    lines.forEach(line -> page.addAll(style.wrap(line, 2)));
    return Pieces.ofLines(page).then(view.lines(outcome.payloads(), this::worker, style));
  }

  private String mark(TextStyle style) {
    if (outcome.success() && !success) {
      return style.paint(Tone.BAD, outcome.outcome().orElseThrow() + ", but results are lost");
    }
    return success && Outcomes.isPartial(status)
        ? SyncPointMark.PARTIAL.painted(status.point(), style)
        : outcome.outcome(style);
  }

  /** Returns whether the caller asked for other workers, so that the state is not about its own. */
  public boolean refused() {
    return outcome.outcome().equals(Optional.of(SyncOutcome.MISMATCH));
  }

  private void addWorkers(List<String> lines, TextStyle style) {
    String of = status.expected().map(count -> " of " + count).orElse("");
    lines.add(
        style.plain(
            Text.format(
                "Succeeded (%d%s): %s", status.succeeded().size(), of, names(succeeded()))));
    if (outcome.canceled()) {
      addNames(lines, style, "No result", status.failures().keySet());
      return;
    }
    failureLines().forEach(line -> lines.add(style.plain(line)));
    if (outcome.open()) {
      addNames(lines, style, "Waiting for", status.point().missing());
    } else if (status.unnamed() > 0) {
      lines.add(
          "Missing: %s that never reported".formatted(Phrases.count(status.unnamed(), "worker")));
    }
    addNames(lines, style, "Not asked for", status.unexpected());
    addNames(lines, style, "Too late", status.late());
    if (outcome.success() && outcome.actor().isPresent()) {
      lines.add(style.plain(Text.of("By: ", worker(outcome.actor().get()))));
      outcome.reason().ifPresent(text -> lines.add(style.plain(Text.of("Reason: ", reason(text)))));
    }
  }

  private void addNames(List<String> lines, TextStyle style, String label, Set<String> names) {
    if (!names.isEmpty()) {
      lines.add(style.plain(Text.of(label, ": ", names(names))));
    }
  }

  /** Returns one line for each distinct reason, with the workers that share it. */
  private List<Text> failureLines() {
    Map<WorkerFailure, List<String>> byReason = new LinkedHashMap<>();
    GatherPhrases.worstFirst(status)
        .forEach((worker, failure) ->
            byReason
                .computeIfAbsent(
                    // The evidence in a cause is about one worker.
                    failure.cause().isPresent()
                        ? failure
                        : WorkerFailure.of(failure.kind(), failure.message()),
                    any -> new ArrayList<>())
                .add(worker));
    List<Text> lines = new ArrayList<>();
    List<String> others = new ArrayList<>();
    byReason.forEach((failure, workers) -> {
      if (lines.size() < MOST_REASONS) {
        lines.add(
            Text.format(
                "%s %s: %s",
                failure.kind(),
                names(workers),
                message(workers.get(0), failure)
                    .shortened(it -> FreeText.truncate(it, LONGEST_REASON))));
      } else {
        others.addAll(workers);
      }
    });
    if (!others.isEmpty()) {
      lines.add(
          Text.format("Also without a result: %s (for the reasons, use -o plain)", names(others)));
    }
    return lines;
  }

  /** Sorts names, and then arranges the workers among them in their {@link #order}. */
  public List<String> inOrder(Set<String> agents) {
    Set<String> workers = new HashSet<>(order);
    Iterator<String> next = order.stream().filter(agents::contains).iterator();
    List<String> arranged = new ArrayList<>(new TreeSet<>(agents));
    arranged.replaceAll(it -> workers.contains(it) ? next.next() : it);
    return arranged;
  }

  /** The workers of a fan-out keep the order of their inputs, even if that is alphabetical. */
  private List<String> succeeded() {
    List<String> all = inOrder(status.succeeded());
    return all.stream().anyMatch(it -> names.isWorker(outcome.scope(), it))
        ? all
        : NameOrder.ifAlphabetical(all, it -> it);
  }

  private Text reason(String stored) {
    return explained.map(it -> it.point().reason(stored)).orElse(Text.quote(stored));
  }

  private Text message(String worker, WorkerFailure failure) {
    return explained
        .map(it -> it.point().failure(worker, failure))
        .orElse(Text.quoteLine(failure.message()));
  }

  private Text worker(String name) {
    return Text.agent(name).in(outcome.scope());
  }

  private Text names(Collection<String> workers) {
    return workers.isEmpty()
        ? Text.of("none")
        : Text.firstAgents(workers, MOST_NAMES).in(outcome.scope());
  }

  /** Returns a line for each worker: the ID, the name, its state, exit code, result and reason. */
  @Override
  public List<String> plain() {
    return plainText().joined().lines().toList();
  }

  @Override
  public Pieces plainText() {
    if (refused()) {
      return Pieces.of("");
    }
    Map<String, Pieces> lines = new TreeMap<>();
    Optional<WorkerFailure> none = Optional.empty();
    status.late().forEach(worker -> lines.put(worker, line(worker, "LATE", none)));
    status.unexpected().forEach(worker -> lines.put(worker, line(worker, "UNEXPECTED", none)));
    status.point().missing().forEach(worker -> lines.put(worker, line(worker, "AWAITED", none)));
    status.succeeded().forEach(worker -> lines.put(worker, line(worker, "SUCCEEDED", none)));
    status
        .failures()
        .forEach(
            (worker, why) -> lines.put(worker, line(worker, why.kind().name(), Optional.of(why))));
    return out ->
        inOrder(lines.keySet()).stream()
            .map(lines::get)
            .forEach(line -> line.then("\n").writeTo(out));
  }

  /** Returns the line of {@link #plain} for a worker of an ended gather. */
  Pieces plainLine(String worker) {
    Optional<WorkerFailure> failure = Optional.ofNullable(status.failures().get(worker));
    return line(worker, failure.map(it -> it.kind().name()).orElse("SUCCEEDED"), failure);
  }

  /**
   * Returns what a worker has printed. A command that calls deliver itself may hand in any JSON.
   */
  public Pieces textOf(String worker) {
    return ResultText.of(outcome.payloads().getOrDefault(worker, ""));
  }

  private Pieces line(String worker, String state, Optional<WorkerFailure> failure) {
    Object result = outcome.payloads().get(worker);
    return Pieces.of(PlainLine.of(outcome.syncId(), worker, state) + "\t")
        .then(result == null ? Pieces.of(PlainLine.of("")) : ResultText.json(result))
        .then(
            "\t"
                + PlainLine.of(
                    failure.flatMap(WorkerFailure::exitCode), failure.map(WorkerFailure::message)));
  }

  @Override
  public JsonFields json() {
    return outcome
        .outcomeFields(success, outcome.lastEnded())
        .all(GatherFields.outcome(outcome.payloads(), status.failures(), status))
        .all(ErrorDetails.json(details))
        .put("warnings", warnings)
        .all(jobFields())
        .all(inputFields());
  }

  private JsonFields inputFields() {
    Set<String> workers = new HashSet<>(status.succeeded());
    workers.addAll(status.failures().keySet());
    workers.addAll(status.point().missing());
    List<JsonFields> inputs = new ArrayList<>();
    for (String worker : inOrder(workers)) {
      names
          .input(outcome.scope(), worker)
          .ifPresent(it -> inputs.add(new JsonFields().put("input", it).put("worker", worker)));
    }
    return inputs.isEmpty() ? new JsonFields() : new JsonFields().put("inputs", inputs);
  }

  @Override
  public List<JsonFields> jsonLines() {
    List<JsonFields> lines = new ArrayList<>();
    for (String worker : refused() ? List.<String>of() : inOrder(status.succeeded())) {
      lines.add(
          GatherFields.line(
              outcome.syncId(), worker, Optional.ofNullable(outcome.payloads().get(worker))));
    }
    lines.add(outcomeLine());
    return lines;
  }

  /** Returns the last of the {@link #jsonLines}, which does not repeat the results. */
  public JsonFields outcomeLine() {
    return JsonFields.ofLine("outcome")
        .put("syncId", outcome.syncId())
        .put("success", success)
        .put("outcome", outcome.outcome().map(Enum::name))
        .put("reason", outcome.reason())
        .put("cause", outcome.cause().map(CauseLines::json))
        .all(GatherFields.workers(status.failures(), status))
        .all(ErrorDetails.json(details))
        .put("warnings", warnings)
        .all(jobFields());
  }

  private JsonFields jobFields() {
    JsonFields fields = outcome.jobFields();
    return outcome.scope().isJob() ? fields.put("attempt", outcome.generation()) : fields;
  }

  /** Returns what has gone wrong, why, and what to do. Returns no lines if all is well. */
  public List<Text> trouble() {
    if (outcome.canceled()) {
      return outcome.trouble();
    }
    // The warnings cover a replay.
    List<Text> why =
        outcome
            .cause()
            .filter(it -> it.urgent() && it.kind() != CauseKind.RUN_USED_AGAIN)
            .map(this::summary)
            .orElse(List.of());
    List<Text> lines = new ArrayList<>();
    if (!outcome.success()) {
      lines.add(failure());
      lines.addAll(why);
    } else if (!why.isEmpty()) {
      lines.addAll(List.of(Text.of("warning: ", why.get(0)), why.get(1)));
    }
    lostResults().forEach(it -> lines.add(Text.of(it)));
    // If every worker has succeeded, another delivery is no sign of a typo.
    if (!status.unexpected().isEmpty() && !status.failures().isEmpty()) {
      lines.add(
          Text.format(
              "%s%s delivered, but the lead did not ask for that. Check the names for a typo.",
              lines.isEmpty() ? "warning: " : "", names(status.unexpected())));
    }
    return lines.stream().map(names::show).toList();
  }

  private List<Text> summary(Cause cause) {
    return explained
        .flatMap(found ->
            found.explanations().stream()
                .filter(it -> it.message().toString().equals(cause.message()))
                .findFirst())
        .orElseGet(() -> Explanation.of(cause, outcome.scope()))
        .summary();
  }

  private List<String> lostResults() {
    List<String> lines = new ArrayList<>();
    status.failures().values().stream()
        .filter(GatherReport::isLost)
        .limit(MOST_REASONS)
        .forEach(it -> lines.add((success ? "warning: " : "") + it.message()));
    // A lead has this advice among its warnings.
    if (!lines.isEmpty() && outcome.agent().isEmpty()) {
      lines.add(
          "To repeat only the workers whose stored results are lost, resume the job, and run it again.");
    }
    return lines;
  }

  private Text failure() {
    String id = outcome.syncId();
    SyncOutcome end = outcome.outcome().orElse(null);
    if (end == null) {
      return Text.of(
          "%s is still open after %s%s"
              .formatted(
                  id,
                  TimeText.length(outcome.waited()),
                  status.expected().isEmpty() ? ", because no lead has started `gather` yet" : ""));
    }
    return Text.format(
        end == SyncOutcome.MISMATCH
            ? "the gather at %s was refused with %s%s%s"
            : "%s ended with %s%s%s",
        id,
        end,
        outcome
            .actor()
            .filter(any -> end != SyncOutcome.MISMATCH)
            .map(name -> Text.of(" by ", worker(name)))
            .orElse(Text.EMPTY),
        outcome.reason().map(text -> Text.of(": ", reason(text))).orElse(Text.EMPTY));
  }
}
