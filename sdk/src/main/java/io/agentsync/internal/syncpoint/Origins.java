package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Workers.Fate;
import io.agentsync.model.report.CommandWork;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a gather knows about how its results were made, and the results that it holds back because
 * they may be outdated (JOB-16). All attempts share one instance.
 */
public final class Origins {

  /**
   * A success that counts in no attempt, until it is kept, dropped or replaced.
   *
   * @param command the digest of the command line that has made it
   * @param call the call that had received it
   * @param since when it was last held back
   */
  record Held(
      Fate fate,
      FirstResult first,
      Origin origin,
      Optional<String> command,
      Optional<Call> call,
      Instant since) {

    Held with(Fate otherFate, Instant at) {
      return new Held(otherFate, first, origin, command, call, at);
    }
  }

  record Call(StageCall call, Set<String> workers, Instant at) {}

  /** A log is created by one of the first commands, and other files matter only to their own. */
  private static final int CREATORS_KEPT = 100;

  final Map<String, Held> held = new HashMap<>();

  private final Map<String, Origin> byWorker = new HashMap<>();

  private final List<CommandWork.By> works = new ArrayList<>();
  private final Map<Long, Instant> reached = new HashMap<>();

  /** The calls of the newest run that has made any. */
  private final List<Call> calls = new ArrayList<>();

  /** For each worker that has lost a result since, how many of those calls came before that. */
  private final Map<String, Integer> callsBefore = new HashMap<>();

  private Optional<Instant> firstOutdatedCall = Optional.empty();

  /** Returns the origin of a worker's result, as far as it is known. */
  public Origin of(String worker) {
    Held result = held.get(worker);
    return result == null ? ofWork(worker) : result.origin();
  }

  /** Does the same for the result that counts, or that the worker is about to deliver. */
  Origin ofWork(String worker) {
    return byWorker.getOrDefault(worker, Origin.NONE);
  }

  /** Returns what all commands have done, whatever has become of their results. */
  public List<CommandWork.By> works() {
    return Collections.unmodifiableList(works);
  }

  /**
   * Returns the works that outlast a trim: the last of each agent that stays, and the first
   * creations.
   */
  List<CommandWork.By> worksToKeep(Predicate<String> stays) {
    Map<String, CommandWork> last = new HashMap<>();
    works.forEach(it -> last.put(it.worker(), it.work()));
    List<CommandWork.By> kept = new ArrayList<>();
    int creators = 0;
    for (CommandWork.By each : works) {
      // A command with many files has several parts, which have ended at the same time.
      boolean isLast = Objects.requireNonNull(last.get(each.worker())).to() == each.work().to();
      boolean creates =
          each.work().writes().stream().anyMatch(it -> it.effect() == Origin.Effect.CREATED);
      if ((creates && creators++ < CREATORS_KEPT) || (isLast && stays.test(each.worker()))) {
        kept.add(each);
      }
    }
    return kept;
  }

  /** Returns whether recording an origin for a worker would change nothing. */
  boolean knows(String worker, Origin origin) {
    return ofWork(worker).includes(origin)
        && origin.work().stream()
            .allMatch(it -> works.lastIndexOf(new CommandWork.By(worker, it)) >= 0);
  }

  /** Returns a result that is held back. */
  public Optional<StoredPayload> heldResult(String worker) {
    return Optional.ofNullable(held.get(worker)).flatMap(it -> it.fate().result());
  }

  /** Returns the digest of the command line that has made a result which is held back. */
  Optional<String> commandOfHeld(String worker) {
    return Optional.ofNullable(held.get(worker)).flatMap(Held::command);
  }

  /** Returns the workers whose results were last held back at a time, or later. */
  public Set<String> heldSince(Instant time) {
    Set<String> workers = new HashSet<>(held.keySet());
    workers.removeIf(it -> Objects.requireNonNull(held.get(it)).since().isBefore(time));
    return workers;
  }

  /** Returns the workers whose results are held back. */
  public Set<String> heldWorkers() {
    return Collections.unmodifiableSet(held.keySet());
  }

  /** Returns the first call by which a run has received the result of a worker. */
  public Optional<StageCall.At> callOf(long run, String worker) {
    Held result = held.get(worker);
    return inRun(run, result == null ? firstCall(worker) : result.call());
  }

  /** Does the same for the result that counts, or that the worker is about to deliver. */
  Optional<StageCall> callOfWork(long run, String worker) {
    return inRun(run, firstCall(worker)).map(StageCall.At::call);
  }

  private static Optional<StageCall.At> inRun(long run, Optional<Call> call) {
    return call.filter(it -> it.call().run() == run)
        .map(it -> new StageCall.At(it.call(), it.at()));
  }

  private Optional<Call> firstCall(String worker) {
    for (int i = callsBefore.getOrDefault(worker, 0); i < calls.size(); i++) {
      if (calls.get(i).workers().contains(worker)) {
        return Optional.of(calls.get(i));
      }
    }
    return Optional.empty();
  }

  /** Returns when a run has first received a result of the stage, or run one of its commands. */
  public Optional<Instant> reachedBy(long run) {
    return Optional.ofNullable(reached.get(run));
  }

  /** Returns whether the journal has a call from before a time that a later run has outdated. */
  public boolean hasOutdatedCall(Instant before) {
    return firstOutdatedCall.filter(before::isAfter).isPresent();
  }

  void add(String worker, Origin origin, Instant at) {
    origin.work().ifPresent(it -> works.add(new CommandWork.By(worker, it)));
    origin.work().ifPresent(it -> reached.putIfAbsent(it.run(), at));
    byWorker.merge(worker, origin.withFiles(origin.files()), Origin::updatedBy);
  }

  void called(StageCall call, Set<String> workers, Instant at) {
    if (!calls.isEmpty() && calls.get(0).call().run() != call.run()) {
      firstOutdatedCall = Optional.of(firstOutdatedCall.orElse(calls.get(0).at()));
      calls.clear();
      callsBefore.clear();
    }
    calls.add(new Call(call, workers, at));
    reached.putIfAbsent(call.run(), at);
  }

  /** Sets a success aside with all that is known about it, because its worker may work again. */
  void hold(String worker, Fate fate, FirstResult first, Optional<String> command, Instant at) {
    held.put(worker, new Held(fate, first, ofWork(worker), command, firstCall(worker), at));
    beginAgain(worker);
  }

  /** Undoes {@link #hold}, and returns the success; null if there is none. */
  @Nullable Held release(String worker) {
    Held result = held.remove(worker);
    if (result != null) {
      beginAgain(worker);
      add(worker, result.origin(), result.since());
      result
          .call()
          .filter(it -> !calls.isEmpty() && calls.get(0).call().run() == it.call().run())
          .ifPresent(it -> calls.add(new Call(it.call(), Set.of(worker), it.at())));
    }
    return result;
  }

  /** Forgets how a worker has worked before, because it is about to make a new result. */
  void beginAgain(String worker) {
    byWorker.remove(worker);
    if (!calls.isEmpty()) {
      callsBefore.put(worker, calls.size());
    }
  }

  /** Forgets a worker whose result is gone for good. */
  void forget(String worker) {
    held.remove(worker);
    beginAgain(worker);
  }

  void forgetResults() {
    held.replaceAll((worker, it) -> it.with(it.fate().withoutResult(), it.since()));
  }
}
