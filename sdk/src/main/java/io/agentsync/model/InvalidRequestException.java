package io.agentsync.model;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request is invalid, for example because a name is malformed or a set of agents is
 * empty. Correct the request before retrying it.
 */
public sealed class InvalidRequestException extends AgentSyncException
    permits NotRequiredException, WhichGenerationException {
  private static final long serialVersionUID = 1L;

  /** Null unless a payload was refused. */
  private final @Nullable String payloadProblem;

  /** Creates an exception whose message says which rule the request violates. */
  public InvalidRequestException(String message) {
    super(message);
    this.payloadProblem = null;
  }

  /** Creates an exception for a payload that cannot be stored, with its {@link #payloadProblem}. */
  public InvalidRequestException(String message, String payloadProblem) {
    super(message);
    this.payloadProblem = payloadProblem;
  }

  /**
   * Returns what is wrong with the payload, if that made the request invalid. Unlike the message,
   * this clause quotes nothing of the payload, so other agents may see it.
   */
  public Optional<String> payloadProblem() {
    return Optional.ofNullable(payloadProblem);
  }
}
