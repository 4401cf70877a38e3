package io.agentsync.model.report;

import java.time.Instant;
import java.util.Optional;

/** Who canceled a job, why and when (JOB-5). */
public record Cancellation(String job, String actor, Optional<String> reason, Instant at) {}
