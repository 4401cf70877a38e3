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
import java.util.EnumSet;
import java.util.List;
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

  /** The causes for which an agent is not going to arrive. After a typo or a deadlock, it can. */
  private static final Set<CauseKind> NOT_COMING =
      EnumSet.of(
          CauseKind.DIED,
          CauseKind.FAILED,
          CauseKind.LEFT,
          CauseKind.NEVER_STARTED,
          CauseKind.FAILS_REPEATEDLY,
          CauseKind.GONE_ON);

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

  /**
   * Returns the answer to a call that may repeat an earlier one, or be a new one. The likelier
   * meaning comes first.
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
          %s#%d was completed %s without you. \
          To start a new generation, call meet again with after=%d. \
          Use after=%d only if the others have already passed this point in your present task.""";
    } else if (awaited) {
      text =
          """
          %1$s#%2$d, in which you arrived, was completed %3$s. \
          To get its outcome, call meet again with after=%5$d. \
          Use after=%4$d only if you have started a new task since.""";
    } else {
      text =
          """
          An earlier conversation or task completed %s#%d %s, so its outcome and payloads are old. \
          Start a new generation: call meet again with after=%d. \
          (Use after=%d only if you called meet here before in this conversation and never got \
          the outcome.)""";
    }
    return "Nothing was done. "
        + text.formatted(
            syncId,
            unclear.completed(),
            TimeText.ago(unclear.completedAt(), now),
            unclear.newest(),
            unclear.completed() - 1);
  }

  /** Returns what an agent waits for. */
  public static String waiting(SyncStatus point) {
    return "Waiting for %s in %s".formatted(SentenceParts.list(point.missing()), generation(point));
  }

  /** Returns a clause that says when a generation times out; empty if no deadline is running. */
  public static String deadline(SyncStatus point, Instant now) {
    return point
        .deadline()
        .map(time -> ", which times out " + TimeText.until(time, now))
        .orElse("");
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
        : " If the team can do without %s, call propose first."
            .formatted(SentenceParts.list(absent));
  }

  private String state() {
    if (result.isEmpty()) {
      return "Still %s%s. Do not go on yet. Call meet again with after=%d."
          .formatted(waiting(point).replaceFirst("W", "w"), deadline(point, now), after());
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
        : "%s %s%s. Do not go on; the others do not either. To try again: after=%d.%s"
            .formatted(
                generation(point),
                ending(end),
                without(end),
                after(),
                end.outcome() == SyncOutcome.TIMED_OUT
                    ? " For more time, also pass a longer `timeout`; the default is 30m."
                    : "");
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
