package io.agentsync.model.report;

import java.time.Instant;
import java.util.Optional;

/**
 * An agent that {@code stats --require-alive} names, and that is not known to be running.
 *
 * @param stoppedAt when it stopped, if it has stopped cleanly
 * @param crashed whether it has died or failed
 * @param message the words that follow its name
 */
public record MissingRequiredAgent(
    ScopedName name, Optional<Instant> stoppedAt, boolean crashed, String message) {}
