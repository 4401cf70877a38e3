package io.agentsync.internal.syncpoint;

import io.agentsync.model.report.Cancellation;
import java.time.Instant;
import java.util.Optional;

/** A record of the journals that describe jobs as a whole. These journals have no head. */
public sealed interface JobRecord {

  /** Returns when the record was written. */
  Instant at();

  /** A job's entry in the index of current jobs (JOB-8). */
  record Current(Instant at) implements JobRecord {}

  /** Cancels a job, if it is the first in its journal (JOB-5). */
  record Cancel(String op, String actor, Optional<String> reason, Instant at) implements JobRecord {

    public Cancellation of(String job) {
      return new Cancellation(job, actor, reason, at);
    }
  }

  /**
   * Says that a cleanup has moved a job to the history.
   *
   * @param used when the job had last been used by then
   */
  record Past(String job, Instant used, Instant at) implements JobRecord {}

  /** Says that a cleanup has run, so that the next one can recognize a jump of the clock (W-3). */
  record Checked(Instant at) implements JobRecord {}
}
