package io.agentsync.model;

import java.time.Duration;

/**
 * A generation that has failed, and why.
 *
 * @param number the number of the generation
 * @param cause its cause, which also names its sync point, its run and the time of its end
 * @param cost the sum of the times that its agents have waited, up to the deadline at most
 */
public record FailedGeneration(long number, Cause cause, Duration cost) {}
