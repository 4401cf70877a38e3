package io.agentsync.model.report;

import java.time.Instant;

/**
 * How often an agent has died or failed, as far back as its history goes.
 *
 * @param latest when it last did so. A killed process records nothing, so for one that has been
 *     restarted, this is the time of the restart.
 */
public record Crashes(ScopedName agent, long count, Instant latest) {}
