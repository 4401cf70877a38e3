package io.agentsync.cli.render;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WhichGenerationException;
import io.agentsync.model.text.Payloads;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The response of the {@code meet} tool, which tells a coding agent whether it may continue and
 * what to pass in its next call.
 *
 * <p>A successful response must contain the exact words "Go on", and no other response may.
 * Installed copies of the skill, including those from earlier releases, tell the model to wait for
 * them.
 *
 * @param point the state of the generation at or after the agent's arrival
 * @param result its outcome; empty while it is open
 * @param cause why agents are missing, if that is known
 */
public record MeetAnswer(
    SyncStatus point, Optional<SyncResult> result, Optional<Cause> cause, Instant now) {

  /** The causes for which an agent is not going to arrive. After a typo or a deadlock, it can. */
  private static final Set<CauseKind> NOT_COMING =
      EnumSet.of(
          CauseKind.DIED,
          CauseKind.FAILED,
          CauseKind.LEFT,
          CauseKind.NEVER_STARTED,
          CauseKind.FAILS_REPEATEDLY,
          CauseKind.GONE_ON);

  /** Returns the response as text, followed by the agents' payloads. */
  public String text() {
    StringBuilder text = new StringBuilder(message());
    payloads()
        .forEach(
            (agent, data) ->
                text.append("\nPayload from ")
                    .append(agent)
                    .append(": ")
                    .append(JsonText.write(data)));
    return text.toString();
  }

  /**
   * Returns the response as structured content, for clients that show the model nothing else.
   *
   * @param notes the beginning of the message
   */
  public JsonFields json(String notes) {
    JsonFields fields =
        new JsonFields()
            .put("message", notes + message())
            .put("outcome", result.map(SyncResult::outcome).map(Enum::name))
            .put("generation", point.generation())
            .names("arrived", result.map(SyncResult::arrived).orElse(point.arrived()))
            .names("missing", missing())
            .put("after", after());
    return payloads().isEmpty() ? fields : fields.put("payloads", payloads());
  }

  /**
   * Returns the response to a call that could be either a retry or the start of a new generation.
   * The likelier meaning comes first.
   *
   * @param awaited whether the caller's conversation arrived in the completed generation, and has
   *     not received the outcome
   */
  public static String question(
      String syncId, WhichGenerationException unclear, boolean awaited, Instant now) {
    String text;
    if (!unclear.tookPart()) {
      text =
          """
          %s#%d completed without you %s. \
          To start a new generation, call meet again with after=%d. \
          Use after=%d only if the others have already passed this sync point in your current task.""";
    } else if (awaited) {
      text =
          """
          You already arrived at %1$s#%2$d, and it completed %3$s. \
          To get its outcome, call meet again with after=%5$d. \
          Use after=%4$d only if you have started a new task since then.""";
    } else {
      text =
          """
          An earlier conversation or task completed %s#%d %s, so its outcome and payloads are stale. \
          To start a new generation, call meet again with after=%d. \
          Use after=%d only if you called meet for this sync point earlier in this conversation \
          and never received the outcome.""";
    }
    return "Nothing was done. "
        + text.formatted(
            syncId,
            unclear.completed(),
            TimeText.ago(unclear.completedAt(), now),
            unclear.newest(),
            unclear.completed() - 1);
  }

  /** Returns a sentence, without its period, that says who is missing. */
  public static String waiting(SyncStatus point) {
    return "Waiting for %s at %s".formatted(inProse(point.missing()), generation(point));
  }

  /** Returns a clause that says when a generation times out; empty if no deadline is running. */
  public static String deadline(SyncStatus point, Instant now) {
    return point
        .deadline()
        .map(time -> ", which times out " + TimeText.until(time, now))
        .orElse("");
  }

  /** Puts the cause first, because it determines what the agent should do. */
  private String message() {
    return cause
            .or(() -> result.flatMap(SyncResult::cause))
            .map(
                why ->
                    "%s Advice for your user: %s "
                        .formatted(why.summary().get(0), why.summary().get(1)))
            .orElse("")
        + state()
        + proposal();
  }

  /** Suggests {@code propose} for the agents that are missing here and are not going to arrive. */
  private String proposal() {
    List<String> absent =
        cause.filter(why -> NOT_COMING.contains(why.kind()) && why.fix().isPresent()).stream()
            .flatMap(why -> why.agents().stream())
            .filter(missing()::contains)
            .toList();
    return absent.isEmpty()
        ? ""
        : " If the team can continue without %s, call propose first.".formatted(inProse(absent));
  }

  private String state() {
    if (result.isEmpty()) {
      return "Still %s%s. Do not go on yet. Call meet again with after=%d."
          .formatted(waiting(point).replaceFirst("W", "w"), deadline(point, now), after());
    }
    SyncResult end = result.get();
    if (end.success()) {
      return "%s Arrived: %s.%s Go on. To meet here again, pass after=%d."
          .formatted(outcome(end), SentenceParts.list(end.arrived()), missingAgents(), after());
    }
    return "%s%s The wait failed for every agent, so do not go on. To retry, call meet with after=%d.%s"
        .formatted(
            outcome(end),
            missingAgents(),
            after(),
            end.outcome() == SyncOutcome.TIMED_OUT
                ? " To allow more time, also pass a longer `timeout` (the default is 30m)."
                : "");
  }

  /** Returns a sentence with the outcome, and its age unless the generation has only just ended. */
  private String outcome(SyncResult end) {
    String age =
        point
            .endedAt()
            .filter(time -> Duration.between(time, now).toSeconds() > 0)
            .map(time -> " " + TimeText.ago(time, now))
            .orElse("");
    // Leave out a reason that only repeats the list of missing agents.
    Optional<String> reason =
        end.reason()
            .filter(text -> !text.equals("still missing: " + SentenceParts.list(missing())));
    return "Outcome of %s: %s%s%s%s."
        .formatted(
            generation(point),
            end.outcome(),
            end.actor().map(name -> " by " + name).orElse(""),
            age,
            reason.map(text -> " (" + text + ")").orElse(""));
  }

  private String missingAgents() {
    return missing().isEmpty() ? "" : " Missing: %s.".formatted(SentenceParts.list(missing()));
  }

  /** Joins names as in "a, b and c". */
  private static String inProse(Collection<String> names) {
    return SentenceParts.list(names).replaceFirst(", (?=[^,]*$)", " and ");
  }

  private Set<String> missing() {
    return result.map(SyncResult::missing).orElse(point.missing());
  }

  private Map<String, Object> payloads() {
    return result.map(SyncResult::payloads).map(Payloads::exact).orElse(Map.of());
  }

  private long after() {
    return result.map(SyncResult::outcome).filter(SyncOutcome::ofGeneration).isPresent()
        ? point.generation()
        : point.generation() - 1;
  }

  private static String generation(SyncStatus point) {
    return point.syncId() + "#" + point.generation();
  }
}
