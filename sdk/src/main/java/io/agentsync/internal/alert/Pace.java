package io.agentsync.internal.alert;

import io.agentsync.internal.alert.KeyState.Delays;
import io.agentsync.model.report.Explanation;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * All that differs between cron and the monitor.
 *
 * @param repeatInterval the time between two reports of one reason
 * @param overlap how far each check looks back beyond the previous one, because clocks differ
 * @param catchesUp whether a check looks for failures in periods that no check could read
 */
public record Pace(Delays delays, Duration repeatInterval, Duration overlap, boolean catchesUp) {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  /**
   * A flapping problem is reported twice, and then only if it lasts, or has been gone for an hour.
   */
  public static final Pace CRON =
      new Pace(
          new Delays(Duration.ZERO, Duration.ofHours(1), Explanation.TIME_TO_RESTART),
          Duration.ofHours(12),
          Duration.ofMinutes(5),
          true);

  /**
   * A problem that comes back within a minute is not reported again, unless it then lasts as long.
   */
  public static final Pace MONITOR =
      new Pace(new Delays(MINUTE, MINUTE, MINUTE), Duration.ZERO, Duration.ofSeconds(10), false);

  /**
   * A reason that comes back after its all-clear is reported once more. From then on, the limiter
   * alone reports it, until it has stayed away for a whole repeat interval.
   */
  Delays delaysOf(ProblemKey key) {
    return key.kind() == ProblemKey.Kind.REASON
        ? new Delays(delays.pause(), repeatInterval, ChronoUnit.FOREVER.getDuration())
        : delays;
  }
}
