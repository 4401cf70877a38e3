package io.agentsync.model;

import io.agentsync.model.text.PayloadReader;
import io.agentsync.model.text.Payloads;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one call. All agents of a generation receive the same outcome and sets; {@link
 * SyncOutcome#WITHDRAWN} and {@link SyncOutcome#MISMATCH} concern the caller alone.
 *
 * @param syncId the sync point
 * @param generation the number of the generation, 1 for the first
 * @param outcome how it ended
 * @param late whether the generation had ended before this call
 * @param required the required agents, sorted
 * @param arrived the agents that had arrived at the end, sorted
 * @param missing the required agents that had neither arrived nor been excused, sorted
 * @param excused the excused agents that had not arrived, sorted
 * @param payloads the values that arrived agents passed, by agent; JDK types only. A fraction is a
 *     {@code Double}, or a {@code BigDecimal} if a double cannot hold its digits
 * @param reason the reason for the outcome, if there is one
 * @param actor the operator or agent that ended it, if it did not end by itself
 * @param waited the duration of this call
 * @param cause why it failed, or went on at its deadline without some agents; after another success
 *     a warning, if the outcome may not be the one that the caller means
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

  /** Returns whether the caller may continue: {@code COMPLETED} or {@code FORCED}. */
  public boolean success() {
    return outcome.success();
  }

  /**
   * Returns this result if the caller may continue.
   *
   * @throws SyncFailedException otherwise, with this result
   */
  public SyncResult orThrow() {
    if (!success()) {
      throw new SyncFailedException(this);
    }
    return this;
  }

  /**
   * Returns the value that an agent passed, as an object; empty if it passed none. A {@code
   * BigDecimal} has the digits and the scale with which it was sent.
   *
   * @param type its type, such as a record
   * @throws AgentSyncException if it does not fit the type, as a fraction does not fit an {@code
   *     int}
   */
  public <T> Optional<T> payload(String agent, Class<T> type) {
    Arguments.require("type", type);
    return Optional.ofNullable(Payloads.exact(payloads).get(Arguments.require("agent", agent)))
        .map(
            payload ->
                PayloadReader.get()
                    .read(type, payload, "The payload of agent %s at %s".formatted(agent, syncId)));
  }

  /** Returns the same result with another duration. */
  public SyncResult withWaited(Duration time) {
    return with(time, cause);
  }

  /** Returns the same result with a cause. */
  public SyncResult withCause(Cause why) {
    return with(waited, Optional.of(why));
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
