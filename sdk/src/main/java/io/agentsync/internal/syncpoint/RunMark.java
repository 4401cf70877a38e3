package io.agentsync.internal.syncpoint;

import java.time.Instant;

/**
 * Says which run of a job's program, or of a batch, a lead belongs to (JOB-15).
 *
 * @param within a moment between the beginning and the end of that run
 * @param first whether the lead knows that its run has not replayed the gather without a record
 */
public record RunMark(Instant within, boolean first) {}
