package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Pass;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The records of an agent, including the outdated ones. They may be from an earlier start, so they
 * do not say where the agent is now.
 */
record Past(MissingAgent agent) {

  /** Returns the registered agent, even if it has failed, and another process has arrived since. */
  Optional<AgentInfo> registered() {
    return agent.at().registry().agent(agent.id());
  }

  Optional<LastSeen> lastSeen() {
    return agent.lastSeenIndex().last(agent.id(), agent.horizon());
  }

  Optional<LastSeen> lastWait() {
    return agent.lastSeenIndex().lastWait(agent.id(), agent.horizon());
  }

  /** Returns the agent's last record at this sync point. */
  Optional<LastSeen> seenHere() {
    return agent.lastSeenIndex().at(agent.here().syncId(), agent.id(), agent.horizon());
  }

  /** Returns the refused arrivals of all agents in this generation. */
  Stream<Mismatch> refusals() {
    return agent.at().mismatches().stream().filter(it -> !it.at().wall().isAfter(agent.horizon()));
  }

  boolean hasCompletedAGeneration() {
    return agent.lastSeenIndex().upTo(agent.id(), agent.horizon()).anyMatch(LastSeen::everPassed);
  }

  /** Returns whether the agent has registered since a time, and never before. */
  boolean isNewSince(Instant time) {
    return agent.at().registry().firstRegistration(agent.id()).filter(time::isBefore).isPresent();
  }

  /** Returns whether an agent has been started since the previous generation ended. */
  static boolean startedAfterPreviousGeneration(String agent, Facts at) {
    return at.past()
        .previous()
        .flatMap(Generation::end)
        .filter(end -> Present.hasStartedSince(end.due(), agent, at))
        .isPresent();
  }

  /** Returns whether an agent was already registered when the previous generation ended. */
  static boolean ranDuringPreviousGeneration(String agent, Facts at) {
    return at.agent(agent).isPresent() && !startedAfterPreviousGeneration(agent, at);
  }

  /** Returns whether an agent has been started since it passed a barrier. */
  static boolean startedAfter(Pass pass, String agent, Facts at) {
    return Present.hasStartedSince(pass.at(), agent, at);
  }

  /**
   * Returns the starts that have ended during this wait, oldest first. A process that starts its
   * agent again is still running, and may do so as often as it likes.
   */
  List<Start> endedDuringThisWait() {
    Instant began = agent.waitBegan();
    // Spares reading the history of every agent that has been running all along.
    if (agent.present().wasRunningAt(began)) {
      return List.of();
    }
    List<Start> ended = new ArrayList<>();
    Optional<String> next = Optional.empty();
    for (Start start : agent.at().registry().biography(agent.id()).starts().reversed()) {
      boolean retried = next.isPresent() && next.equals(start.last().session());
      if (!start.current() && !retried && start.endedBy().isAfter(began)) {
        ended.add(start);
      }
      next = start.changes().getFirst().held().session();
    }
    return ended.reversed();
  }
}
