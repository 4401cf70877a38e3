package io.agentsync.model.report;

import java.time.Instant;
import java.util.Optional;

/**
 * An agent that should be running, and is not known to be.
 *
 * @param stoppedAt when it stopped, if it has stopped cleanly
 * @param crashed whether it has died or failed
 * @param message the words that follow its name
 */
public record MissingService(
    ScopedName name, Optional<Instant> stoppedAt, boolean crashed, String message) {}
