package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.AgentEnd;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncStatus;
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
        .flatMap(it -> other(it).seenHere().stream())
        .findFirst()
        .flatMap(LastSeen::generation);
  }

  /** Returns the agent's last record at this sync point. */
  Optional<LastSeen> seenHere() {
    return lastSeenIndex.at(here().syncId(), id, horizon);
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

  AgentEnd end() {
    return at.end(id);
  }

  Present present() {
    return new Present(this);
  }

  /** Returns the agent's own recorded failure or death. */
  Optional<Absence> failure() {
    return EndedAgentRules.failure(this);
  }

  boolean wasRunningAt(Instant time) {
    return registered().isPresent() && !startedAfter(time);
  }

  /**
   * Returns how the agent is written. The tool also holds agents, but only in gathers and teams.
   */
  Style style() {
    Style arrived =
        lastSeenIndex
            .lastArrival(id, horizon)
            .filter(it -> !startedAfter(it.at()))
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

  boolean isAtWork() {
    return registered().filter(AgentInfo::active).isPresent();
  }

  boolean startedAfter(Instant time) {
    return registered().filter(it -> it.registeredAt().isAfter(time)).isPresent();
  }

  Optional<LastSeen> lastSeen() {
    return lastSeenIndex.last(id, horizon);
  }

  /** Returns what has become of the process of one of the agent's arrivals. */
  SessionProcess processAt(LastSeen seen) {
    return seen.sessionOf(id).map(at.registry()::processOf).orElse(SessionProcess.UNKNOWN);
  }

  Optional<LastSeen> lastWait() {
    return lastSeenIndex.lastWait(id, horizon);
  }

  /** Returns the agent's last wait, if that has failed and still says where the agent is. */
  Optional<LastSeen> lastFailure() {
    return lastWait()
        .filter(seen -> !seen.isSupersededFor(id))
        .filter(seen -> seen.hasFailedBy(horizon))
        .filter(seen -> present().includes(seen.generation().orElseThrow()));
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
