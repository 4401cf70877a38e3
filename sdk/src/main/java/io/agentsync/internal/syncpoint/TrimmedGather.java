package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Carry;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Inputs;
import io.agentsync.internal.syncpoint.GatherRecord.Reopen;
import io.agentsync.internal.syncpoint.OriginRecord.Called;
import io.agentsync.internal.syncpoint.OriginRecord.LaterFormat;
import io.agentsync.internal.syncpoint.OriginRecord.MadeFrom;
import io.agentsync.internal.syncpoint.OriginRecord.Revise;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.syncpoint.Workers.Fate;
import io.agentsync.model.Moment;
import io.agentsync.model.report.Origin;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/**
 * Writes the records of a gather without its outdated attempts (JOB-15). The attempts that stay
 * keep their own records and numbers, and {@link Carry} records stand for those before them.
 */
public final class TrimmedGather {

  /** This many display names of the greatest length fit into a record. */
  private static final int NAMES_AT_ONCE = 100;

  private final Gather whole;
  private final OutdatedAttempts outdated;
  private final SyncPoint before = new SyncPoint();
  private final SyncPoint after = new SyncPoint();
  private final List<SyncRecord> records = new ArrayList<>();

  private TrimmedGather(Gather whole, OutdatedAttempts outdated) {
    this.whole = whole;
    this.outdated = outdated;
  }

  /**
   * Returns the records of the trimmed journal. Those that stay unchanged are the same objects.
   *
   * @param whole the newest attempt that the records lead to
   */
  public static List<SyncRecord> of(
      List<SyncRecord> records, Gather whole, OutdatedAttempts outdated) {
    TrimmedGather trimmed = new TrimmedGather(whole, outdated);
    records.forEach(trimmed::take);
    trimmed.restoreOrders();
    return trimmed.records;
  }

  /** Returns whether a trimmed gather has all that it should, with the same outcomes. */
  public static boolean agrees(Gather trimmed, Gather whole, OutdatedAttempts outdated) {
    Map<String, Optional<StoredPayload>> results = whole.results().allResults();
    outdated.results().forEach(results::remove);
    return trimmed.number() == whole.number()
        && trimmed.attempts().get(0).number() == outdated.keepFrom()
        && trimmed.results().allResults().equals(results)
        && trimmed.attempts().stream()
            .allMatch(it -> outcome(it).equals(outcome(whole.attempt(it.number()).orElseThrow())));
  }

  private static List<Object> outcome(Gather attempt) {
    return List.of(
        attempt.end(),
        attempt.plan(),
        attempt.lastOp(),
        attempt.dismissal(),
        attempt.leads.collectors(),
        attempt.storedFailures(),
        attempt.statedFanOut(),
        attempt.hasBegun() ? List.copyOf(attempt.payloads().entrySet()) : List.of());
  }

  private void take(SyncRecord record) {
    boolean keeping = outdated.attempts() == 0 || !records.isEmpty();
    if (keeping) {
      keep(record);
    }
    before.accept(record);
    if (!keeping && record instanceof Reopen reopen && before.nextNumber() > outdated.keepFrom()) {
      begin(reopen, before.gather().orElseThrow());
    }
  }

  private void keep(SyncRecord record) {
    if (record instanceof Deliver it
        && !before.gather().stream().allMatch(to -> to.room.hasRoomFor(it))) {
      // The shorter journal would have room for it, which would change the outcome.
      if (!it.optional()) {
        add(failure(it.op(), it.agent(), it.refusal(), it.at()));
      }
    } else if (!(record instanceof Removed || record instanceof Called || isOldReplay(record))) {
      add(record);
    }
  }

  private boolean isOldReplay(SyncRecord record) {
    return record instanceof Collect it
        && it.run().filter(run -> run.within().isBefore(outdated.runBegan())).isPresent()
        && after.attempt(it.attempt()).filter(known -> known.collectedBy(it.agent())).isPresent();
  }

  /** Writes what the oldest attempt that stays has begun with. */
  private void begin(Reopen record, Gather oldest) {
    add(
        new Head(
            before.epoch(),
            oldest.number() - 1,
            before.completed(),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.of(oldest.queries().firstOpenedAt().wall()),
            PhaseState.NONE));
    add(record);
    Set<String> left = outdated.workersLeft(whole);
    oldest
        .attempts
        .results
        .in(oldest.number())
        .filter(it -> !outdated.results().contains(it.worker))
        .forEach(it -> carry(oldest, it.worker, it.fate, it.first));
    Map<String, Origins.Held> held = new TreeMap<>(oldest.origins().held);
    held.keySet().retainAll(left);
    held.forEach((worker, it) -> carry(oldest, worker, it.fate(), it.first()));
    oldest
        .origins()
        .worksToKeep(it -> left.contains(it) || !oldest.attempts.hadWorker(it, oldest.number()))
        .forEach(it -> add(new MadeFrom(op(), it.worker(), Origin.of(it.work()), record.at())));
    acceptedBefore(oldest)
        .forEach((worker, failure) -> {
          if (left.contains(worker)) {
            add(
                new Carry(
                    failure(op(), worker, failure, record.at()), oldest.commandOf(worker), false));
          }
        });
    for (Set<String> workers : OriginOperations.portions(held.keySet())) {
      add(new LaterFormat(op(), record.at()));
      add(new Revise(op(), oldest.number(), Revise.How.HOLD, workers, record.at()));
    }
    List<List<String>> pages =
        oldest.displayNames().keySet().stream()
            .filter(left::contains)
            .sorted()
            .gather(Gatherers.windowFixed(NAMES_AT_ONCE))
            .toList();
    for (List<String> page : pages) {
      Map<String, String> names = new HashMap<>();
      page.forEach(worker -> names.put(worker, oldest.displayNames().getOrDefault(worker, "")));
      addInputs(oldest, new InputChanges(List.of(), names));
    }
  }

  private void carry(Gather oldest, String worker, Fate fate, FirstResult first) {
    Moment at = new Moment(first.at(), Optional.empty(), 0);
    Deliver success = new Deliver(op(), worker, fate.result(), fate.bytes(), Optional.empty(), at);
    add(new Carry(success, oldest.commandOfResult(worker), outdated.pinned().contains(worker)));
    OriginOperations.parts(oldest.origins().of(worker))
        .forEach(part -> add(new MadeFrom(op(), worker, part, at)));
  }

  /** A program accepts failures when it returns, which may be after the next attempt has begun. */
  private Map<String, StoredFailure> acceptedBefore(Gather oldest) {
    Map<String, StoredFailure> accepted = new TreeMap<>(oldest.queries().acceptedFailures());
    for (Gather earlier : oldest.attempts()) {
      Gather inTheEnd = whole.attempt(earlier.number()).orElseThrow();
      if (earlier.number() < oldest.number()
          && earlier.dismissal().isEmpty()
          && inTheEnd.dismissal().isPresent()) {
        accepted.putAll(inTheEnd.storedFailures());
      }
    }
    accepted.keySet().removeAll(oldest.redone());
    return accepted;
  }

  /** An attempt may have had the order of its inputs from one that is trimmed (JOB-14). */
  private void restoreOrders() {
    for (Gather attempt : after.gather().map(Gather::attempts).orElse(List.of())) {
      List<String> order =
          whole.attempt(attempt.number()).map(Gather::inputOrder).orElse(List.of());
      if (!order.equals(attempt.inputOrder())) {
        List<String> sorted = order.stream().sorted().toList();
        List<Integer> positions =
            order.stream().map(it -> Collections.binarySearch(sorted, it)).toList();
        addInputs(attempt, new InputChanges(positions, Map.of()));
      }
    }
  }

  private void addInputs(Gather attempt, InputChanges changes) {
    add(new Inputs(op(), attempt.number(), End.BY_CLEANUP, changes, attempt.openedAt()));
  }

  private static Deliver failure(String op, String worker, StoredFailure failure, Moment at) {
    return new Deliver(op, worker, Optional.empty(), 0, Optional.of(failure), at);
  }

  /** Differs from the IDs of earlier trims, whose records may still be in the journal. */
  private String op() {
    return "trim-" + outdated.keepFrom() + "-" + records.size();
  }

  private void add(SyncRecord record) {
    records.add(record);
    after.accept(record);
  }
}
