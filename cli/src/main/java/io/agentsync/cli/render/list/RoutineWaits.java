package io.agentsync.cli.render.list;

import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.WaitStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The waits that need no explanation. A team that goes through the same sync points again and again
 * is nearly always waiting at one of them, which is no news unless it lasts or something is wrong.
 */
public final class RoutineWaits {

  private static final Duration LONGEST = Duration.ofSeconds(10);

  private final List<Explanation> causes;
  private final Set<ScopedName> routine = new HashSet<>();
  private final Set<ScopedName> ofPools = new HashSet<>();

  public RoutineWaits(List<WaitStatus> points, List<Explanation> causes) {
    this.causes = causes;
    points.stream().filter(RoutineWaits::isNextRound).forEach(it -> routine.add(it.name()));
    points.stream()
        .filter(it -> it.team().filter(team -> !team.guests().isEmpty()).isPresent())
        .forEach(it -> ofPools.add(it.name()));
    for (Explanation found : causes) {
      if (found.urgent()) {
        found.syncIds().forEach(id -> routine.remove(new ScopedName(id, found.scope())));
      }
    }
  }

  /** Returns whether a barrier has completed last time, and has not been open for long. */
  private static boolean isNextRound(WaitStatus point) {
    SyncStatus status = point.status();
    return status.open()
        && point.gather().isEmpty()
        && status.generation() > 1
        && status.waited().compareTo(LONGEST) < 0
        && point.setbacks().stream().noneMatch(it -> it.generation() == status.generation() - 1);
  }

  public boolean contains(WaitStatus point) {
    return routine.contains(point.name());
  }

  /** Returns the causes that concern more than these waits. */
  public List<Explanation> otherCauses() {
    return causes.stream().filter(it -> !explainsOnlyRoutine(it)).toList();
  }

  /**
   * Returns whether all that a cause asks for is to wait, and that is no news. A pool is always
   * waiting for its slowest members, however long their work takes.
   */
  public boolean needsOnlyWaiting(Explanation found) {
    return !found.urgent()
        && found.actions().equals(List.of(new Action.Wait()))
        && (explainsOnlyRoutine(found) || ofPools.contains(found.place()));
  }

  private boolean explainsOnlyRoutine(Explanation found) {
    return !found.syncIds().isEmpty()
        && found.syncIds().stream()
            .allMatch(id -> routine.contains(new ScopedName(id, found.scope())));
  }
}
