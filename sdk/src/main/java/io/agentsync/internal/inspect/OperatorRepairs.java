package io.agentsync.internal.inspect;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.watch.EarlierBoots;
import io.agentsync.internal.session.watch.Overtime;
import io.agentsync.internal.syncpoint.DeadWaiters;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.thread.Threads;
import io.agentsync.internal.view.CombinedStore;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.WaitRepair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Repairs sync points in the name of an operator, or previews a repair (SP-16). */
public record OperatorRepairs(
    JournalStore store,
    StoreInspector storeInspector,
    StoreHandle sessionHandle,
    TimeSource time,
    String operator) {

  private static final String PREVIEW = "preview";

  private static final Duration NEXT_ATTEMPT = PhaseAttempt.LONGEST_INTERVAL.plusSeconds(1);
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** Repairs a generation; 0 for the open one. */
  public WaitRepair repair(JournalName point, long generation, SyncRepair how) {
    WaitRepair first = repairOnce(point, generation, how);
    WaitRepair last = first;
    // Without a number, the command means the round that it has found.
    long target = generation == 0 ? first.report().after().generation() : generation;
    for (long left = NEXT_ATTEMPT.dividedBy(PAUSE); left > 0 && isBetweenAttempts(last); left--) {
      Threads.pause(PAUSE.toNanos());
      last = repairOnce(point, target, how);
    }
    return last;
  }

  private WaitRepair repairOnce(JournalName point, long generation, SyncRepair how) {
    Subject found = storeInspector.subject(point);
    RepairReport report =
        sessionHandle
            .session()
            .run(SyncSpaces.locate(store, point), operation(point, generation, how))
            .inRun(point.space().run());
    return describe(report.foundAs(found.status()), found);
  }

  /** Returns whether a repair has come just when the members of a team are about to wait again. */
  private boolean isBetweenAttempts(WaitRepair repair) {
    SyncStatus after = repair.report().after();
    return !repair.report().effective()
        && repair.found().phase().isPresent()
        && after.outcome().filter(PhaseAttempt::isRepeatedAfter).isPresent()
        && after
            .endedAt()
            .filter(end -> end.plus(NEXT_ATTEMPT).isAfter(time.now().wall()))
            .isPresent();
  }

  /** Returns what a repair would do now, and writes nothing. */
  public WaitRepair preview(JournalName point, long generation, SyncRepair how) {
    Subject found = storeInspector.subject(point);
    RepairReport report =
        preview(new CombinedStore(store), operation(point, generation, how), point, time.now());
    return describe(report.inRun(point.space().run()), found);
  }

  /**
   * Takes the steps of a repair on a copy of the state that no other process sees.
   *
   * @throws io.agentsync.model.UnknownSyncPointException if there is no such sync point
   */
  static RepairReport preview(
      JournalStore store, RepairOperation repair, JournalName name, Moment now) {
    SyncPoint point =
        new SyncPointReader(store).read(name).map(Reading::state).orElseGet(SyncPoint::new);
    // The reader has already added what is left of earlier journals.
    point.oldOutcomes().recall(List.of(), SyncRecord.Head.FIRST);
    Optional<SyncStatus> found = SyncStatuses.status(repair.syncId(), point, now);
    point.open().ifPresent(open -> withdrawDead(store, name, point, open, repair, now));
    point
        .open()
        .flatMap(open -> endBefore(store, name, open, repair, now))
        .ifPresent(point::accept);
    Step<RepairReport> step = repair.next(point, now, PREVIEW);
    if (step instanceof Step.Append<RepairReport> append) {
      point.accept(append.record());
      step = append.then().next(point, now, PREVIEW);
    }
    if (step instanceof Step.Done<RepairReport> done) {
      return found.map(done.result()::foundAs).orElse(done.result());
    }
    throw new IllegalStateException(
        "a repair may append only one record, but the next step is " + step);
  }

  /** Withdraws the dead arrivals if the repair or the deadline would count them (SP-26). */
  private static void withdrawDead(
      JournalStore store,
      JournalName name,
      SyncPoint point,
      Generation open,
      RepairOperation repair,
      Moment now) {
    if (repair.countsArrivals()
        || (!repair.sparesOverdue() && new Overtime(store, name).judge(open, now).isPresent())) {
      List<Arrive> waiting =
          DeadWaiters.of(open, PREVIEW).map(DeadWaiters::others).orElse(List.of());
      SignsOfLifeReader sessions = new SignsOfLifeReader(store);
      sessions.prefetch(waiting.stream().flatMap(it -> it.session().stream()).toList());
      waiting.stream()
          .filter(it -> sessions.ofArrivals().isDead(it.session().orElseThrow()))
          .forEach(it -> point.accept(Withdraw.ofDead(open, it, PREVIEW + "-" + it.op(), now)));
    }
  }

  /** Returns the record that ends a generation before it can be repaired (SP-12, SP-14). */
  private static Optional<SyncRecord> endBefore(
      JournalStore store, JournalName name, Generation open, RepairOperation repair, Moment now) {
    Optional<SyncRecord> overdue =
        repair.sparesOverdue()
            ? Optional.empty()
            : new Overtime(store, name)
                .judge(open, now)
                .map(passed -> open.endAtDeadline(passed, PREVIEW + "-timeout", now));
    return overdue.or(() -> new EarlierBoots(store).end(open, PREVIEW + "-abort", now));
  }

  private RepairOperation operation(JournalName point, long generation, SyncRepair how) {
    String place = point.space().in(store.location());
    return RepairOperation.of(point.id(), place, how, operator).only(generation);
  }

  private WaitRepair describe(RepairReport report, Subject found) {
    return new WaitRepair(
        report,
        storeInspector.statusOf(found),
        found.past().usage().sendersAmong(found.status().missing()));
  }
}
