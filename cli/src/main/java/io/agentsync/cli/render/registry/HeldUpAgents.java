package io.agentsync.cli.render.registry;

import io.agentsync.model.SyncState;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Desertion;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Agents that have failed after a wait that did not succeed. Restarting them would not help, so
 * {@code registry} and the health check point to what was holding them up.
 *
 * @param culprits the other agents that were holding them up; in a deadlock, there are none
 */
public record HeldUpAgents(WaitStatus point, List<AgentTrouble> agents, Set<String> culprits) {
  /** A command that exits later than this after its wait has a reason of its own. */
  private static final Duration TO_EXIT = Duration.ofSeconds(30);

  /** Groups those of some registered agents. */
  public static List<HeldUpAgents> amongRegistered(List<AgentEntry> unhealthy, Survey store) {
    Map<ScopedName, AgentTrouble> failures = failures(store);
    return among(
        unhealthy.stream().flatMap(it -> Stream.ofNullable(failures.get(it.name()))).toList(),
        store);
  }

  /** Groups such agents by their wait, the latest first. Those whose wait is gone are left out. */
  public static List<HeldUpAgents> among(List<AgentTrouble> troubled, Survey store) {
    Map<ScopedName, AgentTrouble> failures = failures(store);
    List<AgentTrouble> left = new ArrayList<>(troubled);
    left.removeIf(it -> it.origin() == FailureOrigin.OWN);
    List<HeldUpAgents> found = new ArrayList<>();
    for (WaitStatus point : left.isEmpty() ? List.<WaitStatus>of() : latestFirst(store)) {
      List<AgentTrouble> agents = left.stream().filter(it -> follows(it, point)).toList();
      if (!agents.isEmpty()) {
        left.removeAll(agents);
        Set<String> culprits = new TreeSet<>(culpritsAt(point, store.explanations()));
        agents.forEach(it -> culprits.remove(it.id()));
        culprits.removeIf(it -> isOfAWait(failures.get(ScopedName.ofAgent(it, point.scope()))));
        found.add(new HeldUpAgents(point, agents, culprits));
      }
    }
    return found;
  }

  private static Map<ScopedName, AgentTrouble> failures(Survey store) {
    Map<ScopedName, AgentTrouble> failures = new HashMap<>();
    store.agents().stream()
        .filter(it -> it.origin() != FailureOrigin.OWN)
        .forEach(it -> failures.put(it.name(), it));
    return failures;
  }

  private static boolean isOfAWait(@Nullable AgentTrouble failure) {
    return failure != null && failure.origin() != FailureOrigin.UNKNOWN;
  }

  private static List<WaitStatus> latestFirst(Survey store) {
    return Stream.concat(
            store.points().stream()
                .filter(it -> it.status().state() != SyncState.COMPLETED)
                .sorted(
                    Comparator.comparing((WaitStatus it) -> endOf(it).orElse(Instant.MIN))
                        .reversed()),
            store.points().stream().flatMap(HeldUpAgents::passedWithoutSome))
        .toList();
  }

  /** The other agents may pass a barrier at which one agent has given up, even several times. */
  private static Stream<WaitStatus> passedWithoutSome(WaitStatus point) {
    if (point.status().state() != SyncState.COMPLETED || point.gather().isPresent()) {
      return Stream.empty();
    }
    return Stream.concat(point.setbacks().stream(), Stream.of(point.status()))
        .filter(it -> it.state() == SyncState.COMPLETED && !it.missing().isEmpty())
        .map(it -> point.with(it, Optional.empty()));
  }

  private static Optional<Instant> endOf(WaitStatus point) {
    return point.ownDesertion().map(Desertion::endedAt).or(point.status()::endedAt);
  }

  private static boolean follows(AgentTrouble failure, WaitStatus point) {
    if (!failure.worksIn().equals(point.scope())) {
      return false;
    }
    Instant end = endOf(point).orElse(null);
    if (end == null) {
      // The others have not given up yet.
      return failure.origin() == FailureOrigin.GAVE_UP && point.missing().contains(failure.id());
    } else if (point.status().state() == SyncState.COMPLETED) {
      Instant start = point.status().startedAt().orElse(end);
      return failure.origin() == FailureOrigin.GAVE_UP
          && point.missing().contains(failure.id())
          && failure.endedAt().filter(it -> !it.isBefore(start) && !it.isAfter(end)).isPresent();
    }
    // A command that has exited while its arrival was still open has not seen the outcome.
    boolean sawEnd = isOfAWait(failure) || failure.endedAt().filter(end::isAfter).isEmpty();
    boolean waited =
        (sawEnd && point.waiting().contains(failure.id()))
            || point.desertion().filter(it -> it.waited().containsKey(failure.id())).isPresent();
    return waited
        && !failure.since().isAfter(point.desertion().map(Desertion::endedAt).orElse(end))
        && (isOfAWait(failure) || failure.endedAt().filter(end.plus(TO_EXIT)::isAfter).isPresent());
  }

  private static Set<String> culpritsAt(WaitStatus point, List<Explanation> causes) {
    return causes.stream()
        .filter(it -> it.isFailure() && it.concerns(point))
        .findFirst()
        .or(() -> point.desertion().flatMap(Desertion::cause))
        .map(it -> it.cause().agents())
        .or(() -> point.desertion().map(Desertion::neverArrived))
        .orElse(point.missing());
  }

  /** Returns the advice, which leads up to the command that diagnoses their wait. */
  public String advice() {
    return "%s failed after a wait that did not succeed. %s before you restart %s:"
        .formatted(
            Phrases.some(agents.stream().map(it -> it.name().label()).toList()),
            culprits.isEmpty() ? "Fix the cause of that wait" : "Check " + Phrases.some(culprits),
            agents.size() == 1 ? "it" : "them");
  }
}
