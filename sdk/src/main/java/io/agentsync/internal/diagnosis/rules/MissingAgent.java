package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Pass;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.FailedCall;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Moment;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One agent that is missing from one sync point, as the rules see it. Its arrivals, refusals and
 * ends are only the ones that still apply, as decided by {@link Present}. A rule that needs the
 * others asks for {@link #past}.
 *
 * @param at the sync point
 * @param points all open sync points, by ID
 * @param horizon the time after which nothing counts
 * @param running caches {@link #runningWorkers} by gather, so that a large team is counted once
 */
record MissingAgent(
    String id,
    Facts at,
    Map<String, Facts> points,
    LastSeenIndex lastSeenIndex,
    Instant horizon,
    Map<String, Long> running) {

  /** Returns another agent, as seen from the same sync point. */
  MissingAgent other(String agent) {
    return new MissingAgent(agent, at, points, lastSeenIndex, horizon, running);
  }

  /** Returns the sync point from which the agent is missing. */
  SyncStatus here() {
    return at.status();
  }

  /** Returns the generation from which the agent is missing, if an agent has arrived there. */
  Optional<Generation> generation() {
    return here().arrived().stream()
        .flatMap(it -> other(it).past().seenHere().stream())
        .findFirst()
        .flatMap(LastSeen::generation);
  }

  /** Returns the agent's last record at this sync point. */
  Optional<LastSeen> seenHere() {
    return past().seenHere().filter(present()::includes);
  }

  /** Returns the sessions that are waiting for the agent. */
  Set<String> waitingSessions() {
    Set<String> dead = at.diedWaiting();
    return generation().stream()
        .flatMap(it -> it.claims().stream())
        .filter(claim -> !dead.contains(claim.agent()))
        .flatMap(claim -> claim.session().stream())
        .collect(Collectors.toSet());
  }

  Instant waitBegan() {
    return here().startedAt().orElse(at.now());
  }

  Optional<AgentInfo> registered() {
    return at.agent(id);
  }

  Optional<Start> lastStart() {
    return at.lastStart(id);
  }

  /** Returns since when the agent is no longer registered. */
  Optional<Instant> leftAt() {
    return at.departed(id).flatMap(Start::leftAt);
  }

  Past past() {
    return new Past(this);
  }

  Present present() {
    return new Present(this);
  }

  /** Returns the agent's own recorded failure or death. */
  Optional<Absence> failure() {
    return EndedAgentRules.failure(this);
  }

  /**
   * Returns how the agent is written. The tool also holds agents, but only in gathers and teams.
   */
  Style style() {
    Style arrived =
        lastSeenIndex
            .lastArrival(id, horizon)
            .filter(present()::includes)
            .map(it -> Style.of(it.caller()))
            .orElse(Style.UNKNOWN);
    Registration held = registered().flatMap(any -> at.registry().registration(id)).orElse(null);
    if (arrived != Style.UNKNOWN || held == null) {
      return arrived;
    } else if (held.process().isPresent()) {
      return Style.SCRIPT;
    }
    return held.session().isPresent()
            && at.gather().isEmpty()
            && at.past().usage().phase().isEmpty()
        ? Style.JAVA
        : Style.UNKNOWN;
  }

  /** Returns how the agents that are waiting for this one are written. */
  Style styleOfWaiters() {
    return generation().stream()
        .flatMap(it -> it.claims().stream())
        .map(claim -> Style.of(claim.caller()))
        .reduce(Style::and)
        .orElse(Style.UNKNOWN);
  }

  /**
   * Returns what the registry shows of the agent. Its next arrival or delivery ends an action,
   * which is then shown only as what the agent last reported. That needs a journal that was not
   * cleaned up.
   */
  LastSign sign(AgentInfo info) {
    boolean over =
        info.lastAction().isPresent()
            && at.registry().registration(id).stream()
                .flatMap(it -> arrivalsAfter(it.reported().lastAction()))
                .findAny()
                .isPresent();
    return over ? LastSign.of(info).afterAnArrival() : LastSign.of(info);
  }

  /** Returns where the agent has arrived after one of its reports, the latest place first. */
  Stream<LastSeen> arrivalsAfter(Moment reported) {
    // A report and an arrival may share a millisecond, so only the monotonic clock orders them.
    return lastSeenIndex
        .upTo(id, horizon)
        .takeWhile(seen -> !seen.at().isBefore(reported.wall()))
        .filter(
            seen -> !seen.arrivalOf(id).map(reported::elapsedUntil).orElse(Duration.ZERO).isZero());
  }

  boolean isAtWork() {
    return at.isAtWork(id);
  }

  Optional<LastSeen> lastSeen() {
    return past().lastSeen().filter(present()::includes);
  }

  /** Returns what has become of the process of one of the agent's arrivals. */
  SessionProcess processAt(LastSeen seen) {
    return seen.sessionOf(id).map(at.registry()::processOf).orElse(SessionProcess.UNKNOWN);
  }

  Optional<LastSeen> lastWait() {
    return past().lastWait().filter(present()::includes);
  }

  /** Returns the agent's last wait, if that has failed and still says where the agent is. */
  Optional<LastSeen> lastFailure() {
    return lastWait()
        .filter(seen -> !seen.isDeathOf(id))
        .filter(seen -> seen.hasFailedBy(horizon))
        .filter(seen -> present().includes(seen.generation().orElseThrow()));
  }

  boolean wasWaitingAt(Instant time) {
    return lastSeenIndex.waitAt(id, time).filter(present()::includes).isPresent();
  }

  Optional<RootCause> causeOfEnd(LastSeen wait) {
    return lastSeenIndex.causeOfEnd(wait);
  }

  /** Returns the previous generation, if the agent was in it, and that still says where it is. */
  Optional<Generation> previous() {
    return at.past().previous().filter(it -> it.hasSeen(id) && present().includes(it));
  }

  /** Returns when the agent last passed this sync point. */
  Optional<Pass> lastPass() {
    return Optional.ofNullable(at.past().usage().latest().get(id)).filter(present()::includes);
  }

  /** Returns the agent's refused arrival in this generation. */
  Optional<Mismatch> refusal() {
    return past()
        .refusals()
        .filter(it -> it.agent().equals(id) && present().includes(it))
        .findFirst();
  }

  /** Returns the call of {@code executeAll} that has ended the agent's last wait. */
  Optional<FailedCall> failedCall() {
    return lastSeen()
        .flatMap(LastSeen::generation)
        .flatMap(Generation::failedCall)
        .filter(it -> it.agents().contains(id));
  }

  /** Returns the agent's failure or death, if it has not been started since a call has failed. */
  Optional<Absence> failureIn(FailedCall call) {
    return present().hasStartedSince(call.at().wall()) ? Optional.empty() : failure();
  }

  /** Returns the agent's records at this sync point in runs that lack the given waiting agents. */
  Stream<LastSeen> inOtherRuns(Set<String> waiting) {
    return lastSeenIndex.inOtherRuns(this, waiting).filter(present()::includes);
  }

  Optional<WaitInOtherRun> waitInOtherRun() {
    return lastSeenIndex.waitInOtherRun(id).filter(it -> present().includes(it.seen()));
  }

  /** Returns whether an arrival shared its generation with a session that is waiting here. */
  boolean metWaitersAt(LastSeen seen) {
    return lastSeenIndex.sharesSessionWithWaiters(seen, this);
  }

  /** Returns a name in use that looks like another spelling of the agent's name. */
  Optional<String> similarName(Predicate<String> wanted) {
    return lastSeenIndex.similar(id, at.registry(), wanted);
  }

  /** Returns how many missing workers have started on this gather and are still running. */
  long runningWorkers() {
    return running.computeIfAbsent(
        here().syncId(),
        any ->
            here().missing().stream()
                .filter(it -> !GatherRules.hasNotStarted(other(it)) && other(it).isAtWork())
                .count());
  }

  /** Returns an absence whose cause lies with this agent. */
  Absence because(Reason reason, Severity severity) {
    return new Absence(RootCause.of(reason, Set.of(id)), severity);
  }

  Absence error(Reason reason) {
    return because(reason, Severity.ERROR);
  }

  Absence warning(Reason reason) {
    return because(reason, Severity.WARNING);
  }

  Absence info(Reason reason) {
    return because(reason, Severity.INFO);
  }
}
