package io.agentsync.model;

import java.time.Duration;

/**
 * A generation that failed, and why.
 *
 * @param number the generation number
 * @param cause the cause of the failure, which also identifies the sync point, the run and the end
 *     time
 * @param cost the total time that its agents spent waiting, counted no further than the deadline
 */
public record FailedGeneration(long number, Cause cause, Duration cost) {}
