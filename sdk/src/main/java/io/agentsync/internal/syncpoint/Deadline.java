package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import java.time.Duration;
import java.time.Instant;

/**
 * A time limit of a generation.
 *
 * @param id names the deadline in {@code timeout} and {@code extend} records
 * @param from when it began to run
 * @param after how long it runs
 */
public record Deadline(String id, Moment from, Duration after) {

  /** Returns when it has passed, by the wall clock of a later moment. */
  public Instant passedBy(Moment later) {
    Duration since = from.elapsedUntil(later).minus(after);
    return since.isNegative() ? later.wall() : later.wallAfter(since.negated());
  }

  /** Returns whether the record with an operation ID has started or extended this deadline. */
  boolean isSetBy(String op) {
    return id.endsWith(":" + op);
  }

  Deadline plus(Duration more) {
    return new Deadline(id, from, after.plus(more));
  }
}
