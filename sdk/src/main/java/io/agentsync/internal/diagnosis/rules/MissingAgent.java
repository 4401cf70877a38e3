package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One agent that is missing from one sync point, with the questions that several rules ask about
 * it.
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

  /** A generation that ended longer before a wait began belongs to another job. */
  static final Duration SAME_JOB = Duration.ofMinutes(10);

  /** The time that an agent may take to start, to retry, or to exit after a failed wait. */
  static final Duration REACTION = Facts.STARTUP_GRACE;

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
    for (String waiter : here().arrived()) {
      for (LastSeen seen : lastSeenIndex.upTo(waiter, horizon)) {
        if (seen.syncId().equals(here().syncId())) {
          return seen.generation();
        }
      }
    }
    return Optional.empty();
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
    return at.registry().agent(id);
  }

  boolean isAtWork() {
    return registered().filter(AgentInfo::active).isPresent();
  }

  boolean startedAfter(Instant time) {
    return registered().filter(it -> it.registeredAt().isAfter(time)).isPresent();
  }

  Optional<LastSeen> lastSeen() {
    return lastSeenIndex.last(id, horizon);
  }

  Optional<LastSeen> lastWait() {
    return lastSeenIndex.lastWait(id, horizon);
  }

  /** Returns the agent's last wait, if that failed during this job. */
  Optional<LastSeen> lastFailure() {
    return lastWait()
        .filter(seen -> seen.endBy(horizon).filter(end -> !end.outcome().success()).isPresent())
        .filter(seen -> isOfThisJob(seen.generation().orElseThrow()));
  }

  boolean isOfThisJob(Generation ended) {
    Instant end = ended.end().orElseThrow().due();
    return end.isAfter(waitBegan().minus(SAME_JOB)) && !startedAfter(end);
  }

  /** Returns the refused arrivals of all agents at the sync point. */
  Stream<Mismatch> refusals() {
    return at.mismatches().stream().filter(each -> !each.at().wall().isAfter(horizon));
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
