package io.agentsync.model.report;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a barrier or a gather, from one read of its journal.
 *
 * @param gather what only a gather has; empty for a barrier
 * @param excuses why a gather has ended without excused workers
 * @param absences the messages about its lost and missing workers
 * @param awaitedRetries the failed workers that still have time to start again
 * @param awaitsRerun whether it has been reopened, and no worker or lead has come since
 * @param stage present for a step or a fan-out
 * @param death present if the program has died at this stage; see {@link Grouping}
 * @param setbacks the latest other generations of a barrier that did not complete, oldest first.
 *     Any that are newer than {@code status} were deserted (SP-6).
 * @param phase present if the barrier is a phase of a team
 * @param team that team, if the report has read the other phases too
 * @param sleeps the machine's sleep since the start of the wait, and since its last change
 * @param desertion present if everyone has given up in the newest generation, which may be later
 *     than {@code status}
 * @param withdrawals one entry for each completed generation in which agents gave up and, while the
 *     wait is open, for any other
 * @param workers empty except for a gather in a job
 */
public record WaitStatus(
    SyncStatus status,
    Optional<GatherStatus> gather,
    Optional<Text> excuses,
    Map<String, Text> absences,
    Scope scope,
    Standing standing,
    Set<String> awaitedRetries,
    boolean awaitsRerun,
    Optional<FanOutStage> stage,
    Optional<Explanation> death,
    List<SyncStatus> setbacks,
    Optional<PhaseStatus> phase,
    Optional<Team> team,
    Sleeps sleeps,
    Optional<Desertion> desertion,
    List<Withdrawals> withdrawals,
    GatherWorkers workers) {

  /**
   * The agents whose last act here was to give up in one generation.
   *
   * @param at when each of them did so
   * @param awaited the agents that had not come when the first of them did
   */
  public record Withdrawals(Map<String, Instant> at, Set<String> awaited) {}

  /** Returns the time from which to measure how long the wait has lasted. */
  public Optional<Instant> countsFrom() {
    return status.startedAt().map(sleeps::skipSince);
  }

  public WaitStatus in(Team its, PhaseStatus asPhase) {
    return with(status, death, setbacks, Optional.of(asPhase), Optional.of(its));
  }

  /** Returns the same wait, whose team knows which of its members have crashed. */
  public WaitStatus withFailures(List<AgentTrouble> agents) {
    return team.isEmpty() || agents.isEmpty()
        ? this
        : in(team.get().withFailures(agents), phase.orElseThrow());
  }

  /**
   * Returns the team if it has crashed in the next round of this phase, which the journal cannot
   * show.
   */
  public Optional<Team> crashedTeam() {
    return team.filter(it ->
        it.hasCrashed()
            && it.phase().equals(status.syncId())
            && status.state() == SyncState.COMPLETED);
  }

  public WaitStatus withDeath(Explanation event) {
    return with(status, Optional.of(event), setbacks, phase, team);
  }

  public WaitStatus(
      SyncStatus status,
      Optional<GatherStatus> gather,
      Scope scope,
      Standing standing,
      Set<String> awaitedRetries) {
    this(
        status,
        gather,
        Optional.empty(),
        Map.of(),
        scope,
        standing,
        awaitedRetries,
        false,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Sleeps.NONE,
        Optional.empty(),
        List.of(),
        GatherWorkers.NONE);
  }

  /** Says whether anyone still needs the agents that are missing. */
  public enum Standing {
    ORDINARY,
    /** A quorum or {@code failFast} has ended the gather before its last worker (JOB-3). */
    ENDED_EARLY,
    /** The gather has not succeeded, and its leads have left on purpose (G-14). */
    ABANDONED,
    /** The wait has not succeeded, and its job was canceled (JOB-5). */
    CANCELED;

    /** Returns whether the wait counts as neither a success nor a failure. */
    public boolean calledOff() {
      return this == ABANDONED || this == CANCELED;
    }
  }

  /** Returns a barrier outside any job. */
  public static WaitStatus barrier(SyncStatus status) {
    return new WaitStatus(
        status, Optional.empty(), Scope.ofRun(status.run()), Standing.ORDINARY, Set.of());
  }

  /** Returns the same wait from another read. */
  public WaitStatus with(SyncStatus otherStatus, Optional<GatherStatus> otherGather) {
    return with(otherStatus, otherGather, excuses, absences);
  }

  public WaitStatus with(
      SyncStatus otherStatus,
      Optional<GatherStatus> otherGather,
      Optional<Text> otherExcuses,
      Map<String, Text> otherAbsences) {
    return new WaitStatus(
        otherStatus,
        otherGather,
        otherExcuses,
        otherAbsences,
        scope,
        standing,
        awaitedRetries,
        awaitsRerun,
        stage,
        death,
        setbacks,
        phase,
        team,
        sleeps,
        desertion,
        withdrawals,
        workers);
  }

  /** Returns the wait in its newest generation, even if that is deserted (SP-6). */
  public WaitStatus inNewestGeneration() {
    if (setbacks.stream().allMatch(it -> it.generation() < status.generation())) {
      return this;
    }
    List<SyncStatus> all = new ArrayList<>(setbacks);
    all.add(status);
    all.sort(Comparator.comparingLong(SyncStatus::generation));
    SyncStatus newest = all.removeLast();
    return with(newest, death, List.copyOf(all), phase, team);
  }

  private WaitStatus with(
      SyncStatus shown,
      Optional<Explanation> event,
      List<SyncStatus> others,
      Optional<PhaseStatus> asPhase,
      Optional<Team> its) {
    return new WaitStatus(
        shown,
        gather,
        excuses,
        absences,
        scope,
        standing,
        awaitedRetries,
        awaitsRerun,
        stage,
        event,
        others,
        asPhase,
        its,
        sleeps,
        desertion,
        withdrawals,
        workers);
  }

  /** Returns the desertion of the generation that {@code status} describes. */
  public Optional<Desertion> ownDesertion() {
    return desertion.filter(it -> it.generation() == status.generation());
  }

  /** Returns the number of the generation whose outcome counts for the job (G-15). */
  public long decisiveGeneration() {
    return status.generation() - (awaitsRerun ? 1 : 0);
  }

  /**
   * Returns the generation that stands for this wait. At a phase, that is the round's first one.
   */
  public long firstGeneration() {
    return phase.map(PhaseStatus::firstAttempt).orElseGet(this::decisiveGeneration);
  }

  /** Returns the round of a phase, unless this is a generation from an earlier round. */
  public Optional<Long> round() {
    return phase.filter(it -> status.generation() >= it.firstAttempt()).map(PhaseStatus::round);
  }

  /** Returns what people count this wait by, such as {@code round 23} or {@code generation 25}. */
  public String number() {
    return round().map(it -> "round " + it).orElse("generation " + status.generation());
  }

  /** Returns the reason for the end, given the stored one. */
  public Text reason(String stored) {
    return excuses.orElseGet(() -> Text.quote(stored));
  }

  /** Returns why a worker has no result, on one line. */
  public Text failure(String worker, WorkerFailure failure) {
    return absences.getOrDefault(worker, Text.quoteLine(failure.message()));
  }

  public ScopedName name() {
    return new ScopedName(status.syncId(), scope);
  }

  public boolean calledOff() {
    return standing.calledOff();
  }

  /** Returns whether the wait has a state, and has not been called off. */
  public boolean countsAs(SyncState state) {
    return status.state() == state && !calledOff();
  }

  /** Returns the missing agents, unless they are no longer needed. */
  public Set<String> missing() {
    return standing == Standing.ORDINARY ? status.missing() : Set.of();
  }

  /** Returns whether this is a gather that has met only its minimum. */
  public boolean partial() {
    return gather.isPresent() && Outcomes.isPartial(gather.get());
  }

  /** Returns whether this is a later attempt of a gather, for which no lead has waited yet. */
  public boolean reopened() {
    return status.open()
        && status.generation() > 1
        && gather.filter(it -> it.expected().isEmpty()).isPresent();
  }

  /**
   * Returns whether this gather holds deliveries that no lead has collected or is waiting for. A
   * canceled gather does not count, and an abandoned one counts only if it holds a result (G-14).
   */
  public boolean uncollected() {
    GatherStatus held = gather.orElse(null);
    if (held == null || held.collected() || standing == Standing.CANCELED || reopened()) {
      return false;
    }
    Set<String> delivered = standing == Standing.ABANDONED ? held.succeeded() : status.arrived();
    return !delivered.isEmpty() && (!status.open() || held.leads().isEmpty());
  }

  /** Returns the outcome for people, or the state of a wait that is open. */
  public String word() {
    return partial()
        ? Outcomes.PARTIAL
        : status.outcome().map(Enum::name).orElse(status.state().name());
  }

  public WaitKind kind() {
    return gather.isPresent() ? WaitKind.GATHER : WaitKind.BARRIER;
  }

  /** Returns the agents that wait here. In a gather, those are the leads, not the workers. */
  public Set<String> waiting() {
    return gather.map(GatherStatus::leads).orElse(status.arrived());
  }

  /** Returns how many agents are missing whose names are not known. */
  public int unnamed() {
    return standing == Standing.ORDINARY ? gather.map(GatherStatus::unnamed).orElse(0) : 0;
  }

  /** Returns the gathers among some waits. */
  public static List<WaitStatus> gathers(List<WaitStatus> points) {
    return points.stream().filter(point -> point.gather().isPresent()).toList();
  }
}
