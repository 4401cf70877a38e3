package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes the absences that are part of healthy quorums, gathers, retries and reruns. For
 * example, an agent that has just left in what looks like a rerun or a retry raises no alarm at
 * first.
 */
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
    Reason reason = absence.reason();
    boolean young =
        agent.at().waiting().isPresent() && agent.here().waited().compareTo(Present.REACTION) < 0;
    return (reason instanceof Unstarted && areEnoughAtWork(agent))
        || (reason instanceof Left
            && (areEnoughAtWork(agent)
                || (young && agent.present().mayHaveRunEarlier(absence.endedAt().orElseThrow()))))
        || (reason.kind() == CauseKind.GONE_ON && young && isRetry(agent.at()));
  }

  /** A lead may start before its workers, and workers may be queued behind each other. */
  private boolean mayStillStart(MissingAgent worker, Absence absence) {
    Facts at = worker.at();
    if (absence.reason() instanceof Unstarted) {
      return !GatherRules.quietFrom(at).orElseThrow().isBefore(at.now())
          || anyAtWork.computeIfAbsent(
              worker.here().syncId(),
              id -> worker.here().missing().stream().anyMatch(it -> worker.other(it).isAtWork()));
    }
    // The registry still shows how the worker ended in an earlier job.
    return worker.here().waited().compareTo(Present.REACTION) < 0
        && absence.endedAt().filter(worker.waitBegan()::isAfter).isPresent();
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

  /** Returns whether an agent of the generation before is back, so that the others may follow. */
  static boolean isRetry(Facts at) {
    return at.past()
        .previous()
        .filter(before -> at.status().arrived().stream().anyMatch(before::hasSeen))
        .isPresent();
  }
}
