package io.agentsync.internal.diagnosis;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.diagnosis.RootCauses.Root;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the causes that have nothing to do with a missing agent. */
record OtherRoots(Map<String, Facts> points) {

  /** Finds the agents that died while they waited, unless others wait for them as well. */
  List<Root> deaths(List<Root> known) {
    Map<String, Set<String>> places = new TreeMap<>();
    for (Facts point : points.values()) {
      for (String agent : point.diedWaiting()) {
        places.computeIfAbsent(agent, its -> new TreeSet<>()).add(point.status().syncId());
      }
    }
    known.stream()
        .map(Root::cause)
        .filter(cause -> cause.kind() == CauseKind.DIED)
        .forEach(cause -> places.keySet().removeAll(cause.agents()));
    List<Root> deaths = new ArrayList<>();
    places.forEach(
        (agent, syncIds) -> {
          Set<String> others = new TreeSet<>();
          syncIds.forEach(
              id -> others.addAll(Objects.requireNonNull(points.get(id)).status().arrived()));
          others.removeAll(places.keySet());
          deaths.add(
              new Root(
                  RootCauses.where(Set.of(agent), others, syncIds, syncIds.iterator().next()),
                  CauseFacts.of(CauseKind.DIED_WAITING, Set.of(agent))
                      .with(Fact.POINT, Phrases.some(syncIds))
                      .with(
                          Fact.GATHER,
                          Optional.of(syncIds.iterator().next())
                              .filter(any -> syncIds.stream().allMatch(this::isGather))),
                  Severity.WARNING));
        });
    return deaths;
  }

  List<Root> damage() {
    List<Root> damage = new ArrayList<>();
    points.forEach(
        (id, point) ->
            point.problems().stream()
                .filter(problem -> !problem.unused())
                .limit(1)
                .map(
                    problem ->
                        Map.of(Fact.POINT, id, Fact.TEXT, problem.path() + ": " + problem.reason()))
                .map(
                    facts ->
                        new Root(
                            RootCauses.where(
                                Set.of(),
                                point.waiting().map(WaitingAgents::waiting).orElse(Set.of()),
                                Set.of(id),
                                id),
                            new CauseFacts(CauseKind.DAMAGED, Set.of(), facts, List.of()),
                            Severity.WARNING))
                .forEach(damage::add));
    return damage;
  }

  private boolean isGather(String syncId) {
    return Objects.requireNonNull(points.get(syncId)).gather().isPresent();
  }
}
