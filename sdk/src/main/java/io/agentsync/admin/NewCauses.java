package io.agentsync.admin;

import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.admin.KnownProblems.Delays;
import io.agentsync.model.Cause;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Picks out the urgent causes that have not been reported yet. This class is not thread-safe. */
public final class NewCauses {

  /**
   * A cause that comes back within this time is not reported again, unless it then lasts as long.
   */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private final KnownProblems known =
      new KnownProblems(new Delays(Duration.ZERO, PAUSE, PAUSE, PAUSE), Map.of());

  /** Takes all causes found by one poll and returns the new ones. */
  public List<Cause> among(List<Cause> causes, Instant now) {
    return Explanation.causes(
        amongExplanations(
            causes.stream().map(it -> Explanation.of(it, Scope.ofRun(it.run()))).toList(), now));
  }

  /** Does the same, and keeps a job apart from a run of the same name. */
  public List<Explanation> amongExplanations(List<Explanation> causes, Instant now) {
    List<Explanation> found = new ArrayList<>();
    // Agents that have different reasons can be several causes of one problem.
    Set<String> newPlaces = new HashSet<>();
    for (Explanation each : causes) {
      if (each.cause().urgent()) {
        Current problem = current(each.cause(), each.scope());
        if (known.add(problem, now) != KnownProblems.Change.NONE
            || newPlaces.contains(problem.place())) {
          newPlaces.add(problem.place());
          found.add(each);
        }
      }
    }
    known.finish(now);
    return found;
  }

  /**
   * Converts a cause to a problem. While agents are waiting, a change of kind makes a new problem.
   */
  private static Current current(Cause cause, Scope scope) {
    String where = "%s %s ".formatted(cause.over() ? "" : cause.kind(), scope.arguments());
    return new Current(
        where + cause.syncId(),
        cause.syncIds().stream().map(where::concat).collect(Collectors.toSet()),
        Severity.ERROR,
        Set.of(),
        List.of(),
        cause.over() ? cause.since() : Optional.empty(),
        cause.message(),
        false);
  }
}
