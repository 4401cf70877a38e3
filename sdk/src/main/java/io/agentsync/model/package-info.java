/**
 * The options, results, diagnoses and exceptions of the API.
 *
 * <p>Most programs need only {@link io.agentsync.model.SyncOptions}, {@link
 * io.agentsync.model.SyncResult} and the subclasses of {@link
 * io.agentsync.model.AgentSyncException}. Monitoring code starts from {@link
 * io.agentsync.model.SyncStatus} and {@link io.agentsync.model.Cause}. The package {@link
 * io.agentsync} explains the concepts.
 *
 * <p>Nothing in this package uses the system clock, threads, files or randomness, so every other
 * package can depend on it.
 */
@NullMarked
package io.agentsync.model;

import org.jspecify.annotations.NullMarked;
