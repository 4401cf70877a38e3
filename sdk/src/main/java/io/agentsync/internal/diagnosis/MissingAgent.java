package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One agent that is missing from one sync point, with the questions that several rules ask about
 * it.
 *
 * @param at the sync point
 * @param points all open sync points, by ID
 * @param horizon the time after which nothing counts
 */
record MissingAgent(
    String id, Facts at, Map<String, Facts> points, Sightings sightings, Instant horizon) {

  /** A generation that ended longer before a wait began belongs to another job. */
  static final Duration SAME_JOB = Duration.ofMinutes(10);

  /** The time that an agent may take to start, to retry, or to exit after a failed wait. */
  static final Duration REACTION = Facts.STARTUP_GRACE;

  /** Returns another agent, as seen from the same sync point. */
  MissingAgent other(String agent) {
    return new MissingAgent(agent, at, points, sightings, horizon);
  }

  /** Returns the sync point from which the agent is missing. */
  SyncStatus here() {
    return at.status();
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

  Optional<Sighting> lastSighting() {
    return sightings.last(id, horizon);
  }

  Optional<Sighting> lastWait() {
    return sightings.lastWait(id, horizon);
  }

  /** Returns the agent's last wait, if that failed during this job. */
  Optional<Sighting> lastFailure() {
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

  /** Returns a cause that names this agent. */
  CauseFacts cause(CauseKind kind) {
    return CauseFacts.of(kind, Set.of(id));
  }

  /** Returns a cause that names this agent, with the facts of its registration. */
  CauseFacts cause(CauseKind kind, AgentInfo info) {
    return cause(kind)
        .with(Fact.PROCESS, info.process())
        .with(Fact.SINCE, info.lastSeen())
        .with(Fact.ACTION, info.lastAction());
  }
}
