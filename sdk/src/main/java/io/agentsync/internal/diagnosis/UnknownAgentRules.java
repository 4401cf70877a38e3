package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.Sightings.Sighting;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.CauseKind;
import io.agentsync.model.NearNames;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rules for an agent that is unknown here, usually because of a wrong name or a wrong run. */
final class UnknownAgentRules {

  private UnknownAgentRules() {}

  /** Applies if the agent's wait for the same team failed under a similar sync point ID. */
  static Optional<Absence> atOtherSpelling(MissingAgent agent) {
    SyncStatus here = agent.here();
    return agent
        .lastFailure()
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
              both.addAll(seen.generation().orElseThrow().waiting());
              return Absence.error(misspelt(both, here, seen.syncId()));
            });
  }

  static CauseFacts misspelt(Set<String> agents, SyncStatus point, String otherId) {
    List<String> ids = Stream.of(point.syncId(), otherId).sorted().toList();
    return CauseFacts.of(CauseKind.MISSPELT_SYNC_POINT, agents)
        .with(Fact.POINT, ids.get(0))
        .with(Fact.NAME, ids.get(1))
        .with(Fact.TEAM, point.required());
  }

  /** Applies if the agent is unknown in this run, but is waiting for these agents in another. */
  static Optional<Absence> inOtherRun(MissingAgent agent) {
    SyncStatus here = agent.here();
    Optional<Sighting> last = agent.lastSighting();
    if (here.arrived().isEmpty() || (last.isPresent() && here.run().isPresent())) {
      return Optional.empty();
    }
    return agent
        .sightings()
        .inOtherRuns(agent.id(), here.syncId(), here.arrived())
        .filter(
            seen ->
                !seen.at().isAfter(agent.horizon())
                    && last.filter(it -> it.at().isAfter(seen.at())).isEmpty())
        .filter(seen -> awaits(seen, here) && seen.waitedUntil().isAfter(agent.waitBegan()))
        .filter(seen -> seen.generation().orElseThrow().waiting().contains(agent.id()))
        .findFirst()
        .map(
            seen ->
                Absence.error(
                    agent
                        .cause(CauseKind.OTHER_RUN)
                        .with(Fact.POINT, seen.syncId())
                        .with(Fact.RUN, seen.run())
                        .with(Fact.SINCE, seen.at())));
  }

  private static boolean awaits(Sighting seen, SyncStatus here) {
    return seen.generation()
        .filter(there -> there.missing().containsAll(here.arrived()))
        .isPresent();
  }

  /** Applies if the agent's name is another spelling of the name of a waiting agent. */
  static Optional<Absence> spellingOfAWaiter(MissingAgent agent) {
    return agent.here().arrived().stream()
        .filter(
            other ->
                NearNames.sameSpelling(agent.id(), other)
                    && NearNames.spelling(agent.id()).equals(NearNames.spelling(other)))
        .findFirst()
        .map(
            other -> Absence.error(agent.cause(CauseKind.WAITS_FOR_ITSELF).with(Fact.NAME, other)));
  }

  /** Applies if an agent outside the team has a similar name, or was refused in its place. */
  static Optional<Absence> typo(MissingAgent agent) {
    SyncStatus here = agent.here();
    Predicate<String> stranger = other -> !here.required().contains(other);
    Predicate<String> known =
        other ->
            agent.other(other).registered().isPresent()
                || agent.other(other).lastSighting().isPresent();
    return agent
        .refusals()
        .map(Mismatch::agent)
        .filter(stranger)
        .filter(other -> NearNames.sameSpelling(agent.id(), other) || here.missing().size() == 1)
        .findFirst()
        .or(() -> agent.sightings().similar(agent.id(), agent.at().registry(), stranger.and(known)))
        .map(
            meant -> Absence.warning(agent.cause(CauseKind.MISSPELT_AGENT).with(Fact.NAME, meant)));
  }

  /** Applies if several processes have arrived under one name, so one may be the missing agent. */
  static Optional<Absence> startedUnderAnotherName(MissingAgent agent) {
    return agent.at().duplicates().entrySet().stream()
        .findFirst()
        .map(
            copies ->
                Absence.warning(
                    agent
                        .cause(CauseKind.DUPLICATE_AGENT)
                        .with(Fact.NAME, copies.getKey())
                        .with(Fact.PROCESS, copies.getValue())));
  }

  /** Applies if no other rule does. */
  static Absence neverSeen(MissingAgent agent) {
    return new Absence(
        agent.cause(CauseKind.NEVER_STARTED),
        agent.at().shouldHaveStarted() ? Severity.WARNING : Severity.INFO);
  }
}
