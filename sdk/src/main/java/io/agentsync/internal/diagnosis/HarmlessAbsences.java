package io.agentsync.internal.diagnosis;

import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.text.CauseTraits.Trait;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Recognizes the absences that are part of healthy quorums, gathers, retries and reruns. */
final class HarmlessAbsences {

  /** By sync point, so that a large team is counted only once. */
  private final Map<String, Boolean> enoughAtWork = new HashMap<>();

  /** By gather, for the same reason. */
  private final Map<String, Boolean> anyAtWork = new HashMap<>();

  /** Returns whether an absence that would be an alarm is harmless so far. */
  boolean includes(MissingAgent agent, Absence absence) {
    if (GatherRules.hasNotStarted(agent) && mayStillStart(agent, absence)) {
      return true;
    }
    if (absence.severity() != Severity.WARNING) {
      return false;
    }
    CauseKind kind = absence.cause().kind();
    boolean young =
        agent.at().waiting().isPresent()
            && agent.here().waited().compareTo(MissingAgent.REACTION) < 0;
    return (kind == CauseKind.NEVER_STARTED && areEnoughAtWork(agent))
        || (kind == CauseKind.LEFT
            && (areEnoughAtWork(agent) || (young && leftWithEarlierJob(agent))))
        || (kind == CauseKind.GONE_ON && young && isRetry(agent.at()));
  }

  /** A lead may start before its workers, and workers may be queued behind each other. */
  private boolean mayStillStart(MissingAgent worker, Absence absence) {
    Facts at = worker.at();
    if (absence.cause().kind() == CauseKind.NEVER_STARTED) {
      return !GatherRules.quietFrom(at).orElseThrow().isBefore(at.now())
          || anyAtWork.computeIfAbsent(
              worker.here().syncId(),
              id -> worker.here().missing().stream().anyMatch(it -> worker.other(it).isAtWork()));
    }
    // The registry still shows how the worker ended in an earlier job.
    return absence.is(Trait.NOT_RUNNING)
        && worker.here().waited().compareTo(MissingAgent.REACTION) < 0
        && absence
            .cause()
            .get(Fact.SINCE)
            .map(Instant::parse)
            .filter(worker.waitBegan()::isAfter)
            .isPresent();
  }

  private boolean areEnoughAtWork(MissingAgent agent) {
    int spare = agent.at().waiting().map(wait -> wait.spare()).orElse(0);
    return spare > 0
        && enoughAtWork.computeIfAbsent(
            agent.here().syncId(),
            id ->
                agent.here().missing().stream().filter(it -> !agent.other(it).isAtWork()).count()
                    <= spare);
  }

  private static boolean leftWithEarlierJob(MissingAgent agent) {
    Facts.Registry registry = agent.at().registry();
    Set<String> arrived = agent.here().arrived();
    Instant left = registry.end(agent.id()).departed().orElseThrow();
    boolean seen = agent.lastSighting().isPresent();
    // The next job may start before the last agent of the previous job has left, and a cleanup may
    // have removed the sync points where that agent was seen.
    return left.isBefore(agent.waitBegan().minus(MissingAgent.SAME_JOB))
        || (seen && arrived.stream().allMatch(it -> agent.other(it).startedAfter(left)))
        || (!arrived.isEmpty()
            && arrived.stream()
                .allMatch(it -> registry.hasRejoinedSinceWorkingWith(it, agent.id())));
  }

  /** Returns whether an agent of the generation before is back, so that the others may follow. */
  private static boolean isRetry(Facts at) {
    return at.past()
        .previous()
        .filter(before -> at.status().arrived().stream().anyMatch(before::hasSeen))
        .isPresent();
  }
}
