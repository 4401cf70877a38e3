package io.agentsync.internal.evidence;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.CauseKind;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.Explanation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Finds the dead agents whose arrivals fill the minimum or the quorum of an open barrier (SP-26).
 * Such a wait can succeed with fewer running agents than its callers have asked for.
 *
 * <p>The warnings are those of {@code diagnose}, which also decides whether an agent is still down.
 * Nothing is read for a barrier that needs all of its agents, or that is short of its minimum.
 */
final class DeadArrivals {

  private DeadArrivals() {}

  /** Returns one warning for each such agent at a sync point. */
  static List<Explanation> at(Subject point, Diagnoser diagnoser) {
    try {
      return dependent(point).map(open -> find(point, open, diagnoser)).orElse(List.of());
    } catch (StoreException e) {
      // The cause of the wait must not be lost for the sake of a warning.
      LoggerFactory.getLogger(DeadArrivals.class)
          .debug("The arrivals at {} could not be checked for deaths.", point.name().id(), e);
      return List.of();
    }
  }

  /** Returns the sessions that {@link #at} asks about. */
  static Stream<String> sessionsToProbe(Subject point) {
    return dependent(point).stream()
        .flatMap(open -> open.claims().stream())
        .flatMap(claim -> claim.session().stream());
  }

  private static Optional<Barrier> dependent(Subject point) {
    return point.newest().orElse(null) instanceof Barrier barrier
            && barrier.open()
            && !barrier.dependsOn(barrier.arrived()).isEmpty()
        ? Optional.of(barrier)
        : Optional.empty();
  }

  private static List<Explanation> find(Subject point, Barrier open, Diagnoser diagnoser) {
    Set<String> dead = open.dependsOn(provenDead(diagnoser.facts(point, false)));
    if (dead.isEmpty()) {
      return List.of();
    }
    List<Explanation> warnings = new ArrayList<>();
    Set<String> stillDown = new HashSet<>();
    // An agent's last arrival may be at another sync point, where it has died as well.
    for (Explanation found :
        diagnoser.ofOpenWaits(it -> !Collections.disjoint(it.waiting(), dead)).all()) {
      if (found.cause().kind() == CauseKind.DIED_WAITING
          && found.cause().syncIds().contains(point.name().id())
          && dead.containsAll(found.cause().agents())) {
        warnings.add(found);
        stillDown.addAll(found.cause().agents());
      }
    }
    return open.dependsOn(stillDown).isEmpty() ? List.of() : warnings;
  }

  /**
   * An arrival from {@code arrive} is meant to outlive its process (SP-17). So the end of that
   * process counts only if a failure or a kill is on record.
   */
  private static Set<String> provenDead(Facts at) {
    Set<String> dead = new HashSet<>(at.diedWaiting());
    dead.removeIf(agent -> !at.died().contains(agent) && !hasEndedBadly(agent, at.registry()));
    return dead;
  }

  private static boolean hasEndedBadly(String agent, Facts.Registry registry) {
    return registry
        .registration(agent)
        .filter(held -> held.status() == AgentStatus.ERROR || registry.wasKilled(held))
        .isPresent();
  }
}
