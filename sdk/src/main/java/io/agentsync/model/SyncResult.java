package io.agentsync.model;

import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.SafeText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of a wait at a sync point. All agents of a generation receive the same outcome and the
 * same sets of agents, except that {@link SyncOutcome#WITHDRAWN} and {@link SyncOutcome#MISMATCH}
 * apply to the caller only.
 *
 * @param syncId the ID of the sync point
 * @param generation the generation number, starting at 1
 * @param outcome how the wait ended
 * @param late whether the generation had already ended when the call was made
 * @param required the required agents, sorted
 * @param arrived the agents that had arrived by the end, sorted
 * @param missing the required agents that had neither arrived nor been excused, sorted
 * @param excused the excused agents that had not arrived, sorted
 * @param payloads the payloads by agent ID, as maps, lists, strings, booleans and numbers. An
 *     integer is a {@code Long} and a fraction is a {@code Double}, unless its digits require a
 *     {@code BigInteger} or {@code BigDecimal}.
 * @param reason the recorded reason for the outcome, if any
 * @param actor the operator or agent that ended the generation, if it did not end on its own
 * @param waited how long this call waited
 * @param cause why the wait failed, or why agents were missing when it continued at the deadline.
 *     If the caller gave up, what was holding up the wait, if that was known. With any other
 *     success, a cause warns that the outcome may not be the one the caller expects, as when a run
 *     name is reused.
 */
public record SyncResult(
    String syncId,
    long generation,
    SyncOutcome outcome,
    boolean late,
    Set<String> required,
    Set<String> arrived,
    Set<String> missing,
    Set<String> excused,
    Map<String, Object> payloads,
    Optional<String> reason,
    Optional<String> actor,
    Duration waited,
    Optional<Cause> cause) {

  private static final int LONGEST_REASON = 200;

  /** Creates a result without a cause. */
  public SyncResult(
      String syncId,
      long generation,
      SyncOutcome outcome,
      boolean late,
      Set<String> required,
      Set<String> arrived,
      Set<String> missing,
      Set<String> excused,
      Map<String, Object> payloads,
      Optional<String> reason,
      Optional<String> actor,
      Duration waited) {
    this(
        syncId,
        generation,
        outcome,
        late,
        required,
        arrived,
        missing,
        excused,
        payloads,
        reason,
        actor,
        waited,
        Optional.empty());
  }

  public SyncResult {
    payloads = Payloads.of(payloads);
  }

  /**
   * Returns whether the caller may continue, which is true for {@code COMPLETED} and {@code
   * FORCED}.
   */
  public boolean success() {
    return outcome.success();
  }

  /**
   * Returns this result if it is a {@linkplain #success success}.
   *
   * @throws SyncFailedException if the result is not a success
   */
  public SyncResult orThrow() {
    if (!success()) {
      throw new SyncFailedException(this);
    }
    return this;
  }

  /**
   * Returns an agent's payload converted to the given type, or empty if the agent sent none. A
   * {@code BigDecimal} keeps the digits and scale that it was sent with. A string that does not fit
   * the type, but holds one JSON object or array, as a command prints it, is read as that object or
   * array.
   *
   * @param type the class to convert to, such as a record
   * @throws AgentSyncException if the payload cannot be converted, for example from a fraction to
   *     an {@code int}, or if it was sent as a subclass and would be read as its base class
   */
  public <T> Optional<T> payload(String agent, Class<T> type) {
    InternalModel.require("type", type);
    Object payload = Payloads.exact(payloads).get(InternalModel.require("agent", agent));
    if (payload == null) {
      return Optional.empty();
    }
    String what = "The payload of agent %s at %s".formatted(agent, syncId);
    PayloadReader reader = PayloadReader.get();
    Optional<T> value =
        Optional.ofNullable(
            reader.receive(type, payload, what, it -> reader.read(type, Payloads.parse(it), what)));
    value.ifPresent(it -> reader.requireSentClasses(payload, it, what));
    return value;
  }

  /** Returns whether the outcome is {@code ABORTED} because the job was canceled. */
  public boolean canceled() {
    // Every other abort is a failure, and has a higher severity.
    return outcome == SyncOutcome.ABORTED
        && cause
            .filter(it -> it.kind() == CauseKind.ABORTED && it.severity() == Severity.INFO)
            .isPresent();
  }

  /** Returns a copy of this result with a different waiting time. */
  public SyncResult withWaited(Duration time) {
    return with(time, cause);
  }

  /** Returns a copy of this result with the given cause. */
  public SyncResult withCause(Cause why) {
    return with(waited, Optional.of(why));
  }

  /**
   * Returns one line for a log, without the payloads. The text is for people, and may change
   * between releases.
   */
  @Override
  public String toString() {
    StringBuilder line =
        new StringBuilder(
            "%s #%s: %s after %s, %s of %s arrived"
                .formatted(
                    syncId,
                    generation,
                    outcome,
                    Phrases.time(waited),
                    arrived.size(),
                    required.size()));
    if (late) {
      line.append("; the generation had already ended");
    }
    if (!missing.isEmpty()) {
      line.append("; missing: ").append(Phrases.few(missing));
    }
    if (!excused.isEmpty()) {
      line.append("; excused: ").append(Phrases.few(excused));
    }
    actor.ifPresent(who -> line.append("; ended by ").append(who));
    // The cause of an operator's abort only repeats who it was.
    Optional<String> diagnosed = cause.map(Cause::message);
    (actor.isPresent() ? reason.or(() -> diagnosed) : diagnosed.or(() -> reason))
        .ifPresent(why -> line.append("; ").append(FreeText.truncate(why, LONGEST_REASON)));
    return SafeText.of(FreeText.inOneLine(line.toString()));
  }

  private SyncResult with(Duration time, Optional<Cause> why) {
    return new SyncResult(
        syncId,
        generation,
        outcome,
        late,
        required,
        arrived,
        missing,
        excused,
        payloads,
        reason,
        actor,
        time,
        why);
  }
}
