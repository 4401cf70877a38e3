package io.agentsync.internal.registry;

import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.ThreadEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What an agent's own process has observed about the agent. A sample describes a state, and stays
 * valid until the next sample, or until the agent reports a new action or status.
 *
 * @param lastProgress when the agent last made progress
 * @param progressing whether the agent keeps making progress. Its process then promises to write
 *     another sample when that stops, so readers take the latest sign of life as progress.
 * @param earlierSteps how many steps the agent has completed
 * @param longestEarlierStep the longest of those steps
 */
public record ActivitySample(
    Instant lastProgress,
    boolean progressing,
    int earlierSteps,
    Duration longestEarlierStep,
    Optional<ThreadEvidence> thread,
    Optional<ProcessEvidence> processes) {}
