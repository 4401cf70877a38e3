package io.agentsync.internal.syncpoint;

import java.time.Instant;

/**
 * The time during which one run of a job's program, or of a batch, has held its name (JOB-15).
 *
 * @param until its last sign of life
 * @param returned whether it has ended by returning, and not by a failure or a signal
 * @param batch whether it is a batch, which also returns if its one stage has failed
 */
public record RunSpan(Instant from, Instant until, boolean returned, boolean batch) {

  boolean contains(Instant time) {
    return !time.isBefore(from) && !time.isAfter(until);
  }
}
