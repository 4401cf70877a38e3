package io.agentsync.model.report;

import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.Optional;

/**
 * An agent that is causing a problem. Unlike the words of the problem, this stays the same for as
 * long as it lasts.
 *
 * @param error the key of its error ({@link SameReason}), or an empty string
 * @param ownError whether the error is from the agent's own records, and not from a wait's cause
 * @param downSince when the agent ended, if that is known
 * @param quoted the key of its own error in the words of a wait's cause
 */
public record Culprit(
    ScopedName name,
    Condition condition,
    String error,
    boolean ownError,
    Optional<Instant> downSince,
    Optional<String> quoted) {

  /** What is known of the agent. */
  public enum Condition {
    /** It has died or failed. */
    CRASHED,

    /** It is running, and makes no progress. */
    STUCK,

    /** It is late or absent for any other reason. */
    MISSING
  }

  public Culprit(
      ScopedName name,
      Condition condition,
      String error,
      boolean ownError,
      Optional<Instant> downSince) {
    this(name, condition, error, ownError, downSince, Optional.empty());
  }

  public static Culprit of(AgentTrouble agent) {
    Condition condition = agent.severity() == Severity.ERROR ? Condition.CRASHED : Condition.STUCK;
    return new Culprit(agent.name(), condition, agent.errorKey(), true, agent.endedAt());
  }

  /** Adds the error as a wait shows it, which stays when a cleanup has removed the agent. */
  public Culprit quotedAs(Culprit blamed) {
    return blamed.ownError || blamed.condition != Condition.CRASHED
        ? this
        : new Culprit(name, condition, error, ownError, downSince, Optional.of(blamed.error));
  }
}
