package io.agentsync.cli.render.agent;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.Report;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.JsonText;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The outcome of a sync point, with the fields of its JSON schema.
 *
 * @param agent the participating agent; empty if the user only waited for the outcome
 * @param outcome empty if the sync point has not ended
 * @param late whether the sync point had ended before the agent arrived
 * @param payloads the payload of each agent
 * @param deadline when it times out; empty if it has ended
 * @param waited how long this call took
 * @param cause why it has failed or is still open, or a warning about its outcome
 * @param canceled whether the wait ended because its job was canceled
 * @param round present at a phase of a team
 * @param givenUp present if the agent has given up after arriving
 */
public record SyncReport(
    String store,
    String syncId,
    Scope scope,
    Optional<String> agent,
    Optional<SyncOutcome> outcome,
    long generation,
    boolean late,
    Set<String> arrived,
    Set<String> missing,
    Set<String> excused,
    Map<String, Object> payloads,
    Optional<String> reason,
    Optional<String> actor,
    Optional<Instant> deadline,
    Duration waited,
    Optional<Cause> cause,
    boolean canceled,
    Optional<Long> round,
    Optional<Desertion> givenUp)
    implements Report {
  public SyncReport inRound(Optional<Long> number) {
    return new SyncReport(
        store,
        syncId,
        scope,
        agent,
        outcome,
        generation,
        late,
        arrived,
        missing,
        excused,
        payloads,
        reason,
        actor,
        deadline,
        waited,
        cause,
        canceled,
        number,
        givenUp);
  }

  /** Reports the result of an agent or, without one, the outcome that a user waited for. */
  public static SyncReport of(
      String store,
      Scope scope,
      Optional<String> agent,
      SyncResult result,
      Optional<Desertion> givenUp) {
    return new SyncReport(
        store,
        result.syncId(),
        scope,
        agent,
        Optional.of(result.outcome()),
        result.generation(),
        result.late(),
        result.arrived(),
        result.missing(),
        result.excused(),
        Payloads.intact(result.payloads()),
        result.reason(),
        result.actor(),
        Optional.empty(),
        result.waited(),
        result.cause(),
        result.canceled(),
        Optional.empty(),
        givenUp);
  }

  /** Reports that an agent has arrived, and other agents are missing. */
  public static SyncReport arrived(String store, Scope scope, String agent, SyncStatus point) {
    return open(
        store, scope, Optional.of(agent), point, Optional.empty(), Duration.ZERO, Optional.empty());
  }

  /** Reports that a sync point has not ended within the maximum wait. */
  public static SyncReport stillOpen(
      String store, Scope scope, SyncDiagnosis diagnosis, Duration waited) {
    SyncStatus point = diagnosis.status();
    String reason =
        "%s is still open after %s; missing: %s%s"
            .formatted(
                point.syncId(),
                TimeText.length(waited),
                Phrases.listOr("none", point.missing()),
                diagnosis.causes().stream()
                    .filter(Cause::urgent)
                    .findFirst()
                    .map(why -> ". %s (%s)".formatted(why.message(), why.evidence()))
                    .orElse(""));
    return open(
        store,
        scope,
        Optional.empty(),
        point,
        Optional.of(reason),
        waited,
        diagnosis.causes().stream().filter(Cause::urgent).findFirst());
  }

  /** Returns the report of a wait for a generation that comes after the newest one. */
  public static SyncReport notBegun(
      String store, Scope scope, SyncStatus newest, long generation, Duration waited) {
    String reason =
        "%s#%d has not started after %s; the latest generation is %d"
            .formatted(newest.syncId(), generation, TimeText.length(waited), newest.generation());
    return new SyncReport(
        store,
        newest.syncId(),
        scope,
        Optional.empty(),
        Optional.empty(),
        generation,
        false,
        Set.of(),
        Set.of(),
        Set.of(),
        Map.of(),
        Optional.of(reason),
        Optional.empty(),
        Optional.empty(),
        waited,
        Optional.empty(),
        false,
        Optional.empty(),
        Optional.empty());
  }

  private static SyncReport open(
      String store,
      Scope scope,
      Optional<String> agent,
      SyncStatus point,
      Optional<String> reason,
      Duration waited,
      Optional<Cause> cause) {
    return new SyncReport(
        store,
        point.syncId(),
        scope,
        agent,
        Optional.empty(),
        point.generation(),
        false,
        point.arrived(),
        point.missing(),
        point.excused(),
        Map.of(),
        reason,
        Optional.empty(),
        point.deadline(),
        waited,
        cause,
        false,
        Optional.empty(),
        Optional.empty());
  }

  /** Returns whether the generation has not ended. */
  public boolean open() {
    return outcome.isEmpty();
  }

  /** Returns the last generation that has ended: the agent's next call comes after it. */
  public long after() {
    // A call that was held back has failed on its own, without arriving.
    boolean held = participated() && !canceled && !success() && !arrived.contains(agent.get());
    return held ? generation - 1 : lastEnded();
  }

  /** Returns the same for a gather, whose lead is never held back, and is not among the arrived. */
  long lastEnded() {
    return outcome.filter(SyncOutcome::ofGeneration).isPresent() ? generation : generation - 1;
  }

  /** Returns the job or run, as a part of the heading. */
  String place() {
    return scope.run().map(name -> "  " + scope.noun() + " " + name).orElse("");
  }

  /** Returns whether the agents may continue. */
  public boolean success() {
    return outcome.filter(SyncOutcome::success).isPresent();
  }

  @Override
  public List<String> table(TextStyle style) {
    List<String> lines = new ArrayList<>();
    lines.add(style.plain("Store: " + store));
    lines.add(
        style.paint(Tone.STRONG, syncId)
            + style.plain(place())
            + (round.isPresent() ? "  round " + round.get() : "  generation " + generation)
            + "  "
            + outcome(style)
            + style.plain(time()));
    if (givenUp.isEmpty() || !arrived.isEmpty()) {
      lines.add(style.plain("Arrived: " + Phrases.listOr("none", arrived)));
    }
    givenUp.ifPresent(
        it -> lines.add(style.plain("Gave up: " + Phrases.list(it.waited().keySet()))));
    if (!canceled()) {
      Set<String> awaited = givenUp.map(Desertion::neverArrived).orElse(missing);
      lines.add(style.plain("Missing: " + Phrases.listOr("none", awaited)));
    }
    if (!excused.isEmpty()) {
      lines.add(style.plain("Excused: " + Phrases.listOr("none", excused)));
    }
    if (success()) {
      // A failure is explained on stderr.
      actor.ifPresent(name -> lines.add(style.plain("By: " + name)));
      reason.ifPresent(text -> lines.add(style.plain("Reason: " + text)));
      cause
          .filter(why -> !why.urgent())
          .ifPresent(why -> lines.add(style.plain("Cause: " + why.summary().get(0))));
    }
    List<String> wrapped = new ArrayList<>(lines.subList(0, 1));
    wrapped.addAll(style.wrap(lines.subList(1, lines.size())));
    // Payloads are not wrapped, so that they stay valid JSON when they are copied.
    payloads.forEach((from, data) ->
        wrapped.add(style.plain("Payload from " + from + ": " + JsonText.write(data))));
    return wrapped;
  }

  @Override
  public List<String> plain() {
    return List.of(
        PlainLine.of(
            syncId,
            agent,
            success(),
            outcome,
            generation,
            late,
            arrived,
            missing,
            reason,
            JsonFields.decimal(waited),
            scope.run()));
  }

  @Override
  public JsonFields json() {
    JsonFields fields = outcomeFields(success(), after()).all(jobFields());
    return round.isPresent() ? fields.put("round", round) : fields;
  }

  /** Returns the fields that exist only in a job. */
  JsonFields jobFields() {
    return scope.isJob()
        ? new JsonFields().put("job", scope.job()).put("canceled", canceled())
        : new JsonFields();
  }

  JsonFields outcomeFields(boolean success, long after) {
    return JsonFields.ofStore(store)
        .put("syncId", syncId)
        .put("agent", agent)
        .put("success", success)
        .put("outcome", outcome.map(Enum::name))
        .put("generation", generation)
        .put("late", late)
        .names("arrived", arrived)
        .names("missing", missing)
        .names("excused", excused)
        .put("payloads", payloads)
        .put("reason", reason)
        .seconds("waitedSeconds", waited)
        .put("run", scope.run())
        .put("actor", actor)
        .time("deadline", deadline)
        .put("after", after)
        .put("cause", cause.map(CauseLines::json));
  }

  /** Returns a few lines: what has gone wrong, why, and what to do. None if all is well. */
  public List<Text> trouble() {
    if (canceled()) {
      return List.of(summary(cause.orElseThrow()).get(0));
    }
    List<Text> why =
        givenUp.isPresent()
            ? GivenUpLines.of(agent.orElseThrow(), givenUp.get())
            : cause.filter(Cause::urgent).map(SyncReport::summary).orElse(List.of());
    if (success()) {
      return why.isEmpty() ? why : List.of(Text.of("warning: ", why.get(0)), why.get(1));
    }
    // The reason of an open generation names its cause.
    return Stream.concat(Stream.of(Text.of(failure())), why.stream().skip(open() ? 1 : 0)).toList();
  }

  private static List<Text> summary(Cause cause) {
    return Explanation.of(cause, Scope.NONE).summary();
  }

  private String failure() {
    if (outcome.isEmpty()) {
      return reason.orElse("");
    }
    if (outcome.get() == SyncOutcome.MISMATCH && cause.filter(Cause::urgent).isPresent()) {
      // The cause, which follows, states both teams.
      return "the arrival at %s was refused with MISMATCH".formatted(syncId);
    }
    return switch (outcome.get()) {
      case WITHDRAWN ->
          "interrupted; %s has withdrawn from %s. Other agents are not affected."
              .formatted(agent.orElse("the caller"), syncId);
      case TIMED_OUT ->
          "%s timed out%s; missing: %s"
              .formatted(
                  syncId,
                  participated() ? " after " + TimeText.length(waited) : "",
                  Phrases.listOr("none", missing));
      default ->
          "%s ended with %s%s%s%s"
              .formatted(
                  syncId,
                  outcome.get(),
                  actor.map(name -> " by " + name).orElse(""),
                  reason.map(text -> ": " + text).orElse(""),
                  missing.isEmpty() ? "" : "; missing: " + Phrases.list(missing));
    };
  }

  String outcome(TextStyle style) {
    if (outcome.isEmpty()) {
      return style.paint(Tone.WAITING, (style.unicode() ? "◐" : "~") + " still open");
    }
    if (canceled()) {
      return style.paint(Tone.MUTED, (style.unicode() ? "○" : "-") + " CANCELED");
    }
    return success()
        ? style.paint(Tone.GOOD, (style.unicode() ? "✓ " : "+ ") + outcome.get())
        : style.paint(Tone.BAD, (style.unicode() ? "✗ " : "x ") + outcome.get());
  }

  private String time() {
    if (late) {
      return "  (ended before this arrival)";
    }
    return participated() != open() ? "  after waiting " + TimeText.length(waited) : "";
  }

  /** Returns whether the caller arrived in this generation, and so has a waiting time. */
  private boolean participated() {
    return agent.isPresent() && !late;
  }

  /** Returns whether the agent has only received a success that it had received before. */
  public boolean isReplay() {
    return cause().filter(it -> it.kind() == CauseKind.RUN_USED_AGAIN).isPresent();
  }
}
