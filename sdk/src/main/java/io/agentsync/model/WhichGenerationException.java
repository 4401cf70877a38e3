package io.agentsync.model;

import java.time.Instant;

/**
 * Thrown when a call to {@link io.agentsync.AgentSynchronizer#arrive} is ambiguous: a generation
 * has already completed, so the call could be either a retry or a new arrival. Nothing is recorded.
 * Repeat the call with {@link SyncOptions.Builder#after} to say which generation you mean.
 */
public final class WhichGenerationException extends InvalidRequestException {
  private static final long serialVersionUID = 1L;

  private final long newest;
  private final long completed;
  private final Instant completedAt;
  private final boolean tookPart;

  /**
   * Creates an exception that describes both ways to repeat the call.
   *
   * @param store the location of the store
   * @param newest the latest generation that has ended, with any outcome
   * @param completed the latest generation that completed
   * @param completedAt when that generation completed
   * @param tookPart whether the agent arrived in that generation
   */
  public WhichGenerationException(
      String syncId,
      String store,
      String agent,
      long newest,
      long completed,
      Instant completedAt,
      boolean tookPart) {
    super(
        ("The arrival of %s at \"%s\" in %s was not recorded, because generation %d has already"
                + " completed and this call could be a retry. Use after(%d) to arrive in the next"
                + " generation, or after(%d) to get the outcome of generation %d.")
            .formatted(agent, syncId, store, completed, newest, completed - 1, completed));
    this.newest = newest;
    this.completed = completed;
    this.completedAt = completedAt;
    this.tookPart = tookPart;
  }

  /**
   * Returns the latest generation that has ended. Pass this number to {@code after} to arrive in
   * the next generation.
   */
  public long newest() {
    return newest;
  }

  /** Returns the latest generation that completed. */
  public long completed() {
    return completed;
  }

  /** Returns when the {@linkplain #completed completed} generation ended. */
  public Instant completedAt() {
    return completedAt;
  }

  /** Returns whether the agent arrived in the {@linkplain #completed completed} generation. */
  public boolean tookPart() {
    return tookPart;
  }
}
