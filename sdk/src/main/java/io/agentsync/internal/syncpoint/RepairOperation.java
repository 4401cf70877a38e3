package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.DeadlineClock.Due;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import io.agentsync.model.NotRequiredException;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.UnknownSyncPointException;
import java.time.Duration;
import java.util.Optional;

/**
 * Forces, aborts or extends the open generation, or excuses an agent from it, on behalf of an
 * operator. A repair appends at most one record. Another record may end the generation first, so
 * the operation reads its record back, and the report says whether this repair took effect.
 *
 * @param store the location of the sync point, for messages
 * @param target the generation to repair; 0 for the open one
 * @param actor the operator
 * @param written the record that was appended; empty before that
 * @param deadlines what this process knows about the deadlines; empty to go by the records alone
 */
public record RepairOperation(
    String syncId,
    String store,
    SyncRepair repair,
    long target,
    String actor,
    Optional<Written> written,
    Optional<DeadlineClock> deadlines)
    implements Operation<RepairReport> {

  record Written(SyncRecord record, String op, long generation, SyncStatus before) {}

  public static RepairOperation of(String syncId, String store, SyncRepair repair, String actor) {
    return new RepairOperation(syncId, store, repair, 0, actor, Optional.empty(), Optional.empty());
  }

  /** Returns the same repair for that generation only. */
  public RepairOperation only(long generation) {
    return new RepairOperation(syncId, store, repair, generation, actor, written, deadlines);
  }

  /** Returns the same repair, with a clock that knows about jumps of the server's clock. */
  public RepairOperation timedBy(DeadlineClock clock) {
    return new RepairOperation(syncId, store, repair, target, actor, written, Optional.of(clock));
  }

  @Override
  public Step<RepairReport> next(SyncPoint point, Moment now, String freshOp) {
    if (written.isPresent()) {
      return confirm(point, written.get(), now);
    }
    if (point.removed().isPresent()) {
      // If a generation is open now, it is in the next journal.
      return new Step.Wait<>(this);
    }
    if (point.oldOutcomes().lacksNewest()) {
      return new Step.Recall<>(this);
    }
    Optional<EndedGeneration> archived = point.oldOutcomes().newestArchived();
    Optional<Generation> newest =
        point.newest().or(() -> archived.flatMap(point.oldOutcomes()::whole));
    if (newest.isEmpty() && archived.isPresent()) {
      return new Step.ReadAgain<>(archived.get(), this);
    }
    SyncStatus before =
        newest
            .map(generation -> SyncStatuses.status(syncId, generation, now))
            .or(() -> SyncStatuses.status(syncId, point, now))
            .orElseThrow(() -> new UnknownSyncPointException(syncId, store));
    requireCurrent(before.generation(), newest.flatMap(Generation::asPhase));
    Optional<Generation> open = point.open();
    Optional<SyncRecord> record = open.flatMap(it -> record(it, now, freshOp));
    return record.isEmpty()
        ? report(false, false, newest, before, before)
        : append(new Written(record.get(), freshOp, open.orElseThrow().number(), before));
  }

  /** Returns true for an extension: it is meant for a generation that is overdue, too. */
  @Override
  public boolean sparesOverdue() {
    return repair instanceof SyncRepair.Extend;
  }

  @Override
  public boolean countsArrivals() {
    return written.isEmpty()
        && (repair instanceof SyncRepair.Force || repair instanceof SyncRepair.Excuse);
  }

  @Override
  public RepairOperation restarted() {
    return new RepairOperation(syncId, store, repair, target, actor, Optional.empty(), deadlines);
  }

  /** At a phase, any attempt stands for its round, since the members retry by themselves. */
  private void requireCurrent(long newest, Optional<PhaseAttempt> phase) {
    if (target == 0 || target == newest) {
      return;
    }
    if (phase.isEmpty() || target > newest) {
      throw new AgentSyncException(
          "Nothing was changed: generation %d of \"%s\" in %s is not the latest. Check the state of generation %d before repairing it."
              .formatted(target, syncId, store, newest));
    }
    if (target < phase.get().firstAttempt()) {
      throw new AgentSyncException(
          "Nothing was changed: the team has completed the round of \"%s\" in %s that generation %d belongs to. The latest wait there is in round %d."
              .formatted(syncId, store, target, phase.get().round()));
    }
  }

  /** Returns the record that repairs the generation; empty if there is nothing to repair. */
  private Optional<SyncRecord> record(Generation open, Moment now, String op) {
    boolean leadless = open.asGather().filter(gather -> gather.plan().isEmpty()).isPresent();
    if (leadless && (repair instanceof SyncRepair.Force || repair instanceof SyncRepair.Excuse)) {
      throw new AgentSyncException(
          "Nothing was changed: the gather \"%s\" in %s has no lead yet, so no one is waiting. Start the lead, or abort the gather."
              .formatted(syncId, store));
    }
    long number = open.number();
    String nonce = open.nonce();
    Optional<String> reason = repair.reason();
    return switch (repair) {
      case SyncRepair.Excuse excuse -> excuse(open, excuse.agent(), now, op);
      case SyncRepair.Extend extend -> extend(open, extend.by(), now, op);
      case SyncRepair.Force _ ->
          Optional.of(
              new Force(op, number, nonce, actor, reason, Optional.empty(), Optional.empty(), now));
      case SyncRepair.Abort _ -> Optional.of(new Abort(op, number, nonce, actor, reason, now));
    };
  }

  private Optional<SyncRecord> excuse(Generation open, String agent, Moment now, String op) {
    if (!open.spec().required().contains(agent)) {
      throw new NotRequiredException(syncId, open.number(), agent, open.spec().required());
    }
    return open.missing().contains(agent)
        ? Optional.of(
            new Excuse(op, open.number(), open.nonce(), agent, actor, repair.reason(), now))
        : Optional.empty();
  }

  private Optional<SyncRecord> extend(Generation open, Duration by, Moment now, String op) {
    Due due = deadlines.orElseGet(DeadlineClock::new).next(open, now);
    if (due == null) {
      return Optional.empty();
    }
    boolean overdue = due.in().compareTo(Duration.ZERO) <= 0;
    String id = due.deadline().id();
    return Optional.of(
        new Extend(op, open.number(), open.nonce(), id, overdue, by, actor, repair.reason(), now));
  }

  private Step<RepairReport> append(Written mine) {
    return new Step.Append<>(
        mine.record(),
        new RepairOperation(syncId, store, repair, target, actor, Optional.of(mine), deadlines));
  }

  private Step<RepairReport> confirm(SyncPoint point, Written mine, Moment now) {
    Optional<Generation> repaired = point.generation(mine.generation());
    if (repaired.isEmpty()) {
      return append(mine);
    }
    Generation generation = repaired.get();
    boolean ended = generation.end().filter(end -> end.op().equals(mine.op())).isPresent();
    boolean changed = ended || generation.changedBy(mine.op());
    return !changed && generation.open() && stillApplies(generation, mine.record())
        ? append(mine)
        : report(
            changed, ended, repaired, mine.before(), SyncStatuses.status(syncId, generation, now));
  }

  /** Returns whether a record without effect was damaged, and is needed again. */
  private static boolean stillApplies(Generation open, SyncRecord record) {
    if (record instanceof Excuse excuse) {
      return open.missing().contains(excuse.agent());
    }
    return !(record instanceof Extend extend)
        || open.deadlines().stream().anyMatch(running -> running.id().equals(extend.judged()));
  }

  private Step<RepairReport> report(
      boolean changed,
      boolean ended,
      Optional<Generation> generation,
      SyncStatus before,
      SyncStatus after) {
    Optional<Integer> quorum = generation.map(Generation::spec).flatMap(Spec::quorum);
    return new Step.Done<>(new RepairReport(before, after, changed, ended, actor, quorum));
  }
}
