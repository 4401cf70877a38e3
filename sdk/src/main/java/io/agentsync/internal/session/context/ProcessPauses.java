package io.agentsync.internal.session.context;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notices when this process has not been running, for example after SIGSTOP or during a long
 * garbage collection. While an agent waits, {@code Notifications} sleeps for at most a second at a
 * time, so a sleep that takes much longer reveals a pause. Times are by the {@link Ticker}.
 */
public final class ProcessPauses {

  /** A busy machine may delay a thread by a second or two, which is not worth reporting. */
  private static final long SHORTEST_NANOS = Duration.ofSeconds(3).toNanos();

  /**
   * Allows for the time between reading the two clocks by which a deadline and a pause are known.
   */
  private static final long TOLERANCE_NANOS = Duration.ofMillis(500).toNanos();

  private record Pause(long from, long until) {}

  private volatile @Nullable Pause last;

  /** Notes a sleep that should have lasted at most a second. */
  public void slept(long from, long until) {
    if (until - from >= SHORTEST_NANOS) {
      last = new Pause(from, until);
    }
  }

  /** Returns the length of the last pause, if it included the given time. */
  public Optional<Duration> at(long time) {
    return Optional.ofNullable(last)
        .filter(pause -> time - pause.from() >= 0 && time - pause.until() <= TOLERANCE_NANOS)
        .map(pause -> Duration.ofNanos(pause.until() - pause.from()));
  }
}
