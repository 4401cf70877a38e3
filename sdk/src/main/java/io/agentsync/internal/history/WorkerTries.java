package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.GatherRecord.Start;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.internal.syncpoint.Success;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.JobStory.Fault;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.report.JobStory.Work.State;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Pairs the starts of workers with their deliveries, in one attempt of a gather. */
final class WorkerTries {
  private final Map<String, Instant> running = new LinkedHashMap<>();
  private final Map<String, List<Work>> ended = new LinkedHashMap<>();
  private final Set<String> seen = new HashSet<>();

  void start(Start record) {
    if (seen.add(record.op())) {
      running.put(record.agent(), record.at().wall());
    }
  }

  /** Returns false if the delivery only repeats an earlier one. */
  boolean deliver(Deliver record, Gather gather) {
    Delivery.Status receipt = gather.receipt(record.op()).orElse(null);
    if (!seen.add(record.op())
        || receipt == null
        || receipt == Delivery.Status.ALREADY_DELIVERED
        || (receipt == Delivery.Status.TOO_LARGE && record.optional())
        || (receipt == Delivery.Status.LATE && gather.succeeded().contains(record.agent()))) {
      return false;
    }
    Instant at = record.at().wall();
    Optional<WorkerFailure> failure =
        (receipt == Delivery.Status.TOO_LARGE ? Optional.of(record.refusal()) : record.failure())
            .map(StoredFailure::failure);
    if (failure.isPresent()) {
      end(
          record.agent(),
          State.FAILED,
          at,
          Optional.empty(),
          Optional.of(fault(at, failure.get(), record.detail())));
    } else {
      end(
          record.agent(),
          receipt == Delivery.Status.LATE ? State.LATE : State.DELIVERED,
          at,
          record.payload(),
          Optional.empty());
    }
    return true;
  }

  /** The stored message includes an exception, and what a command has printed before its exit. */
  private static Fault fault(Instant at, WorkerFailure failure, ErrorDetail detail) {
    boolean isComplete = failure.exitCode().isPresent() || detail.rootException().isPresent();
    return new Fault(
        at,
        failure.message(),
        detail,
        Optional.of(failure.message()),
        isComplete ? Optional.empty() : detail.errorLine());
  }

  void lose(Lose record) {
    Instant at = record.at().wall();
    if (seen.add(record.op())) {
      end(
          record.agent(),
          State.LOST,
          at,
          Optional.empty(),
          Optional.of(
              new Fault(
                  at,
                  record.reason(),
                  ErrorDetail.NONE,
                  Optional.of(record.reason()),
                  Optional.empty())));
    }
  }

  private void end(
      String worker,
      State state,
      Instant at,
      Optional<StoredPayload> result,
      Optional<Fault> fault) {
    Instant start = running.remove(worker);
    ended
        .computeIfAbsent(worker, any -> new ArrayList<>())
        .add(
            new Work(
                worker,
                state,
                start == null ? at : start,
                at,
                start != null,
                false,
                result,
                fault));
  }

  Set<String> workers() {
    Set<String> workers = new LinkedHashSet<>(ended.keySet());
    workers.addAll(running.keySet());
    return workers;
  }

  /** Returns all tries, and an entry for each worker that has made none. */
  List<Work> until(Instant to, Gather gather, WaitStatus point) {
    GatherStatus status = point.gather().orElseThrow();
    Set<String> workers = workers();
    workers.addAll(point.status().required());
    List<Work> all = new ArrayList<>();
    for (String worker : workers) {
      List<Work> tries = ended.getOrDefault(worker, List.of());
      boolean unfinished =
          !status.succeeded().contains(worker) && (tries.isEmpty() || running.containsKey(worker));
      for (int i = 0; i < tries.size(); i++) {
        Work it = tries.get(i);
        State state =
            it.state() == State.DELIVERED && status.unexpected().contains(worker)
                ? State.UNEXPECTED
                : it.state();
        all.add(
            new Work(
                worker,
                state,
                it.from(),
                it.to(),
                it.started(),
                unfinished || i + 1 < tries.size(),
                it.result(),
                it.fault()));
      }
      if (unfinished) {
        all.add(
            new Work(
                worker,
                withoutDelivery(worker, point),
                running.getOrDefault(worker, to),
                to,
                running.containsKey(worker),
                false,
                Optional.empty(),
                Optional.empty()));
      }
    }
    Instant opened = gather.openedAt().wall();
    for (Success it : gather.successesAfter(0)) {
      if (!ended.containsKey(it.worker())) {
        all.add(
            new Work(
                it.worker(),
                State.KEPT,
                opened,
                opened,
                false,
                false,
                it.result(),
                Optional.empty()));
      }
    }
    return all;
  }

  private static State withoutDelivery(String worker, WaitStatus point) {
    if (point.status().excused().contains(worker)) {
      return State.EXCUSED;
    }
    // A lead that has stopped waiting still needs the result when it comes back.
    boolean abandoned = point.standing() == WaitStatus.Standing.ABANDONED;
    if (!(abandoned ? point.status().missing() : point.missing()).contains(worker)) {
      return State.NOT_NEEDED;
    }
    return point.status().open() ? State.AWAITED : State.MISSING;
  }
}
