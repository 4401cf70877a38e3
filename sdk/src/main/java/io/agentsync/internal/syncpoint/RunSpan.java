package io.agentsync.internal.syncpoint;

import java.time.Instant;

/**
 * The time during which one run of a job's program, or of a batch, has held its name (JOB-15).
 *
 * @param until its last sign of life
 * @param returned whether it has ended by returning, and not by a failure or a signal
 * @param inner whether it is a batch, or a program inside another one
 */
public record RunSpan(Instant from, Instant until, boolean returned, boolean inner) {

  public boolean contains(Instant time) {
    return !time.isBefore(from) && !time.isAfter(until);
  }
}
