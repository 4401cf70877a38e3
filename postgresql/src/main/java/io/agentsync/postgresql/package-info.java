/**
 * Keeps a store in a schema of a PostgreSQL database; {@code schema.sql} has its tables.
 *
 * <p>A process has two connections. {@code Database} runs all statements on one of them. {@code
 * ReconnectingLivenessConnection} holds the other, which proves that the process lives, and
 * receives notifications.
 */
@NullMarked
package io.agentsync.postgresql;

import org.jspecify.annotations.NullMarked;
