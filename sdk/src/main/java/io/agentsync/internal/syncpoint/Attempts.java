package io.agentsync.internal.syncpoint;

import io.agentsync.model.Delivery.Status;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The attempts of one gather, and what they have in common (JOB-4). They share one instance, so a
 * new attempt copies nothing, and reading a journal costs no more than its size.
 */
final class Attempts {

  /** What became of each record of a worker or lead, by {@code op}. */
  final Map<String, Status> receipts = new HashMap<>();

  /** The digest of the command with which each worker last began its work. */
  final Map<String, String> commands = new HashMap<>();

  final CarriedResults results = new CarriedResults();
  final Origins origins = new Origins();
  final KnownInputs inputs;

  /** When the gather's first attempt began, even if that attempt has been trimmed. */
  final Moment began;

  /** When workers have delivered failures, or were lost. */
  final List<Instant> failures = new ArrayList<>();

  /** When workers have failed because their stage had stopped (JOB-16). */
  final NavigableSet<Instant> stops = new TreeSet<>();

  private final List<Gather> all = new ArrayList<>();
  private final long first;
  private final Map<String, Long> workersSince = new HashMap<>();
  private final Map<StoredFailure, Long> refusalsSince = new HashMap<>();
  private boolean hasResults = true;

  /**
   * Creates a gather without attempts.
   *
   * @param first the number of the oldest attempt, which is higher than 1 after a trim (JOB-15)
   */
  Attempts(long first, Moment began, KnownInputs inputs) {
    this.first = first;
    this.began = began;
    this.inputs = inputs;
  }

  /** Returns the attempts before one, for a copy of that one. */
  Attempts before(Gather attempt) {
    Attempts earlier = new Attempts(first, began, inputs);
    earlier.all.addAll(all.subList(0, all.indexOf(attempt)));
    return earlier;
  }

  void noteFailure(StoredFailure failure, Instant at) {
    failures.add(at);
    if (failure.stop()) {
      stops.add(at);
    }
  }

  long nextNumber() {
    return first + all.size();
  }

  boolean isTrimmed() {
    return first > Gather.NUMBER;
  }

  void add(Gather attempt) {
    all.add(attempt);
  }

  Optional<Gather> get(long number) {
    return number >= first && number < nextNumber()
        ? Optional.of(all.get((int) (number - first)))
        : Optional.empty();
  }

  /** Returns all attempts, the oldest first. */
  List<Gather> all() {
    return Collections.unmodifiableList(all);
  }

  List<Gather> upTo(Gather attempt) {
    return all().subList(0, (int) (attempt.number() - first + 1));
  }

  List<Gather> from(Gather attempt) {
    return all().subList((int) (attempt.number() - first), all.size());
  }

  Optional<Gather> newest(Predicate<Gather> wanted) {
    for (int i = all.size() - 1; i >= 0; i--) {
      if (wanted.test(all.get(i))) {
        return Optional.of(all.get(i));
      }
    }
    return Optional.empty();
  }

  void noteWorker(String worker, long attempt) {
    workersSince.putIfAbsent(worker, attempt);
  }

  /** Returns whether a worker has come to an attempt, or to an earlier one. */
  boolean hadWorker(String worker, long attempt) {
    return workersSince.getOrDefault(worker, Long.MAX_VALUE) <= attempt;
  }

  void noteRefusal(StoredFailure refusal, long attempt) {
    refusalsSince.putIfAbsent(refusal, attempt);
  }

  /** Returns whether an attempt, or an earlier one, has refused a result with this failure. */
  boolean hadRefusal(StoredFailure refusal, long attempt) {
    return refusalsSince.getOrDefault(refusal, Long.MAX_VALUE) <= attempt;
  }

  boolean hasResults() {
    return hasResults;
  }

  /** Frees the results of all attempts. */
  void forgetResults() {
    if (hasResults) {
      hasResults = false;
      results.forget();
      origins.forgetResults();
      all.forEach(it -> it.results().forgetOwnResults());
    }
  }
}
