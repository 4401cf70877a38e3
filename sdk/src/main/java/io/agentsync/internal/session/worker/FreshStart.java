package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.watch.ArrivalHold;
import io.agentsync.internal.session.watch.RestartMonitor;
import io.agentsync.internal.session.watch.RestartMonitor.Held;
import io.agentsync.internal.session.watch.RestartMonitor.Leftovers;
import io.agentsync.internal.session.watch.RestartMonitor.Verdict;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** Carries out what {@link RestartMonitor} decides, before a worker's operations take a step. */
final class FreshStart {

  private final SessionContext context;
  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final OperationRunner operations;
  private final RestartMonitor restarts;
  private final DeadlineClock deadlines;
  private final Runnable poll;

  /** How many withdrawals have been handled, which saves each turn a scan of all calls. */
  private final Map<Barrier, Integer> handled = new WeakHashMap<>();

  /** The hold for which calls are waiting, or have last waited. */
  private @Nullable ArrivalHold hold;

  private long holdEndsAt;

  /**
   * Creates the instance of a worker.
   *
   * @param poll has the worker take a turn
   */
  FreshStart(
      SessionContext context,
      JournalFollower<SyncRecord, SyncPoint> journal,
      OperationRunner operations,
      RestartMonitor restarts,
      DeadlineClock deadlines,
      Runnable poll) {
    this.deadlines = deadlines;
    this.poll = poll;
    this.context = context;
    this.journal = journal;
    this.operations = operations;
    this.restarts = restarts;
  }

  /** Returns whether {@link #prepareArrivals} has to come before the next arrival. */
  boolean isDue() {
    return operations.anyActive() && restarts.isDue(journal.state(), operations);
  }

  /**
   * Withdraws the arrivals of an earlier start if a call proves one, or holds that call back.
   *
   * @return whether this has asked the store
   */
  boolean prepareArrivals() {
    releaseIfHoldIsOver();
    if (!isDue()) {
      return false;
    }
    Verdict verdict = restarts.judge(journal.state(), operations.newCalls());
    if (verdict instanceof Held held) {
      hold = held.hold();
      held.hold().whenSettled(poll);
      operations.hold(held.callers());
    } else {
      withdraw(((Leftovers) verdict).arrivals());
    }
    if (releaseIfHoldIsOver()) {
      // The sessions may have expired since they were read. An ended hold is not repeated.
      prepareArrivals();
    }
    return true;
  }

  private boolean releaseIfHoldIsOver() {
    if (hold == null || !operations.anyHeld()) {
      return false;
    }
    Duration left =
        hold.timeLeft(
                journal.state(),
                operations.timeToHold(),
                open -> deadlines.untilNext(open, context.time().now()))
            .orElse(null);
    if (left == null) {
      hold.end();
      operations.releaseHeld();
      return true;
    }
    holdEndsAt = context.ticker().nanos() + left.toNanos();
    return false;
  }

  /** Returns when the held calls have to continue; empty if none is held. */
  Optional<Duration> untilEndOfHold() {
    return operations.anyHeld()
        ? Optional.of(Duration.ofNanos(holdEndsAt - context.ticker().nanos()))
        : Optional.empty();
  }

  private void withdraw(List<Arrive> leftovers) {
    Barrier open = (Barrier) journal.state().open().orElseThrow();
    List<Arrive> left = new ArrayList<>(leftovers);
    int lost = 0;
    while (!left.isEmpty() && journal.state().open().orElse(null) == open && !journal.over()) {
      List<SyncRecord> records = new ArrayList<>();
      for (Arrive arrival : left.subList(0, Math.min(left.size(), RecordBatch.MOST_RECORDS))) {
        records.add(
            Withdraw.afterRestart(open, arrival, context.ids().next(), context.time().now()));
      }
      journal.appendAndRead(records);
      if (!left.removeIf(it -> !open.counts(it)) && ++lost == JournalFollower.MOST_APPENDS) {
        throw journal.losesRecords();
      }
    }
  }

  /**
   * Resumes the calls whose arrivals a new start has withdrawn while this process was cut off. They
   * arrive again, unless that would be on behalf of the agent's successor.
   */
  void resumeCutOff() {
    for (Generation generation : journal.state().generations()) {
      if (generation instanceof Barrier barrier
          && !barrier.supersededArrivals().isEmpty()
          && barrier.supersededArrivals().size() != handled.getOrDefault(barrier, 0)) {
        operations.all().forEach(call -> resumeIfSuperseded(call, barrier));
        handled.put(barrier, barrier.supersededArrivals().size());
      }
    }
  }

  private void resumeIfSuperseded(PendingOperation<?> call, Barrier barrier) {
    Arrive own = Optional.ofNullable(call.claim()).flatMap(barrier::superseded).orElse(null);
    if (own != null && restarts.isReplaced(own)) {
      operations.giveUp(call);
    } else if (own != null) {
      operations.activate(call);
    }
  }
}
