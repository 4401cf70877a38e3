package io.agentsync.cli.live;

import io.agentsync.cli.render.ProgressMark;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Activities;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreSnapshot;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the agents of a snapshot agree with its waits. An agent notes its wait in its heartbeat,
 * which lags up to a second behind the journals of the sync points, so the journals decide.
 */
final class OutdatedNotes {

  private final StoreSnapshot snapshot;

  /** When each agent with an outdated note was last known to be waiting. */
  private final Map<ScopedName, Instant> released = new HashMap<>();

  OutdatedNotes(StoreSnapshot snapshot) {
    this.snapshot = snapshot;
    Map<String, List<WaitStatus>> byId =
        snapshot.report().points().stream()
            .collect(Collectors.groupingBy(it -> it.status().syncId()));
    for (AgentEntry agent : snapshot.report().roster().agents()) {
      List<WaitStatus> noted =
          agent.info().waitingAt().map(byId::get).orElse(List.of()).stream()
              .filter(it -> ScopedName.ofAgent(agent.name().id(), it.scope()).equals(agent.name()))
              .toList();
      if (!noted.isEmpty() && noted.stream().noneMatch(it -> mayBeWaitingAt(it, agent))) {
        released.put(agent.name(), lastSign(agent, noted));
      }
    }
  }

  private static boolean mayBeWaitingAt(WaitStatus wait, AgentEntry agent) {
    SyncStatus status = wait.status();
    if (status.open()) {
      return wait.gather().isPresent() || status.arrived().contains(agent.name().id());
    }
    // The replay of a completed barrier may be held back (SP-28).
    return wait.team().isEmpty()
        && status.endedAt().filter(it -> ProgressMark.mayNotKnowOf(it, agent.info())).isEmpty();
  }

  private static Instant lastSign(AgentEntry agent, List<WaitStatus> noted) {
    Stream<Instant> ends =
        noted.stream()
            .map(it -> it.team().flatMap(Team::phaseBegan).or(it.status()::endedAt))
            .flatMap(Optional::stream);
    return Stream.concat(ends, Stream.of(agent.info().lastSeen()))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Returns an agent without its note, if that is outdated. */
  AgentEntry corrected(AgentEntry agent) {
    return released.containsKey(agent.name())
        ? agent.with(ProgressMark.withWait(agent.info(), Optional.empty()))
        : agent;
  }

  /** An agent's progress is as old as its note, and would make a long wait look like a hang. */
  Activities activities() {
    Map<ScopedName, AgentActivity> all = new HashMap<>(snapshot.activities().byAgent());
    released.forEach((agent, at) -> all.computeIfPresent(agent, (any, it) -> progressedAt(at, it)));
    return new Activities(all, snapshot.activities().sleeps());
  }

  private static AgentActivity progressedAt(Instant time, AgentActivity old) {
    return time.isAfter(old.lastProgress())
        ? new AgentActivity(
            old.agentId(),
            time,
            old.step(),
            old.longestEarlierStep(),
            old.thread(),
            old.processes(),
            old.rejectedArrival())
        : old;
  }
}
