package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.registry.RegistrationPeriod;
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
  static List<RegistrationPeriod> of(JobAgent agent, Instant now) {
    List<RegistrationPeriod> periods = agent.periods();
    List<RegistrationPeriod> crashes = new ArrayList<>();
    for (int i = periods.size() - 1; i >= 0; i--) {
      RegistrationPeriod period = periods.get(i);
      Ending ending = period.ending(agent.info());
      if (ending instanceof Ending.Running || isNeutral(period)) {
        continue;
      }
      // A death has no time of its own, and the last record may be hours older.
      boolean restarted = ending instanceof Ending.Died && i + 1 < periods.size();
      Instant at = restarted ? periods.get(i + 1).from() : period.lastSign(agent.info());
      if (ending instanceof Ending.Finished || at.plus(RECENT).isBefore(now)) {
        break;
      }
      if (isCrash(period, ending, agent.scope())) {
        crashes.add(period);
      }
    }
    return crashes.size() < FEWEST_ENDINGS ? List.of() : crashes;
  }

  /** Neither a stop nor a handover shows that the agent works again. */
  private static boolean isNeutral(RegistrationPeriod period) {
    return period.stop().isPresent()
        || period.last().stopped()
        || (period.hasFinished() && !period.hasLeft());
  }

  private static boolean isCrash(RegistrationPeriod period, Ending ending, Scope scope) {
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
    return ending instanceof Ending.Died && period.last().status() != AgentStatus.INACTIVE;
  }
}
