package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.diagnosis.Desertions;
import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.diagnosis.LostLead;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.FanOutStages;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.GatherWorkers;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.report.WaitStatus.Withdrawals;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * A sync point to diagnose, as its journal has it.
 *
 * @param status its newest generation that counts, as users see it
 * @param newest the same as the journal has it; empty if none was opened
 * @param past what its earlier generations show
 * @param seen the last record of each agent there
 * @param problems the records that cannot be read
 * @param torn what is left of failed writes
 * @param setbacks see {@link WaitStatus#setbacks}
 * @param deserted the last of the generations after {@code newest}, which do not count
 */
public record Subject(
    JournalName name,
    SyncStatus status,
    Optional<Generation> newest,
    TrackRecord past,
    Map<String, LastSeen> seen,
    List<Problem> problems,
    List<Problem> torn,
    List<SyncStatus> setbacks,
    Optional<Generation> deserted) {

  private static final int MOST_SETBACKS = 10;

  /** Creates a sync point whose earlier generations are not listed. */
  public Subject(
      JournalName name,
      SyncStatus status,
      Optional<Generation> newest,
      TrackRecord past,
      Map<String, LastSeen> seen,
      List<Problem> problems,
      List<Problem> torn) {
    this(name, status, newest, past, seen, problems, torn, List.of(), Optional.empty());
  }

  /**
   * Returns a sync point as reports show it: a deserted generation does not replace the failure
   * before it (SP-6). Empty if it was never opened, or was cleaned up.
   */
  public static Optional<Subject> of(JournalName name, Reading<SyncPoint> reading, Moment now) {
    Generation failed = reading.state().failureBeforeDesertion().orElse(null);
    if (failed == null) {
      return ofNewest(name, reading, now);
    }
    List<Generation> generations = reading.state().generations();
    return Optional.of(
        new Subject(
            name,
            SyncStatuses.status(name.id(), failed, now).inRun(name.space().run()),
            Optional.of(failed),
            TrackRecord.of(generations.subList(0, generations.indexOf(failed))).withRoundOf(failed),
            seen(name, generations),
            reading.problems(),
            reading.torn(),
            setbacks(name, generations, failed.number(), now),
            reading.state().newest()));
  }

  /** Returns a sync point in its newest generation, even if that is deserted. */
  public static Optional<Subject> ofNewest(
      JournalName name, Reading<SyncPoint> reading, Moment now) {
    List<Generation> generations = reading.state().generations();
    return SyncStatuses.status(name.id(), reading.state(), now)
        .map(status ->
            new Subject(
                name,
                status.inRun(name.space().run()),
                reading.state().newest(),
                TrackRecord.of(generations.subList(0, Math.max(0, generations.size() - 1)))
                    .withUsageOf(reading.state()),
                seen(name, generations),
                reading.problems(),
                reading.torn(),
                setbacks(name, generations, status.generation(), now),
                Optional.empty()));
  }

  /** Returns one generation by itself, which need not be the newest. */
  public static Subject of(JournalName name, Generation generation, Moment now) {
    SyncStatus status = SyncStatuses.status(name.id(), generation, now).inRun(name.space().run());
    return new Subject(
        name, status, Optional.of(generation), TrackRecord.NONE, Map.of(), List.of(), List.of());
  }

  /** Returns what came before one of its generations, which is known only for the newest. */
  TrackRecord before(Generation generation) {
    return newest.equals(Optional.of(generation)) ? past : TrackRecord.NONE;
  }

  private static List<SyncStatus> setbacks(
      JournalName name, List<Generation> generations, long shown, Moment now) {
    List<SyncStatus> found = new ArrayList<>();
    for (int i = generations.size() - 1; i >= 0 && found.size() < MOST_SETBACKS; i--) {
      if (generations.get(i) instanceof Barrier other
          && other.number() != shown
          && other.end().filter(end -> end.outcome() != SyncOutcome.COMPLETED).isPresent()) {
        found.add(0, SyncStatuses.status(name.id(), other, now).inRun(name.space().run()));
      }
    }
    return List.copyOf(found);
  }

  private static Map<String, LastSeen> seen(JournalName name, List<Generation> generations) {
    Scope scope = SyncSpaces.scopeOf(name.space());
    Map<String, LastSeen> seen = new HashMap<>();
    Set<String> passed = new HashSet<>();
    for (Generation generation : generations) {
      if (generation instanceof Barrier && generation.completed()) {
        generation.claims().forEach(it -> passed.add(it.agent()));
      }
      BiConsumer<String, Moment> see =
          (agent, at) ->
              seen.put(
                  agent,
                  new LastSeen(
                      name.id(),
                      scope,
                      at,
                      generation.callerOf(agent),
                      Optional.of(generation),
                      Optional.empty(),
                      Map.of(),
                      passed.contains(agent)));
      if (generation instanceof Gather gather) {
        gather
            .queries()
            .workersSeen()
            .forEach((worker, at) ->
                seen.put(
                    worker,
                    new LastSeen(
                        name.id(),
                        scope,
                        at,
                        Caller.UNKNOWN,
                        Optional.empty(),
                        Optional.of(gather),
                        Map.of(),
                        /* everPassed= */ false)));
      }
      for (String agent : generation.missing()) {
        generation
            .deathOf(agent)
            .map(Arrive::at)
            .or(() -> generation.left(agent))
            .ifPresent(at -> see.accept(agent, at));
      }
      for (Arrive claim : generation.claims()) {
        see.accept(claim.agent(), claim.at());
      }
    }
    return seen;
  }

  /** Returns the agents that are waiting here, or did so at the end: in a gather, the leads. */
  Set<String> waiting() {
    return newest.map(Generation::waiting).orElse(status.arrived());
  }

  /** Returns the same sync point at a later time. */
  public Subject at(Moment now) {
    return newest
        .filter(Generation::open)
        .map(open -> SyncStatuses.status(name.id(), open, now).inRun(name.space().run()))
        .map(later ->
            new Subject(name, later, newest, past, seen, problems, torn, setbacks, deserted))
        .orElse(this);
  }

  public Scope scope() {
    return SyncSpaces.scopeOf(name.space());
  }

  /**
   * Returns the state of the wait, with the causes that a gather has stored.
   *
   * @param canceled whether its job is known to be canceled
   */
  public WaitStatus describe(boolean canceled, Moment now, Audience audience) {
    Optional<GatherSnapshot> gather =
        gather().map(it -> GatherSnapshot.of(name.id(), status.run(), it, now));
    Optional<GatherOutcomes> outcomes = gather.map(it -> new GatherOutcomes(it, scope(), audience));
    return new WaitStatus(
        status,
        outcomes.map(GatherOutcomes::status),
        outcomes.flatMap(GatherOutcomes::excuses),
        outcomes.map(GatherOutcomes::messages).orElse(Map.of()),
        scope(),
        newest.map(it -> CanceledJob.standingOf(it, scope(), canceled)).orElse(Standing.ORDINARY),
        gather.map(GatherSnapshot::awaitedRetries).orElse(Set.of()),
        attemptToRepeat().isPresent(),
        gather().flatMap(it -> FanOutStages.of(name.id(), it)),
        Optional.empty(),
        setbacks,
        newest.flatMap(Generation::asPhase).map(PhaseAttempt::status),
        Optional.empty(),
        Sleeps.between(startAndLastChange(), now),
        deserted
            .or(() -> newest)
            .flatMap(it -> Desertions.of(name.id(), scope(), it))
            .map(it -> it.to(audience)),
        withdrawals(),
        gather()
            .filter(any -> scope().isJob())
            .map(it -> it.queries().forAlarms(FanOutStages.isFanOut(name.id(), it)))
            .orElse(GatherWorkers.NONE));
  }

  private List<Withdrawals> withdrawals() {
    Map<Barrier, Map<String, Instant>> found =
        new TreeMap<>(Comparator.comparingLong(Barrier::number));
    seen.forEach((agent, last) -> {
      if (last.generation().orElse(null) instanceof Barrier barrier
          && (barrier.completed() || status.open())
          && barrier.left(agent).equals(Optional.of(last.moment()))) {
        found.computeIfAbsent(barrier, any -> new HashMap<>()).put(agent, last.at());
      }
    });
    List<Withdrawals> all = new ArrayList<>();
    found.forEach((barrier, times) ->
        all.add(new Withdrawals(times, barrier.notComeBy(Collections.min(times.values())))));
    return all;
  }

  private List<Moment> startAndLastChange() {
    List<Moment> moments = new ArrayList<>();
    newest.flatMap(Generation::waitingSince).ifPresent(moments::add);
    newest.flatMap(Generation::asPhase).map(PhaseAttempt::waitingSince).ifPresent(moments::add);
    newest.flatMap(Generation::end).map(End::at).ifPresent(moments::add);
    gather().map(Gather::changedAt).ifPresent(moments::add);
    return moments;
  }

  /**
   * Returns the wait as it counts for its job: a reopening alone does not undo a failure (G-15).
   */
  public Subject decisive() {
    Gather last = attemptToRepeat().orElse(null);
    if (last == null) {
      return this;
    }
    SyncStatus ended = SyncStatuses.status(name.id(), last, last.end().orElseThrow().at());
    return new Subject(
        name, ended.inRun(status.run()), Optional.of(last), past, seen, problems, torn);
  }

  private Optional<Gather> attemptToRepeat() {
    return gather().flatMap(it -> it.queries().attemptToRepeat());
  }

  public Optional<Gather> gather() {
    return newest.flatMap(Generation::asGather);
  }

  /**
   * Returns the wait as the judge of its job needs it.
   *
   * @param dead tests whether a session is proven dead
   */
  public JobWait forJudge(boolean canceled, Moment now, Predicate<String> dead) {
    Subject wait = decisive();
    Map<String, Instant> leftOut = new HashMap<>(past.leftOut());
    leftOut.keySet().removeAll(status.arrived());
    return new JobWait(
        wait.describe(canceled, now, Audience.ANYONE),
        wait.newest,
        leftOut,
        dead,
        wait.newest.filter(it -> DeadlineClock.hasOutlastedItsWaits(it, now)).isPresent());
  }

  /** Returns whether the wait has succeeded and, if it is a gather, has been collected. */
  public boolean hasSucceeded() {
    return status.state() == SyncState.COMPLETED
        && gather().map(it -> it.queries().collected()).orElse(true);
  }

  /** Returns the gather if it has ended, and only lacks a lead to collect it. */
  public Optional<Gather> awaitingCollection() {
    return decisive().gather().filter(it -> !it.open() && LostLead.isPossibleIn(it));
  }
}
