package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.Facts.AgentEnd;
import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.NearNames;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines why one agent is missing from one sync point. {@link RootCauses} calls it for the
 * agent at the end of each chain of waits, and itself handles the causes that involve several
 * agents, such as a deadlock.
 *
 * <p>{@link #ownCause} examines the agent with a series of rules, and the first rule that applies
 * wins. {@link #reason} then checks whether there is a better explanation: a failed wait that held
 * the agent up elsewhere, repeated failures, or a timeout that is too short.
 *
 * <p>To add a reason for an absence, add a {@link CauseKind} and a rule in {@link #ownCause}. The
 * compiler then points to the switches that need a new case, including those in {@link CauseText}.
 */
final class AbsentAgents {

  /** A generation that ended longer before a wait began belongs to another job. */
  private static final Duration SAME_JOB = Duration.ofMinutes(10);

  /** The time that an agent may take to start, to retry, or to exit after a failed wait. */
  private static final Duration REACTION = Facts.STARTUP_GRACE;

  /** The causes that last until an agent is started, also when a wait for it has failed. */
  private static final Set<CauseKind> NOT_RUNNING =
      Set.of(CauseKind.DIED, CauseKind.FAILED, CauseKind.LEFT, CauseKind.NEVER_STARTED);

  private static final String EXIT_CODE = "exit code ";

  private final Map<String, Facts> points;
  private final Sightings sightings;
  private final Instant horizon;
  private final Map<String, Boolean> enoughAtWork = new HashMap<>();

  /** Why an agent is missing, and how much that matters. */
  record Absence(CauseFacts cause, Severity severity) {}

  /**
   * Creates an instance for one set of facts.
   *
   * @param points the open sync points, by ID
   * @param horizon the time after which nothing counts
   */
  AbsentAgents(Map<String, Facts> points, Sightings sightings, Instant horizon) {
    this.points = points;
    this.sightings = sightings;
    this.horizon = horizon;
  }

  /**
   * Returns why an agent is missing.
   *
   * @param ending whether the wait fails at this moment
   */
  Absence reason(String agent, Facts at, boolean ending) {
    Absence own = ownCause(agent, at);
    if (!ending && own.severity() == Severity.WARNING && isHarmlessSoFar(agent, own.cause(), at)) {
      return new Absence(own.cause(), Severity.INFO);
    }
    if (own.cause().kind() == CauseKind.STOPPED || own.cause().kind() == CauseKind.NEEDS_PERSON) {
      // No earlier failure explains these.
      return own;
    }
    Absence absence =
        heldUpElsewhere(agent, own.cause(), at)
            .filter(root -> ending || (own.severity() != Severity.INFO && lasts(root.cause(), at)))
            .orElse(own);
    CauseFacts cause = absence.cause();
    if (absence.severity() != Severity.INFO) {
      return absence;
    }
    int more = ending ? 1 : 0;
    boolean newAttempt =
        at.past()
            .previous()
            .flatMap(Generation::end)
            .filter(end -> startedAfter(end.due(), agent, at))
            .isPresent();
    if (at.past().repeatedly(agent, more) && (ending || !newAttempt)) {
      return error(
          cause.as(CauseKind.FAILS_REPEATEDLY).with(Fact.COUNT, at.past().failures() + more));
    }
    return at.past()
        .usual()
        .filter(usual -> usual.compareTo(at.whole()) > 0)
        .map(
            usual ->
                warning(
                    cause
                        .as(CauseKind.TIMEOUT_TOO_SHORT)
                        .with(Fact.POINT, at.status().syncId())
                        .with(Fact.USUAL, usual.toMillis())
                        .with(Fact.TIMEOUT, at.whole().toMillis())))
        .orElse(absence);
  }

  /** Returns whether an absence is what healthy quorums, retries and reruns look like. */
  private boolean isHarmlessSoFar(String agent, CauseFacts cause, Facts at) {
    boolean young = at.waiting().isPresent() && at.status().waited().compareTo(REACTION) < 0;
    return switch (cause.kind()) {
      case NEVER_STARTED -> areEnoughAtWork(at);
      case LEFT -> areEnoughAtWork(at) || (young && leftWithEarlierJob(agent, at));
      case GONE_ON -> young && isRetry(at);
      default -> false;
    };
  }

  private boolean areEnoughAtWork(Facts at) {
    int spare = at.waiting().map(wait -> wait.spare()).orElse(0);
    return spare > 0
        && enoughAtWork.computeIfAbsent(
            at.status().syncId(),
            id -> at.status().missing().stream().filter(it -> !isAtWork(it, at)).count() <= spare);
  }

  private static boolean isAtWork(String agent, Facts at) {
    return at.registry().agent(agent).filter(AgentInfo::active).isPresent();
  }

  private boolean leftWithEarlierJob(String agent, Facts at) {
    Instant left = at.registry().end(agent).departed().orElseThrow();
    boolean seen = sightings.last(agent, horizon).isPresent();
    // The next job may start before the last agent of the previous job has left, and a cleanup may
    // have removed the sync points where that agent was seen.
    return left.isBefore(began(at).minus(SAME_JOB))
        || (seen && at.status().arrived().stream().allMatch(it -> startedAfter(left, it, at)))
        || (!at.status().arrived().isEmpty()
            && at.status().arrived().stream()
                .allMatch(it -> at.registry().hasRejoinedSinceWorkingWith(it, agent)));
  }

  /** Returns whether an agent of the generation before is back, so that the others may follow. */
  private static boolean isRetry(Facts at) {
    return at.past()
        .previous()
        .filter(before -> at.status().arrived().stream().anyMatch(before::hasSeen))
        .isPresent();
  }

  /** Returns whether the cause of an earlier failure is still true. */
  private boolean lasts(CauseFacts cause, Facts at) {
    return NOT_RUNNING.contains(cause.kind())
        && cause.agents().stream().allMatch(it -> ownCause(it, at).cause().kind() == cause.kind());
  }

  /** Returns whether an agent is no longer at the sync points where its arrival still stands. */
  boolean waitsNowhere(String agent, Facts at) {
    Optional<Sighting> last = sightings.lastArrival(agent, horizon);
    return at.dead(agent)
        || diedElsewhere(agent).isPresent()
        || cameEarlier(agent, at).isPresent()
        || last.filter(seen -> !seen.openAt(horizon) && !isHeldByAProcess(agent)).isPresent();
  }

  private boolean isHeldByAProcess(String agent) {
    for (Sighting seen : sightings.upTo(agent, horizon)) {
      if (seen.openAt(horizon)) {
        return seen.generation().orElseThrow().claims().stream()
            .anyMatch(claim -> claim.agent().equals(agent) && claim.session().isPresent());
      }
    }
    return false;
  }

  /**
   * What an agent has done at a sync point comes first: that its process has ended follows from it.
   */
  private Absence ownCause(String agent, Facts at) {
    return refused(agent, at)
        .or(() -> cameEarlier(agent, at))
        .or(() -> atOtherSpelling(agent, at))
        .or(() -> inOtherRun(agent, at))
        .or(
            () ->
                at.registry()
                    .agent(agent)
                    .map(info -> registered(info, at))
                    .map(
                        known ->
                            known.severity() == Severity.INFO
                                ? withdrew(agent, at).orElse(known)
                                : known))
        .or(() -> diedElsewhere(agent))
        .or(() -> left(agent, at))
        .or(() -> withdrew(agent, at))
        .or(() -> sightings.lastWait(agent, horizon).map(seen -> lastSeen(agent, seen, at)))
        .orElseGet(() -> neverSeen(agent, at));
  }

  private Optional<Absence> refused(String agent, Facts at) {
    return refusals(at)
        .filter(each -> each.agent().equals(agent) && !startedAfter(each.at().wall(), agent, at))
        .findFirst()
        .map(each -> warning(FailedWaits.refusal(agent, each.expected(), at.status().required())));
  }

  private Stream<Mismatch> refusals(Facts at) {
    return at.mismatches().stream().filter(each -> !each.at().wall().isAfter(horizon));
  }

  /**
   * Finds an agent that participated in the previous generation, which the waiting agents have
   * missed.
   */
  private Optional<Absence> cameEarlier(String agent, Facts at) {
    return at.past()
        .previous()
        .filter(before -> before.hasSeen(agent) && isOfThisJob(before, agent, at))
        .filter(before -> !diedWaiting(agent, before, at))
        .filter(before -> !before.completed() || before.spec().quorum().isEmpty())
        .filter(
            before ->
                at.status().arrived().stream()
                    .anyMatch(
                        late -> before.spec().required().contains(late) && !before.hasSeen(late)))
        // In a run, a latecomer gets the completed outcome, and then comes for the next generation.
        .filter(before -> !before.completed() || at.status().run().isEmpty())
        .map(before -> endOfItsWait(agent, at.status().syncId(), before));
  }

  /** Returns whether an agent had died before its wait ended, and so cannot have continued. */
  private static boolean diedWaiting(String agent, Generation before, Facts at) {
    Instant heartbeatDue =
        before.end().orElseThrow().due().minus(AgentLiveness.HEARTBEAT.plusSeconds(2));
    return at.dead(agent)
        && at.registry().agent(agent).filter(it -> it.lastSeen().isBefore(heartbeatDue)).isPresent()
        && at.registry().died(before).contains(agent);
  }

  private static Absence endOfItsWait(String agent, String syncId, Generation generation) {
    CauseFacts gone =
        of(CauseKind.GONE_ON, agent)
            .with(Fact.POINT, syncId)
            .with(Fact.GENERATION, generation.number());
    if (!generation.arrived().contains(agent)) {
      return warning(
          gone.with(Fact.OUTCOME, SyncOutcome.WITHDRAWN)
              .with(Fact.SINCE, generation.left(agent).map(Moment::wall)));
    }
    End end = generation.end().orElseThrow();
    Set<String> absent = new TreeSet<>(generation.spec().required());
    absent.removeAll(generation.arrived());
    return generation
        .cause()
        .filter(cause -> cause.kind() == CauseKind.FAILED && cause.agents().contains(agent))
        .map(failure -> error(failure.about(Set.of(agent), List.of()).with(Fact.POINT, syncId)))
        .orElseGet(
            () ->
                warning(
                    gone.with(Fact.OUTCOME, end.outcome())
                        .with(Fact.SINCE, end.due())
                        .with(Fact.NAMES, absent)));
  }

  /** Finds an agent whose wait for the same team failed under a similar ID. */
  private Optional<Absence> atOtherSpelling(String agent, Facts at) {
    SyncStatus here = at.status();
    return lastFailure(agent, at)
        // An operator that has aborted it has called the agent back.
        .filter(
            seen ->
                seen.generation()
                    .flatMap(Generation::cause)
                    .filter(it -> it.kind() == CauseKind.ABORTED)
                    .isEmpty())
        .filter(seen -> NearNames.sameSpelling(seen.syncId(), here.syncId()))
        .filter(
            seen ->
                seen.generation().orElseThrow().spec().required().equals(here.required())
                    && awaits(seen, here))
        .map(
            seen -> {
              Set<String> both = new TreeSet<>(here.arrived());
              both.addAll(seen.generation().orElseThrow().arrived());
              return error(misspelt(both, here, seen.syncId()));
            });
  }

  static CauseFacts misspelt(Set<String> agents, SyncStatus point, String otherId) {
    List<String> ids = Stream.of(point.syncId(), otherId).sorted().toList();
    return CauseFacts.of(CauseKind.MISSPELT_SYNC_POINT, agents)
        .with(Fact.POINT, ids.get(0))
        .with(Fact.NAME, ids.get(1))
        .with(Fact.TEAM, point.required());
  }

  /** Finds an agent that is unknown in this run, while it waits for these agents in another one. */
  private Optional<Absence> inOtherRun(String agent, Facts at) {
    SyncStatus here = at.status();
    Optional<Sighting> last = sightings.last(agent, horizon);
    if (here.arrived().isEmpty() || (last.isPresent() && here.run().isPresent())) {
      return Optional.empty();
    }
    return sightings
        .inOtherRuns(agent, here.syncId(), here.arrived())
        .filter(
            seen ->
                !seen.at().isAfter(horizon)
                    && last.filter(it -> it.at().isAfter(seen.at())).isEmpty())
        .filter(seen -> awaits(seen, here) && waitedUntil(seen).isAfter(began(at)))
        .filter(seen -> seen.generation().orElseThrow().arrived().contains(agent))
        .findFirst()
        .map(
            seen ->
                error(
                    of(CauseKind.OTHER_RUN, agent)
                        .with(Fact.POINT, seen.syncId())
                        .with(Fact.RUN, seen.run())
                        .with(Fact.SINCE, seen.at())));
  }

  private static boolean awaits(Sighting seen, SyncStatus here) {
    return seen.generation()
        .filter(there -> there.missing().containsAll(here.arrived()))
        .isPresent();
  }

  private static Instant waitedUntil(Sighting seen) {
    Generation generation = seen.generation().orElseThrow();
    return generation
        .end()
        .map(End::due)
        .or(() -> SyncStatuses.deadline(generation))
        .orElse(Instant.MAX);
  }

  /**
   * Returns why the agent's wait at another sync point failed during this wait. That does not apply
   * if the agent has since had most of the time to arrive, or later ended for an unrelated reason.
   */
  private Optional<Absence> heldUpElsewhere(String agent, CauseFacts own, Facts at) {
    boolean atWork = isAtWork(agent, at);
    Optional<Instant> ended =
        own.get(Fact.SINCE).filter(any -> NOT_RUNNING.contains(own.kind())).map(Instant::parse);
    Instant from = began(at).plus(atWork ? at.status().waited().dividedBy(2) : Duration.ZERO);
    return lastFailure(agent, at)
        .filter(
            seen -> !seen.syncId().equals(at.status().syncId()) && waitedUntil(seen).isAfter(from))
        .filter(seen -> ended.filter(waitedUntil(seen).plus(REACTION)::isBefore).isEmpty())
        .flatMap(seen -> seen.generation().flatMap(Generation::end).flatMap(End::cause))
        // That an agent of this wait was missing there explains nothing, except in a deadlock.
        .filter(
            cause ->
                cause.kind() == CauseKind.DEADLOCK
                    || Collections.disjoint(cause.agents(), at.status().arrived()))
        .filter(cause -> refused(agent, at).or(() -> cameEarlier(agent, at)).isEmpty())
        .map(AbsentAgents::error);
  }

  private Optional<Sighting> lastFailure(String agent, Facts at) {
    return sightings
        .lastWait(agent, horizon)
        .filter(seen -> seen.endBy(horizon).filter(end -> !end.outcome().success()).isPresent())
        .filter(seen -> isOfThisJob(seen.generation().orElseThrow(), agent, at));
  }

  private static boolean isOfThisJob(Generation ended, String agent, Facts at) {
    Instant end = ended.end().orElseThrow().due();
    return end.isAfter(began(at).minus(SAME_JOB)) && !startedAfter(end, agent, at);
  }

  private static boolean startedAfter(Instant time, String agent, Facts at) {
    return at.registry().agent(agent).filter(it -> it.registeredAt().isAfter(time)).isPresent();
  }

  private static Instant began(Facts at) {
    return at.status().startedAt().orElse(at.now());
  }

  private static Absence registered(AgentInfo agent, Facts at) {
    CauseFacts known =
        of(CauseKind.BUSY, agent.agentId())
            .with(Fact.PROCESS, agent.process())
            .with(Fact.SINCE, agent.lastSeen());
    boolean dead = agent.liveness() == Liveness.DEAD;
    if (agent.status() == AgentStatus.ERROR) {
      AgentEnd end = at.registry().end(agent.agentId());
      Optional<String> code =
          agent
              .lastAction()
              .filter(text -> text.matches(EXIT_CODE + "\\d+"))
              .map(text -> text.substring(EXIT_CODE.length()));
      return error(
          known
              .as(dead || code.isPresent() ? CauseKind.DIED : CauseKind.FAILED)
              .with(Fact.BEGAN, agent.registeredAt())
              .with(Fact.SINCE, end.failed())
              .with(Fact.EXIT, code)
              .with(Fact.TEXT, agent.lastAction().filter(text -> code.isEmpty()))
              .with(
                  Fact.ACTION,
                  end.action().filter(text -> !agent.lastAction().orElse("").equals(text))));
    }
    known = known.with(Fact.ACTION, agent.lastAction());
    if (dead) {
      return error(known.as(CauseKind.DIED));
    }
    if (at.registry().isStopped(agent)) {
      return error(known.as(CauseKind.STOPPED));
    }
    if (agent.needs().isPresent()) {
      return new Absence(
          known
              .as(CauseKind.NEEDS_PERSON)
              .with(Fact.TEXT, agent.needs())
              .with(Fact.SINCE, agent.needsSince()),
          at.status().arrived().isEmpty() ? Severity.INFO : Severity.ERROR);
    }
    return switch (agent.liveness()) {
      case SUSPECT -> warning(known.as(CauseKind.SILENT));
      case LATE -> new Absence(known.as(CauseKind.SILENT), Severity.INFO);
      default -> new Absence(known.with(Fact.BEGAN, agent.registeredAt()), Severity.INFO);
    };
  }

  /** Finds an agent that was killed while it waited at another sync point. */
  private Optional<Absence> diedElsewhere(String agent) {
    return sightings
        .last(agent, horizon)
        .filter(
            seen ->
                Optional.ofNullable(points.get(seen.syncId()))
                    .filter(there -> there.died().contains(agent))
                    .isPresent())
        .map(
            seen ->
                error(
                    of(CauseKind.DIED, agent)
                        .with(Fact.SINCE, seen.at())
                        .with(Fact.POINT, seen.syncId())));
  }

  private Optional<Absence> left(String agent, Facts at) {
    AgentEnd end = at.registry().end(agent);
    return end.departed()
        .filter(
            time -> sightings.last(agent, horizon).filter(it -> it.at().isAfter(time)).isEmpty())
        .map(
            time ->
                warning(
                    of(CauseKind.LEFT, agent)
                        .with(Fact.SINCE, time)
                        .with(Fact.ACTION, end.action())));
  }

  /** Finds an agent that has taken its arrival in this generation back. */
  private Optional<Absence> withdrew(String agent, Facts at) {
    return sightings
        .last(agent, horizon)
        .filter(seen -> seen.syncId().equals(at.status().syncId()) && seen.openAt(horizon))
        .filter(seen -> seen.isWithdrawalOf(agent) && !startedAfter(seen.at(), agent, at))
        .map(seen -> endOfItsWait(agent, seen.syncId(), seen.generation().orElseThrow()));
  }

  private Absence lastSeen(String agent, Sighting seen, Facts at) {
    Generation there = seen.generation().orElse(null);
    boolean failedWithoutThem =
        there != null
            && lastFailure(agent, at).isPresent()
            && at.status().arrived().stream().noneMatch(there::hasSeen);
    return there != null && failedWithoutThem
        ? endOfItsWait(agent, seen.syncId(), there)
        : new Absence(
            of(CauseKind.BUSY, agent).with(Fact.POINT, seen.syncId()).with(Fact.SINCE, seen.at()),
            Severity.INFO);
  }

  private Absence neverSeen(String agent, Facts at) {
    Optional<String> itself =
        at.status().arrived().stream()
            .filter(
                other ->
                    NearNames.sameSpelling(agent, other)
                        && NearNames.spelling(agent).equals(NearNames.spelling(other)))
            .findFirst();
    if (itself.isPresent()) {
      return error(of(CauseKind.WAITS_FOR_ITSELF, agent).with(Fact.NAME, itself));
    }
    Predicate<String> stranger = other -> !at.status().required().contains(other);
    Predicate<String> known =
        other ->
            at.registry().agent(other).isPresent() || sightings.last(other, horizon).isPresent();
    List<Mismatch> strangers = refusals(at).filter(each -> stranger.test(each.agent())).toList();
    Optional<String> meant =
        strangers.stream()
            .map(Mismatch::agent)
            .filter(
                other -> NearNames.sameSpelling(agent, other) || at.status().missing().size() == 1)
            .findFirst()
            .or(() -> sightings.similar(agent, at.registry(), stranger.and(known)));
    if (meant.isPresent()) {
      return warning(of(CauseKind.MISSPELT_AGENT, agent).with(Fact.NAME, meant));
    }
    return at.duplicates().entrySet().stream()
        .findFirst()
        .map(
            copies ->
                warning(
                    of(CauseKind.DUPLICATE_AGENT, agent)
                        .with(Fact.NAME, copies.getKey())
                        .with(Fact.PROCESS, copies.getValue())))
        .orElseGet(
            () ->
                new Absence(
                    of(CauseKind.NEVER_STARTED, agent),
                    at.shouldHaveStarted() ? Severity.WARNING : Severity.INFO));
  }

  private static CauseFacts of(CauseKind kind, String agent) {
    return CauseFacts.of(kind, Set.of(agent));
  }

  private static Absence error(CauseFacts cause) {
    return new Absence(cause, Severity.ERROR);
  }

  private static Absence warning(CauseFacts cause) {
    return new Absence(cause, Severity.WARNING);
  }
}
