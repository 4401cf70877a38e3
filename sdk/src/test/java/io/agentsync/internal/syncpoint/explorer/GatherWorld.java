package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.DeliverOperation;
import io.agentsync.internal.syncpoint.DeliverOperation.Content;
import io.agentsync.internal.syncpoint.DiscardOperation;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.RemovedGenerations;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One state of a gather's journal and its processes, and the states that can follow. Every process
 * reads and appends in separate steps, so any records can come between the two.
 *
 * @param pending the records of the timer, the loss monitor and the cleanup that are on their way
 * @param replies what the calls have returned so far
 * @param crashes how many more processes may be killed
 */
record GatherWorld(
    List<SyncRecord> journal,
    List<Caller> callers,
    Set<SyncRecord> pending,
    Set<Reply> replies,
    int crashes) {

  private static final Moment NOW = new Moment(Instant.EPOCH, Optional.empty(), 0);

  /** What can happen besides the calls. The last two break a rule on purpose. */
  enum Hazard {
    DEADLINE,
    LOSS,
    CANCEL,
    CLEANUP,
    CLEANUP_BY_AGE,
    LOSS_IGNORES_RESTARTS,
    CLEANUP_IGNORES_LEADS
  }

  /**
   * A process that makes calls one after another. After a restart it makes them again.
   *
   * @param current the call in progress; null if the process is dead or finished
   * @param writing the record that it has decided on, but not appended yet
   * @param afterTheEnd whether its call began when the gather had already ended
   */
  record Caller(
      String name,
      List<Operation<?>> calls,
      int life,
      int call,
      Operation<?> current,
      SyncRecord writing,
      boolean afterTheEnd) {

    static Caller of(String name, Operation<?>... calls) {
      return new Caller(name, List.of(calls), 0, -1, null, null, false).at(0);
    }

    /** Begins a call. A result names the life that made it, so that all results differ. */
    Caller at(int index) {
      Operation<?> next = index < calls.size() ? calls.get(index) : null;
      if (next instanceof DeliverOperation it
          && it.content().flatMap(Content::result).isPresent()) {
        Content own = new Content(SyncRecordCodec.payload("w", name + life), 1, Optional.empty());
        next = DeliverOperation.of(it.worker(), it.scope(), Optional.of(own));
      }
      return new Caller(name, calls, life, index, next, null, false);
    }

    Caller with(Operation<?> operation, SyncRecord record, boolean late) {
      return new Caller(name, calls, life, call, operation, record, late);
    }

    boolean dead() {
      return current == null && call < calls.size();
    }
  }

  /** The result of a call, which is the exception's message if the call was refused. */
  record Reply(Operation<?> call, Object result, boolean afterTheEnd) {}

  SyncPoint fold() {
    SyncPoint point = SyncPoint.startingAt(Head.FIRST);
    journal.forEach(point::accept);
    return point;
  }

  /** Returns the states that follow if nothing goes wrong. */
  List<GatherWorld> progress(Set<Hazard> hazards) {
    List<GatherWorld> next = new ArrayList<>();
    for (Caller caller : callers) {
      if (caller.writing() != null) {
        next.add(
            appended(caller.writing())
                .with(caller.with(caller.current(), null, caller.afterTheEnd())));
      } else if (caller.current() != null) {
        views().forEach(view -> step(caller, caller.current(), view).ifPresent(next::add));
      }
    }
    for (SyncRecord record : pending) {
      Set<SyncRecord> rest = new HashSet<>(pending);
      rest.remove(record);
      SyncRecord landed =
          record instanceof Lose it && hazards.contains(Hazard.LOSS_IGNORES_RESTARTS)
              ? lose(fold().gather().orElseThrow(), it.agent())
              : record;
      next.add(new GatherWorld(journal, callers, rest, replies, crashes).appended(landed));
    }
    fold().gather().stream()
        .filter(any -> pending.isEmpty())
        .flatMap(gather -> decisions(gather, hazards))
        .filter(record -> !pending.contains(record) && !journal.contains(record))
        .map(record -> new GatherWorld(journal, callers, plus(pending, record), replies, crashes))
        .forEach(next::add);
    return next;
  }

  /** Returns the states that follow from a kill, a restart or a cancellation. */
  List<GatherWorld> accidents(Set<Hazard> hazards) {
    List<GatherWorld> next = new ArrayList<>();
    for (Caller it : callers) {
      if (it.dead()) {
        next.add(
            with(new Caller(it.name(), it.calls(), it.life() + 1, 0, null, null, false).at(0)));
      } else if (it.current() != null && crashes > 0) {
        GatherWorld fewer = new GatherWorld(journal, callers, pending, replies, crashes - 1);
        next.add(fewer.with(it.with(null, null, false)));
      }
      if (hazards.contains(Hazard.CANCEL)
          && it.writing() == null
          && it.current() instanceof LeadOperation lead) {
        next.add(with(it.with(lead.givenUp(), null, it.afterTheEnd())));
      }
    }
    return next;
  }

  /** After a cleanup, a process reads either the closed journal or the tombstone and history. */
  private List<SyncPoint> views() {
    SyncPoint point = fold();
    if (!point.closed()) {
      return List.of(point);
    }
    RemovedGenerations history = new RemovedGenerations();
    history.add(point);
    SyncPoint next = SyncPoint.startingAt(point.successor());
    next.oldOutcomes().recall(history.generations(), Head.FIRST);
    next.oldOutcomes().remember(point.gather().orElseThrow());
    return List.of(point, next);
  }

  private <T> Optional<GatherWorld> step(Caller caller, Operation<T> operation, SyncPoint view) {
    boolean first = operation.equals(caller.at(caller.call()).current());
    boolean late =
        first ? fold().gather().filter(it -> !it.open()).isPresent() : caller.afterTheEnd();
    String stage =
        operation instanceof LeadOperation it ? it.stage() + "" + it.givenUpAlready() : "";
    String op =
        "%s.%d.%d.%s.%s".formatted(caller.name(), caller.life(), caller.call(), stage, first);
    Object result;
    try {
      Step<T> step = operation.next(view, NOW, op);
      if (step instanceof Step.Append<T> append) {
        return Optional.of(with(caller.with(append.then(), append.record(), late)));
      }
      if (step instanceof Step.Wait<T> wait) {
        return Optional.of(with(caller.with(wait.then(), null, late))).filter(it -> !equals(it));
      }
      result = ((Step.Done<T>) step).result();
    } catch (InvalidRequestException refused) {
      result = refused.getMessage();
    }
    Set<Reply> more = plus(replies, new Reply(caller.at(caller.call()).current(), result, late));
    return Optional.of(
        new GatherWorld(journal, callers, pending, more, crashes)
            .with(caller.at(caller.call() + 1)));
  }

  /** Returns what the timer, the loss monitor and the cleanup would write now. */
  private Stream<SyncRecord> decisions(Gather gather, Set<Hazard> hazards) {
    List<SyncRecord> records = new ArrayList<>();
    if (hazards.contains(Hazard.DEADLINE)) {
      gather.deadlines().forEach(it -> records.add(gather.endAtDeadline(it, "timeout", NOW)));
    }
    if (hazards.contains(Hazard.LOSS) && gather.open() && gather.plan().isPresent()) {
      callers.stream()
          .filter(it -> it.dead() && gather.missing().contains(it.name()))
          .forEach(it -> records.add(lose(gather, it.name())));
    }
    boolean byAge = hazards.contains(Hazard.CLEANUP_BY_AGE);
    if (byAge
        && gather.plan().isEmpty()
        && new DiscardOperation(gather.lastOp()).next(fold(), NOW, "discard")
            instanceof Step.Append<Boolean> discard) {
      records.add(discard.record());
    }
    if (byAge
        || hazards.contains(Hazard.CLEANUP_IGNORES_LEADS)
        || (hazards.contains(Hazard.CLEANUP) && gather.queries().collected())) {
      fold().closing(false, any -> true, "removed", NOW).ifPresent(records::add);
    }
    return records.stream();
  }

  private static Lose lose(Gather gather, String worker) {
    Optional<String> start = gather.startOf(worker);
    return new Lose("lose." + worker + start, 1, worker, start, "died", NOW);
  }

  /** Returns whether the process that wrote a start is still running. */
  boolean isRunning(Start start) {
    return callers.stream()
        .anyMatch(it -> !it.dead() && start.op().startsWith(it.name() + "." + it.life() + "."));
  }

  private GatherWorld appended(SyncRecord record) {
    SyncPoint point = fold();
    // Leaving out the records that have no effect saves most states.
    boolean ignored =
        point.closed()
            || (point.open().isEmpty()
                && (record instanceof Timeout
                    || record instanceof Lose
                    || record instanceof Withdraw));
    List<SyncRecord> longer =
        ignored ? journal : Stream.concat(journal.stream(), Stream.of(record)).toList();
    return new GatherWorld(longer, callers, pending, replies, crashes);
  }

  private GatherWorld with(Caller changed) {
    List<Caller> all =
        callers.stream().map(it -> it.name().equals(changed.name()) ? changed : it).toList();
    return new GatherWorld(journal, all, pending, replies, crashes);
  }

  private static <T> Set<T> plus(Set<T> set, T more) {
    Set<T> all = new HashSet<>(set);
    all.add(more);
    return all;
  }
}
