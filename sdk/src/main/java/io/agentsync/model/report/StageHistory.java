package io.agentsync.model.report;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the commands of one stage have done in all runs of its job (JOB-16).
 *
 * @param works in the order in which the commands have ended
 * @param reached when the present run of {@code resume} has first got there
 * @param lastFailure when one of them last failed or timed out. A stop is no such failure.
 */
public record StageHistory(
    String id,
    Instant firstCall,
    List<CommandWork.By> works,
    Optional<Instant> reached,
    Optional<Instant> lastFailure) {}
