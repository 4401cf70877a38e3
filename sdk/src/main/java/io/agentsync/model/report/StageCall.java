package io.agentsync.model.report;

import java.time.Instant;

/**
 * How a run of {@code resume} has called a stage (JOB-16).
 *
 * @param run when that run began, in milliseconds since 1970
 * @param environment digests of the directory and the environment variables, from which no value
 *     can be recovered
 */
public record StageCall(long run, String environment) {

  /** A call that has been recorded. */
  public record At(StageCall call, Instant time) {}
}
