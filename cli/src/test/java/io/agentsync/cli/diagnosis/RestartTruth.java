package io.agentsync.cli.diagnosis;

import io.agentsync.cli.diagnosis.Ledger.Entry;
import io.agentsync.cli.diagnosis.PlayedAgent.End;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Decides from a program's truth what the rule for a restart (SP-26) allows a call to do.
 *
 * @param open the arrivals that the call meets, the oldest first
 * @param played the executions of all starts, the oldest first
 */
record RestartTruth(List<Entry> open, Entry call, List<PlayedAgent> played) {

  boolean allowsWarning() {
    List<Entry> dead = open.stream().filter(it -> it.isDeadAt(call.arrived)).toList();
    return dead.stream().anyMatch(it -> it.arrived.isBefore(callersStart()))
        && (dead.size() == open.size() || predecessor().isPresent())
        && !isProvenRestart();
  }

  /**
   * Returns whether arrivals of the caller's own start meet the rule too: their agents were killed
   * before any other had started, and nothing shows that the caller's predecessor died earlier than
   * they did.
   */
  boolean looksLikeAnotherRestart() {
    if (open.isEmpty() || !open.stream().allMatch(it -> it.isDeadAt(call.arrived))) {
      return false;
    }
    Instant latest = open.get(open.size() - 1).arrived;
    return call.agent.isRegisteredAt(call.arrived)
        && predecessor().filter(it -> it.end == End.KILLED).isPresent()
        && played.stream()
            .filter(it -> call.barrier.team().contains(it.name) && it.isRegisteredAt(latest))
            .allMatch(it -> it != call.agent && it.endedAt.isBefore(call.arrived));
  }

  /** The session of an unregistered agent begins no later than its process's first call. */
  private Instant callersStart() {
    return call.agent.script.style().isRegistered() ? call.agent.startedAt : call.arrived;
  }

  private boolean isProvenRestart() {
    return open.stream().allMatch(it -> it.agent.start < call.agent.start)
        && (open.stream().anyMatch(this::hasObjectBesideTheCaller)
            || (call.agent.isRegisteredAt(call.arrived)
                && (open.stream().anyMatch(this::hasSuccessor)
                    || predecessor().filter(this::wasCutShort).isPresent())));
  }

  private boolean hasObjectBesideTheCaller(Entry arrival) {
    return call.agent.script.style().isJava()
        && played.stream()
            .filter(it -> it.process() == call.agent.process() && it.unexecuted != null)
            .anyMatch(
                it -> it.name.equals(arrival.agent.name) && it.startedAt.isBefore(call.arrived));
  }

  private boolean hasSuccessor(Entry arrival) {
    return executionsOf(arrival.agent).stream().anyMatch(it -> it.start > arrival.agent.start);
  }

  /** An end before the first arrival may be on record, and then proves nothing. */
  private boolean wasCutShort(PlayedAgent predecessor) {
    return predecessor.end != End.RETURNED && predecessor.endedAt.isAfter(open.get(0).arrived);
  }

  private Optional<PlayedAgent> predecessor() {
    return executionsOf(call.agent).stream()
        .filter(it -> it.start < call.agent.start)
        .reduce((earlier, later) -> later);
  }

  /** Returns the executions that have registered an agent's name before the call. */
  private List<PlayedAgent> executionsOf(PlayedAgent agent) {
    return played.stream()
        .filter(it -> it.name.equals(agent.name) && it.script.style().isRegistered())
        .filter(it -> it.startedAt.isBefore(call.arrived))
        .toList();
  }
}
