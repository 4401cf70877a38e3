package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/** Decides whether one attempt of a gather has room for a result or a detail (G-10, G-17). */
final class ResultRoom {

  /**
   * After this many details in one attempt, writers shorten theirs, because a lead reads them all.
   */
  private static final int MOST_FULL_DETAILS = 250;

  private final Attempts attempts;
  private final Workers workers;
  private final long number;
  private final Set<String> failedWhenFull = new HashSet<>();
  private int details;
  private boolean refused;
  private long bytes;

  ResultRoom(Attempts attempts, Workers workers, long number) {
    this.attempts = attempts;
    this.workers = workers;
    this.number = number;
  }

  /** Notes a delivery, given whether it counts as a failure, and whether its size is the reason. */
  void note(Deliver record, boolean failed, boolean tooLarge) {
    if (tooLarge) {
      attempts.noteRefusal(record.refusal(), number);
      refused = true;
    }
    if (failed && refused) {
      failedWhenFull.add(record.agent());
    }
    details += record.detail().isEmpty() ? 0 : 1;
  }

  /** Returns the size of the results that this and all earlier attempts have in the journal. */
  long bytes() {
    return bytes;
  }

  /** Counts a result toward the journal's limit, unless the record only refers to it. */
  void count(Deliver record) {
    bytes += record.isByReference() ? 0 : record.bytes();
  }

  /** A worker's second result takes up room only if it could have been stored by reference. */
  void countRepeated(Deliver record) {
    bytes += record.optional() ? record.bytes() : 0;
  }

  /** The next attempt writes to the same journal. */
  void passTo(ResultRoom next) {
    next.bytes = bytes;
  }

  boolean hasRoomForDetail() {
    return details < MOST_FULL_DETAILS;
  }

  /** Returns whether a result fits into the journal or, if it is only a reference, the attempt. */
  boolean hasRoomFor(Deliver record) {
    // Before the plan, it is not known which of the results that were carried over will count.
    return record.isByReference()
        ? workers.plan().isEmpty()
            || record.bytes() <= ResultLimits.ONE_ATTEMPT - workers.placedBytes()
        : record.bytes() <= ResultLimits.IN_JOURNAL - bytes;
  }

  /** Returns whether this or an earlier attempt has refused a result with the given failure. */
  boolean hasRefused(StoredFailure refusal) {
    boolean trimMadeRoom =
        attempts.isTrimmed()
            && refusal.equals(ResultLimits.JOURNAL_FULL)
            && bytes <= ResultLimits.IN_JOURNAL - ResultLimits.IN_RECORD;
    return attempts.hadRefusal(refusal, number) && !trimMadeRoom;
  }

  /**
   * Returns the limits that have refused a result, and would probably refuse a worker's too.
   * Outside a job, a worker that has failed since may be back with a smaller result.
   */
  Set<Limit> limitsReachedFor(String worker, boolean inJob) {
    Set<Limit> reached = EnumSet.noneOf(Limit.class);
    if (hasRefused(ResultLimits.JOURNAL_FULL) && (inJob || !failedWhenFull.contains(worker))) {
      reached.add(Limit.JOURNAL);
    }
    if (hasRefused(ResultLimits.ATTEMPT_FULL)
        && workers.plan().isPresent()
        && ResultLimits.isNearlyFull(workers.placedBytes())) {
      reached.add(Limit.ATTEMPT);
    }
    return reached;
  }
}
