package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.watch.RestartMonitor;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;

/** Carries out what {@link RestartMonitor} decides, before a worker's operations take a step. */
final class FreshStart {

  private final SessionContext context;
  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final OperationRunner operations;
  private final RestartMonitor restarts;

  /** How many withdrawals have been handled, which saves each turn a scan of all calls. */
  private final Map<Barrier, Integer> handled = new WeakHashMap<>();

  FreshStart(
      SessionContext context,
      JournalFollower<SyncRecord, SyncPoint> journal,
      OperationRunner operations,
      RestartMonitor restarts) {
    this.context = context;
    this.journal = journal;
    this.operations = operations;
    this.restarts = restarts;
  }

  /** Returns whether {@link #withdrawLeftovers} has to come before the next arrival. */
  boolean isDue() {
    return operations.anyActive() && restarts.isDue(journal.state(), operations);
  }

  /** Withdraws the arrivals of an earlier start, if a call that has just begun proves one. */
  void withdrawLeftovers() {
    Barrier open = (Barrier) journal.state().open().orElseThrow();
    List<Arrive> left = new ArrayList<>(restarts.leftovers(journal.state(), operations.newCalls()));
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
