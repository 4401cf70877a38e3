package io.agentsync.cli.render;

import io.agentsync.model.Cause;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WhichGenerationException;
import io.agentsync.model.text.Payloads;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells a coding agent in short sentences whether it may go on, and how to call again.
 *
 * @param point the generation when the agent had arrived, or later
 * @param result its outcome; empty while it is open
 * @param cause why agents are missing, if that is known
 */
public record MeetAnswer(
    SyncStatus point, Optional<SyncResult> result, Optional<Cause> cause, Instant now) {

  /** Returns the answer as text, with the data of the agents. */
  public String text() {
    StringBuilder text = new StringBuilder(message());
    payloads()
        .forEach(
            (agent, data) ->
                text.append("\nData of ").append(agent).append(": ").append(JsonText.write(data)));
    return text.toString();
  }

  /**
   * Returns the answer as facts, for clients that show only those to the model.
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

  /** Returns the question of a call that may repeat an earlier one, or be a new one. */
  public static String question(String syncId, WhichGenerationException unclear, Instant now) {
    return """
        Nothing was done. %s#%d was completed %s, %s you. \
        To meet again: after=%d. \
        If that was for your present task, and you have no answer yet: after=%d."""
        .formatted(
            syncId,
            unclear.completed(),
            TimeText.ago(unclear.completedAt(), now),
            unclear.tookPart() ? "with" : "without",
            unclear.newest(),
            unclear.completed() - 1);
  }

  /** Returns what an agent waits for. */
  public static String waiting(SyncStatus point) {
    return "Waiting for %s in %s".formatted(SentenceParts.list(point.missing()), generation(point));
  }

  /** Returns the cause first, since it decides what the agent should do. */
  private String message() {
    return cause
            .or(() -> result.flatMap(SyncResult::cause))
            .map(
                why ->
                    "%s For your user: %s ".formatted(why.summary().get(0), why.summary().get(1)))
            .orElse("")
        + state()
        + (cause.flatMap(Cause::fix).isPresent()
            ? " If the team can do without a missing agent, call propose first."
            : "");
  }

  private String state() {
    if (result.isEmpty()) {
      return "Still %s%s. Do not go on yet. Call meet again with after=%d."
          .formatted(
              waiting(point).replaceFirst("W", "w"),
              point.deadline().map(this::deadline).orElse(""),
              after());
    }
    SyncResult end = result.get();
    return end.success()
        ? "%s %s: %s%s. Go on. To meet here again: after=%d."
            .formatted(
                generation(point),
                ending(end),
                SentenceParts.list(end.arrived()),
                without(end),
                after())
        : "%s %s%s. Do not go on; the others do not either. To try again: after=%d."
            .formatted(generation(point), ending(end), without(end), after());
  }

  private String deadline(Instant time) {
    return ", which times out " + TimeText.until(time, now);
  }

  /** Returns the outcome, with its age if the agent has come later. */
  private String ending(SyncResult end) {
    String age =
        point
            .endedAt()
            .filter(time -> Duration.between(time, now).toSeconds() > 0)
            .map(time -> " " + TimeText.ago(time, now))
            .orElse("");
    return (age.isEmpty() ? "" : "was ")
        + end.outcome()
        + age
        + end.actor().map(name -> " by " + name).orElse("")
        + end.reason().map(reason -> " (" + reason + ")").orElse("");
  }

  private String without(SyncResult end) {
    return missing().isEmpty()
        ? ""
        : (end.success() ? "; without " : "; missing: ") + String.join(", ", missing());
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
