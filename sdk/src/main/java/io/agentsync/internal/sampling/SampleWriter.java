package io.agentsync.internal.sampling;

import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.journal.JournalName;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Passes the samples of one session's agents to its store, and backs off when that fails. All
 * stores share the sampler's thread, so a failing store may cost only one attempt in each round.
 * Skipped samples are not lost, because every round offers them again.
 */
final class SampleWriter {

  /** Gives the other agents their turn if only one agent's journal cannot be written. */
  private static final long AGENT_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

  private final TimeSource time;
  private final BiPredicate<JournalName, ActivitySample> log;
  private long resumeAt;

  SampleWriter(TimeSource time, BiPredicate<JournalName, ActivitySample> log) {
    this.time = time;
    this.log = log;
    this.resumeAt = time.now().nanos();
  }

  /** Returns the writer for one agent, which only the sampler's thread may call. */
  Consumer<ActivitySample> of(JournalName agent) {
    return new Consumer<>() {
      private long retryAt = time.now().nanos();

      @Override
      public void accept(ActivitySample sample) {
        long now = time.now().nanos();
        if (now - resumeAt >= 0 && now - retryAt >= 0 && !log.test(agent, sample)) {
          long failedAt = time.now().nanos();
          resumeAt = failedAt + ThreadSampler.ROUND_NANOS;
          retryAt = failedAt + AGENT_PAUSE_NANOS;
        }
      }
    };
  }
}
