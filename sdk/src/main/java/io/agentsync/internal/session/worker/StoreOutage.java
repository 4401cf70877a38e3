package io.agentsync.internal.session.worker;

import static java.util.stream.Collectors.toSet;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.JournalAlteredException;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides which operations at a sync point fail when a worker's turn ends with a store error. The
 * other operations stay pending and are retried on the next turn, so agents can ride out a short
 * outage (SP-12).
 *
 * <ul>
 *   <li>If the store reports an error, such as an unreadable file, operations that still have steps
 *       to take fail immediately. Agents that have already arrived keep waiting until a second
 *       after their deadline.
 *   <li>If the store does not respond, agents wait for it until a second after their deadline. All
 *       other operations wait for ten seconds each.
 * </ul>
 */
final class StoreOutage {

  /**
   * Gives a failing store time to deliver the outcome, yet ends the wait within the limit of SP-12.
   */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** Long enough for a ZooKeeper ensemble to elect a new leader, in most cases. */
  private static final Duration LONGEST_OUTAGE = Duration.ofSeconds(10);

  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final OperationRunner operations;
  private final DeadlineClock deadlines;
  private final Map<PendingOperation<?>, Moment> cutOffSince = new HashMap<>();
  private final LastOutage last = new LastOutage();
  private @Nullable Moment lastGood;
  private @Nullable Moment busySince;
  private @Nullable Duration untilDeadlineWhenGood;
  private @Nullable Throwable lastFailure;

  StoreOutage(
      JournalFollower<SyncRecord, SyncPoint> journal,
      OperationRunner operations,
      DeadlineClock deadlines) {
    this.journal = journal;
    this.operations = operations;
    this.deadlines = deadlines;
  }

  /** Notes that the store works. */
  void good(SyncPoint point, Moment now) {
    lastGood = now;
    lastFailure = null;
    busySince = null;
    cutOffSince.clear();
    last.good(now);
    untilDeadlineWhenGood = untilDeadline(point, now);
  }

  /**
   * Fails the operations that cannot wait for the store any longer.
   *
   * @param longWait whether the thread has waited seconds for another process, not milliseconds
   */
  void failed(Throwable error, boolean longWait, Moment now) {
    BestEffort.report(error);
    if (error instanceof JournalAlteredException altered) {
      // The outcome of the open generation may have been among the lost records.
      operations.failActive(altered);
      operations.failWaiting(any -> true, altered);
      journal.abandon(journal.state().salvaged());
      return;
    }
    lastFailure = error;
    if (error instanceof StoreBusyException busy && !longWait) {
      busySince = busySince == null ? now : busySince;
      if (busySince.elapsedUntil(now).compareTo(JournalFollower.LOCK_TIMEOUT) >= 0) {
        refused(busy, now);
      }
    } else if (error instanceof StoreUnreachableException unreachable) {
      last.failed(
          operations.all().stream().flatMap(call -> call.arriving().stream()).collect(toSet()),
          now);
      notAnswered(unreachable, now);
    } else if (error instanceof AgentSyncException refusal) {
      refused(refusal, now);
    } else {
      // Such as a heap that is full for a moment: the journal is read again from its beginning.
      // Without Formatter, which stays unusable if the heap was full when it was first needed.
      notAnswered(
          new StoreException(
              journal.place(),
              "could not be read because of an unexpected error (" + error + ")",
              error),
          now);
    }
  }

  private void refused(AgentSyncException failure, Moment now) {
    operations.failActive(failure);
    boolean overdue = isGivenUp(journal.state(), now);
    operations.failWaiting(number -> overdue || !operations.isOpen(number), failure);
  }

  private void notAnswered(StoreException failure, Moment now) {
    SyncPoint point = journal.state();
    boolean hasDeadline = untilDeadline(point, now) != null || untilDeadlineWhenGood != null;
    Duration left = untilGivenUp(point, now);
    boolean overdue = hasDeadline && isGivenUp(point, now);
    for (PendingOperation<?> operation : operations.all()) {
      Duration cutOff = cutOffSince.computeIfAbsent(operation, first -> now).elapsedUntil(now);
      boolean waits = operation.waitsFor() > 0;
      // A deadline that had passed before a call began is not that call's deadline.
      boolean itsDeadline = waits || cutOff.plus(left).compareTo(GRACE) > 0;
      boolean tooLong = cutOff.compareTo(LONGEST_OUTAGE) >= 0 && !(waits && hasDeadline);
      if ((overdue && itsDeadline) || tooLong) {
        operations.fail(operation, failure);
        cutOffSince.remove(operation);
      }
    }
  }

  /** Returns why the last turn failed; null if it did not. */
  @Nullable Throwable failure() {
    return lastFailure;
  }

  /** Returns the record that ends a generation, with an outage as its cause if it is one. */
  SyncRecord explain(SyncRecord end, Generation open, Moment now) {
    return last.explain(
        end, open, deadlines.untilNext(open, now).orElse(Duration.ZERO).negated(), now);
  }

  /** Returns whether the agents stop waiting for a failing store: a second after their deadline. */
  private boolean isGivenUp(SyncPoint point, Moment now) {
    Duration left = untilGivenUp(point, now);
    return left.isZero() || left.isNegative();
  }

  /**
   * Returns the time until the next deadline; while the store fails, until the agents stop waiting
   * for it. Empty if that has passed, or there is no deadline.
   */
  Optional<Duration> untilDue(SyncPoint point, Moment now) {
    if (lastFailure == null) {
      // No process sends a notification when a closed journal has been removed.
      boolean closed = untilDeadlineWhenGood == null && point.removed().isPresent();
      return closed ? Optional.of(Duration.ZERO) : Optional.ofNullable(untilDeadlineWhenGood);
    }
    return Optional.of(untilGivenUp(point, now)).filter(left -> !left.isNegative());
  }

  private Duration untilGivenUp(SyncPoint point, Moment now) {
    Duration left = untilDeadline(point, now);
    if (left == null) {
      Duration sinceGood = lastGood == null ? GRACE : lastGood.until(now).orElse(GRACE);
      left =
          (untilDeadlineWhenGood == null ? Duration.ZERO : untilDeadlineWhenGood).minus(sinceGood);
    }
    return left.plus(GRACE);
  }

  /** Returns the time until the next deadline; null if none runs. */
  @Nullable Duration untilDeadline(SyncPoint point, Moment now) {
    Generation open = point.open().orElse(null);
    return open == null ? null : deadlines.untilNext(open, now).orElse(null);
  }
}
