package io.agentsync.model;

/**
 * Thrown when a request is invalid, for example because a name is malformed or a set of agents is
 * empty. Correct the request before retrying it.
 */
public sealed class InvalidRequestException extends AgentSyncException
    permits NotRequiredException, WhichGenerationException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says which rule the request violates. */
  public InvalidRequestException(String message) {
    super(message);
  }
}
