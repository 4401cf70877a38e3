package io.agentsync.internal.inspect.health;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Start;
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
  static List<Start> of(Biography agent, Instant now) {
    List<Start> crashes = new ArrayList<>();
    for (Start start : agent.starts().reversed()) {
      Ending ending = start.ending();
      if (ending instanceof Ending.Finished || ending instanceof Ending.Removed) {
        break;
      }
      if (ending.isCrash() && !start.endedBy().plus(RECENT).isBefore(now)) {
        crashes.add(start);
      }
    }
    return crashes.size() < FEWEST_ENDINGS ? List.of() : crashes;
  }

  /** Returns the words that say for how long the agent of a loop has been running, if it is. */
  static String runningAgain(Biography agent, Instant now) {
    return agent.ending() instanceof Ending.Running
        ? ", and has been running again for " + Phrases.since(agent.latest().from(), now)
        : "";
  }
}
