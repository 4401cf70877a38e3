package io.agentsync.internal.evidence;

import java.time.Duration;

/**
 * Says when the {@link WaitExplainer} starts a round of answers. In a remote store, a round takes
 * about ten requests however many waits it explains, so waits share rounds. In a local store, all
 * delays are zero.
 */
final class ExplainerPace {

  /** As often as a single wait asks, so that many waits cost no more requests than one. */
  private static final long NEWS_PAUSE_NANOS = Duration.ofMillis(3_500).toNanos();

  /** Caps the rate of reads for a process that is waiting for thousands of queued workers. */
  private static final long PAUSE_PER_AGENT_NANOS = Duration.ofMillis(4).toNanos();

  /** Lets the workers of one tick, or of one deadline, ask before the round starts. */
  private static final Duration GATHERING = Duration.ofMillis(25);

  /** An earlier answer would miss too much of the wait. */
  private static final Duration LONGEST_LEAD = Duration.ofSeconds(1);

  private final boolean remote;
  private volatile long newsFrom = System.nanoTime();
  private volatile long roundNanos = LONGEST_LEAD.toNanos() / 2;

  ExplainerPace(boolean remote) {
    this.remote = remote;
  }

  /** Returns how long a {@link CauseRequest} for news has to wait for its round. */
  Duration untilNews() {
    return remote ? Duration.ofNanos(Math.max(0, newsFrom - System.nanoTime())) : Duration.ZERO;
  }

  Duration gathering() {
    return remote ? GATHERING : Duration.ZERO;
  }

  /** Returns how much earlier than in a local store to ask about the end of a wait. */
  Duration lead() {
    return remote ? Duration.ofNanos(Math.min(roundNanos, LONGEST_LEAD.toNanos())) : Duration.ZERO;
  }

  /**
   * Notes that a round has ended.
   *
   * @param start when it began, by {@link System#nanoTime}
   * @param pause whether the next round of news has to wait
   * @param agents how many agents its waits were missing
   */
  void roundEnded(long start, boolean pause, long agents) {
    roundNanos = System.nanoTime() - start;
    if (pause) {
      newsFrom = start + Math.max(NEWS_PAUSE_NANOS, agents * PAUSE_PER_AGENT_NANOS);
    }
  }
}
