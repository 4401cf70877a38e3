package io.agentsync.internal.syncpoint;

import java.time.Duration;
import java.util.Optional;

/**
 * The options by which a gather in a job ends sooner or later than with its last worker.
 *
 * @param quorum whether it succeeds as soon as it has the minimum number of results (JOB-3)
 * @param failFast whether it fails as soon as it cannot succeed (JOB-3)
 * @param retryGrace how long a failed worker has to start again (JOB-2)
 * @param eachWithin the timeout of each worker, if the lead renews the gather's deadline (G-16)
 */
public record EndRules(
    boolean quorum,
    boolean failFast,
    Optional<Duration> retryGrace,
    Optional<Duration> eachWithin) {
  /** The gather ends when every worker is accounted for. */
  public static final EndRules USUAL = new EndRules(false, false, Optional.empty());

  /** Creates the rules of a gather with a fixed deadline. */
  public EndRules(boolean quorum, boolean failFast, Optional<Duration> retryGrace) {
    this(quorum, failFast, retryGrace, Optional.empty());
  }
}
