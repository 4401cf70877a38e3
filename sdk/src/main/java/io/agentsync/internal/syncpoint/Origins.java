package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Workers.Fate;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a gather knows about how its results were made, and the results that it holds back because
 * they may be outdated (JOB-16). All attempts share one instance.
 */
public final class Origins {

  /** A success that counts in no attempt, until it is kept or dropped. */
  record Held(Fate fate, FirstResult first) {}

  private record Call(StageCall call, Set<String> workers, Instant at) {}

  final Map<String, Held> held = new HashMap<>();

  private final Map<String, Origin> byWorker = new HashMap<>();

  /** The calls of the newest run that has made any. */
  private final List<Call> calls = new ArrayList<>();

  private Optional<Instant> firstOutdatedCall = Optional.empty();

  /** Returns the origin of a worker's result, as far as it is known. */
  public Origin of(String worker) {
    return byWorker.getOrDefault(worker, Origin.NONE);
  }

  /** Returns the workers whose results are held back. */
  public Set<String> heldWorkers() {
    return Collections.unmodifiableSet(held.keySet());
  }

  /** Returns the last call by which a run has received the result of a worker. */
  public Optional<StageCall> callOf(long run, String worker) {
    for (int i = calls.size() - 1; i >= 0; i--) {
      Call each = calls.get(i);
      if (each.call().run() == run && each.workers().contains(worker)) {
        return Optional.of(each.call());
      }
    }
    return Optional.empty();
  }

  /** Returns whether the journal has a call from before a time that a later run has outdated. */
  public boolean hasOutdatedCall(Instant before) {
    return firstOutdatedCall.filter(before::isAfter).isPresent();
  }

  void add(String worker, Origin origin) {
    byWorker.merge(worker, origin, Origin::updatedBy);
  }

  void called(StageCall call, Set<String> workers, Instant at) {
    if (!calls.isEmpty() && calls.get(0).call().run() != call.run()) {
      firstOutdatedCall = Optional.of(firstOutdatedCall.orElse(calls.get(0).at()));
      calls.clear();
    }
    calls.add(new Call(call, workers, at));
  }

  /** Forgets a worker whose result is gone, or is about to be made again. */
  void forget(String worker) {
    byWorker.remove(worker);
    held.remove(worker);
  }

  void forgetResults() {
    held.replaceAll((worker, it) -> new Held(it.fate().withoutResult(), it.first()));
  }
}
