package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Aborted;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.text.OtherAgentsText;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.CauseFacts.Wait;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.FailedCall;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.WorkerFailure.Kind;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.text.RateLimits;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the cause of a wait's end in its own journal: stored there, or derived from it (SP-21). */
public final class JournalCauses {

  private JournalCauses() {}

  /** Returns the cause that was stored with the end. */
  static Optional<RootCause> stored(Generation ended) {
    Set<String> guests = ended.asPhase().map(PhaseAttempt::guests).orElse(Set.of());
    return ended
        .end()
        .flatMap(End::cause)
        .map(StoredReasons::read)
        // A longer chain begins at another sync point, which has no guests.
        .map(it -> it.waits().size() > 1 ? it : it.guestsIf(guests::contains));
  }

  /** Returns the cause of a generation's end; empty if it is open, or its journal shows none. */
  public static Optional<RootCause> of(String syncId, Generation generation) {
    End end = generation.end().orElse(null);
    if (end == null || end.outcome() == SyncOutcome.COMPLETED) {
      return Optional.empty();
    }
    if (generation instanceof Gather gather) {
      return of(GatherSnapshot.of(syncId, Optional.empty(), gather, end.at()));
    }
    Barrier barrier = (Barrier) generation;
    if (barrier.hasDiedOut()) {
      return Optional.of(ofDeaths(syncId, barrier));
    }
    return barrier.withdrawn()
        ? ofFailedCall(syncId, barrier)
        : stored(barrier).or(() -> ofBarrier(barrier, end));
  }

  /** Returns the agents whose arrivals were withdrawn as dead, and that have not come back. */
  public static RootCause ofDeaths(String syncId, Barrier barrier) {
    Set<String> dead = new TreeSet<>();
    barrier.deadArrivals().forEach(it -> dead.add(it.agent()));
    dead.removeIf(it -> barrier.deathOf(it).isEmpty());
    Optional<Instant> last =
        barrier.deadArrivals().stream().map(it -> it.at().wall()).max(Instant::compareTo);
    return RootCause.of(Died.silently(LastSign.seen(last, Optional.of(syncId))), dead);
  }

  /** Returns why {@code executeAll} has withdrawn agents, with the wait that they were in. */
  public static Optional<RootCause> ofFailedCall(String syncId, Generation generation) {
    FailedCall call = generation.failedCall().orElse(null);
    if (call == null) {
      return Optional.empty();
    }
    RootCause cause = StoredReasons.read(call.cause());
    Set<String> missing = new HashSet<>(generation.missing());
    missing.removeAll(call.agents());
    boolean known = cause.waits().stream().anyMatch(it -> it.syncId().equals(syncId));
    return Optional.of(
        known || missing.isEmpty()
            ? cause
            : cause.leadingTo(new Wait(syncId, call.agents(), missing)));
  }

  /** Returns the cause of a gather's end. The workers that made success impossible come first. */
  public static Optional<RootCause> of(GatherSnapshot gather) {
    GatherStatus status = gather.status();
    SyncStatus point = status.point();
    Optional<RootCause> stored = gather.cause().map(StoredReasons::read);
    if (stored.isPresent() && stored.get().reason() instanceof Canceled) {
      return stored;
    }
    if (point.outcome().equals(Optional.of(SyncOutcome.COMPLETED))) {
      return Optional.empty();
    }
    boolean aborted = point.outcome().equals(Optional.of(SyncOutcome.ABORTED));
    boolean endedByReopening = aborted && gather.reopened() && point.actor().isEmpty();
    if ((gather.endedEarly() || endedByReopening) && count(status, Kind.FAILED, Kind.LOST) > 0) {
      // The other workers did not get their time, so they are not to blame.
      return OtherAgentsText.firstOf(failedByError(gather));
    }
    boolean allAccountedFor =
        status
            .expected()
            .equals(
                Optional.of(
                    status.succeeded().size()
                        + count(status, Kind.FAILED, Kind.LOST, Kind.EXCUSED)));
    if (allAccountedFor
        || (point.outcome().equals(Optional.of(SyncOutcome.TIMED_OUT)) && isDoomed(gather))) {
      List<RootCause> causes = new ArrayList<>(failedByError(gather));
      List<RootCause> missing =
          status.failures().entrySet().stream()
              .filter(it -> it.getValue().kind() == Kind.MISSING)
              .flatMap(it -> evidence(gather, it.getKey()).stream())
              .sorted(Comparator.comparing(it -> it.is(Trait.SECONDARY)))
              .toList();
      causes.addAll(missing.isEmpty() ? stored.stream().toList() : RootCause.grouped(missing));
      return OtherAgentsText.firstOf(causes);
    }
    return stored.isEmpty() && aborted
        ? abort(point.actor(), point.reason(), status.leads())
        : stored;
  }

  /** Returns the cause of a wait's end, if it lies with agents and so can explain a later wait. */
  public static Optional<RootCause> passedOn(String syncId, Generation ended) {
    return passedOn(syncId, ended, of(syncId, ended));
  }

  static Optional<RootCause> passedOn(String syncId, Generation ended, Optional<RootCause> cause) {
    return (ended instanceof Gather
            ? cause.map(it -> it.inGather(syncId))
            : cause.filter(it -> !it.agents().isEmpty()))
        .map(it -> it.through(syncId, ended.waiting()));
  }

  /** Returns whether a gather cannot succeed unless a failed or lost worker delivers after all. */
  public static boolean isDoomed(GatherSnapshot snapshot) {
    GatherStatus gather = snapshot.status();
    int size = gather.expected().orElse(0);
    int failed = count(gather, Kind.FAILED, Kind.LOST) - snapshot.awaitedRetries().size();
    return size > 0
        && failed > 0
        && size - failed - count(gather, Kind.EXCUSED) < gather.atLeast().orElse(size);
  }

  /** Returns one cause for each reason why workers have failed or were lost, the failures first. */
  public static List<RootCause> failedWorkers(GatherSnapshot gather, Predicate<String> wanted) {
    Set<String> limited = rateLimited(gather.status());
    Style style = styleOf(gather.status());
    List<RootCause> failed = new ArrayList<>();
    List<RootCause> lost = new ArrayList<>();
    gather
        .status()
        .failures()
        .forEach((worker, failure) -> {
          if (failure.kind() == Kind.FAILED && wanted.test(worker)) {
            boolean hit = limited.contains(worker);
            RootCause cause = ofFailure(gather, worker, failure, hit);
            failed.add(hit ? cause.with(style) : cause);
          } else if (failure.kind() == Kind.LOST) {
            lost.add(
                evidence(gather, worker)
                    .orElseGet(() ->
                        RootCause.of(StoredReasons.ofLoss(failure.message()), Set.of(worker))));
          }
        });
    // An ended gather gives only the advice for its first cause.
    failed.sort(Comparator.comparing(it -> Collections.disjoint(limited, it.agents())));
    failed.addAll(lost);
    List<RootCause> causes = new ArrayList<>(RootCause.grouped(failed));
    causes.sort(Comparator.comparing(it -> gather.skipped().containsAll(it.agents())));
    return causes;
  }

  /** Merges the errors that differ only in details such as a request ID, and shows the first. */
  private static List<RootCause> failedByError(GatherSnapshot gather) {
    Map<Object, List<RootCause>> groups = new LinkedHashMap<>();
    for (RootCause cause : failedWorkers(gather, any -> true)) {
      Object key =
          cause.reason() instanceof Failed failed && cause.waits().isEmpty()
              ? List.of(SameReason.ofError(failed.gist(), Scope.NONE), failed.clue().frame())
              : groups.size();
      groups.computeIfAbsent(key, any -> new ArrayList<>()).add(cause);
    }
    List<RootCause> merged = new ArrayList<>();
    for (List<RootCause> same : groups.values()) {
      Set<String> workers = new HashSet<>();
      same.forEach(it -> workers.addAll(it.agents()));
      merged.add(same.get(0).about(workers, same.get(0).waits()));
    }
    if (gather.stage().isPresent()) {
      // An error of one input must not hide the one that has hit all the others.
      Set<String> limited = rateLimited(gather.status());
      merged.sort(
          Comparator.comparing((RootCause it) -> gather.skipped().containsAll(it.agents()))
              .thenComparing(it -> Collections.disjoint(limited, it.agents()))
              .thenComparingInt(it -> -it.agents().size()));
    }
    return merged;
  }

  /** Returns the workers that have hit a rate limit, if there are several. */
  public static Set<String> rateLimited(GatherStatus gather) {
    Set<String> workers = new HashSet<>();
    gather
        .failures()
        .forEach((worker, failure) -> {
          if (failure.kind() == Kind.FAILED && RateLimits.isReportedIn(failure.message())) {
            workers.add(worker);
          }
        });
    return workers.size() > 1 ? workers : Set.of();
  }

  /** Returns how the workers that have failed are written. */
  public static Style styleOf(GatherStatus gather) {
    return gather.failures().values().stream()
        .filter(it -> it.kind() == Kind.FAILED)
        .map(it ->
            it.exception().isPresent()
                ? Style.JAVA
                : it.exitCode().isPresent() ? Style.SCRIPT : Style.UNKNOWN)
        .reduce(Style::and)
        .orElse(Style.UNKNOWN);
  }

  /** A block or command that has only passed a failure on leaves its root as evidence (G-11). */
  private static RootCause ofFailure(
      GatherSnapshot gather, String worker, WorkerFailure failure, boolean rateLimited) {
    RootCause root = evidence(gather, worker).orElse(null);
    ErrorDetail detail = gather.errorDetails().getOrDefault(worker, ErrorDetail.NONE);
    boolean reported = failure.exitCode().isEmpty() && failure.exception().isEmpty();
    if (root == null || reported || root.agents().isEmpty() || root.agents().contains(worker)) {
      ErrorClue clue =
          ErrorClue.of(
              failure, detail, rateLimited, Optional.ofNullable(gather.ownReasons().get(worker)));
      Optional<Limit> limit = Optional.ofNullable(gather.limits().get(worker));
      return RootCause.of(StoredReasons.ofDelivery(failure.message(), limit, clue), Set.of(worker));
    }
    GatherStatus status = gather.status();
    RootCause both =
        failure.exitCode().isEmpty()
            ? root
            : root.withOnlyFailure(
                    OtherAgentsText.failure(
                        worker,
                        new Exited(
                            failure.exitCode().get(), LastSign.NONE, Optional.empty(), detail),
                        false))
                .hinting(Guess.Kind.PASSED_ON.about(worker));
    return status.leads().isEmpty()
        ? both
        : both.leadingTo(new Wait(status.point().syncId(), status.leads(), Set.of(worker)));
  }

  public static Optional<RootCause> evidence(GatherSnapshot gather, String worker) {
    return Optional.ofNullable(gather.evidence().get(worker)).map(StoredReasons::read);
  }

  private static int count(GatherStatus gather, Kind... kinds) {
    Set<Kind> counted = Set.of(kinds);
    return (int)
        gather.failures().values().stream().filter(it -> counted.contains(it.kind())).count();
  }

  private static Optional<RootCause> ofBarrier(Barrier ended, End end) {
    List<RootCause> causes = new ArrayList<>();
    for (String agent : ended.lostAgents()) {
      causes.add(RootCause.of(StoredReasons.ofLoss(agent, end.reason().orElse("")), Set.of(agent)));
    }
    for (Arrive failed : failedArrivals(ended)) {
      causes.add(RootCause.of(reason(failed, ended, Optional.empty()), Set.of(failed.agent())));
    }
    return causes.isEmpty() && end.outcome() == SyncOutcome.ABORTED
        ? abort(end.actor(), end.reason(), ended.waiting())
        : merged(causes);
  }

  /** Returns one cause for several agents: the first reason, with a note on the others. */
  public static Optional<RootCause> merged(List<RootCause> causes) {
    return OtherAgentsText.firstOf(RootCause.grouped(causes));
  }

  /** Returns the arrivals with the status FAILED, if they are what ended the generation. */
  static List<Arrive> failedArrivals(Generation ended) {
    End end = ended.end().orElseThrow();
    if (end.outcome() != SyncOutcome.ABORTED
        || end.actor().isPresent()
        || end.cause().isPresent()) {
      return List.of();
    }
    return ended.claims().stream()
        .filter(it -> it.status() == ArrivalStatus.FAILED)
        .sorted(Comparator.comparing(Arrive::agent))
        .toList();
  }

  static Reason reason(Arrive failed, Generation generation, Optional<String> syncId) {
    return new ArrivedFailed(
        generation.number(),
        errorOf(failed),
        LastSign.seen(Optional.of(failed.at().wall()), syncId));
  }

  static Optional<String> errorOf(Arrive failed) {
    return failed.payload().map(StoredPayload::parse).map(Object::toString);
  }

  /** If all agents have withdrawn, there is no failed wait to explain. */
  private static Optional<RootCause> abort(
      Optional<String> actor, Optional<String> note, Set<String> waiting) {
    return actor.isEmpty() && waiting.isEmpty()
        ? Optional.empty()
        : Optional.of(RootCause.of(new Aborted(actor, note), Set.of()));
  }
}
