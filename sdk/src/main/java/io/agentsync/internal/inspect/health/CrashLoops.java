package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.EndingKind;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.JobAgent;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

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
      EndingKind kind = EndingKind.of(period, agent.info());
      if (kind == EndingKind.SUCCESS) {
        break;
      }
      if (kind != EndingKind.CRASH && kind != EndingKind.EXIT) {
        continue;
      }
      // A death has no time of its own, and the last record may be hours older.
      boolean restarted =
          period.ending(agent.info()) instanceof Ending.Died && i + 1 < periods.size();
      Instant at = restarted ? periods.get(i + 1).from() : period.lastSign(agent.info());
      if (at.plus(RECENT).isBefore(now)) {
        break;
      }
      crashes.add(period);
    }
    return crashes.size() < FEWEST_ENDINGS ? List.of() : crashes;
  }

  /** Returns the words that say for how long the agent of a loop has been running, if it is. */
  static String runningAgain(JobAgent agent, Instant now) {
    return agent.ending() instanceof Ending.Running
        ? ", and has been running again for " + Phrases.since(agent.latest().from(), now)
        : "";
  }
}
