package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.registry.Stint;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes an agent that its supervisor restarts so quickly that a check rarely finds it down.
 */
final class CrashLoops {
  /** Neither bad luck nor a deployment explains so many endings within {@link #RECENT}. */
  static final int FEWEST_ENDINGS = 5;

  static final Duration RECENT = Duration.ofMinutes(10);

  private CrashLoops() {}

  /** Returns the recent crashes, the latest first, or none if they are too few to be a loop. */
  static List<Stint> of(JobAgent agent, Instant now) {
    List<Stint> stints = agent.stints();
    List<Stint> crashes = new ArrayList<>();
    for (int i = stints.size() - 1; i >= 0; i--) {
      Stint stint = stints.get(i);
      Ending ending = stint.ending(agent.info());
      if (ending instanceof Ending.Running || isNeutral(stint)) {
        continue;
      }
      // A death has no time of its own, and the last record may be hours older.
      boolean restarted = ending instanceof Ending.Died && i + 1 < stints.size();
      Instant at = restarted ? stints.get(i + 1).from() : stint.lastSign(agent.info());
      if (ending instanceof Ending.Finished || at.plus(RECENT).isBefore(now)) {
        break;
      }
      if (isCrash(stint, ending, agent.scope())) {
        crashes.add(stint);
      }
    }
    return crashes.size() < FEWEST_ENDINGS ? List.of() : crashes;
  }

  /** Neither a stop nor a handover shows that the agent works again. */
  private static boolean isNeutral(Stint stint) {
    return stint.stop().isPresent()
        || stint.last().stopped()
        || (stint.hasFinished() && !stint.hasLeft());
  }

  private static boolean isCrash(Stint stint, Ending ending, Scope scope) {
    if (ending instanceof Ending.Failed failed) {
      if (failed
              .action()
              .flatMap(StoredReasons::exitCode)
              .filter(ExitCodes::isRequestToStop)
              .isPresent()
          && scope.run().isPresent()) {
        // In a job or run, exec records a stop like a failure.
        return false;
      }
      // This is how an execution outside a job records that it has passed on a failed wait.
      return !failed
          .detail()
          .rootException()
          .equals(Optional.of(SyncFailedException.class.getName()));
    }
    return ending instanceof Ending.Died && stint.last().status() != AgentStatus.INACTIVE;
  }
}
