/**
 * Removes what is no longer needed. It decides from its own fresh reads, never from a report.
 *
 * <ul>
 *   <li>{@code StoreCleanup} runs the whole cleanup, and its parts write to one {@code CleanupLog}.
 *   <li>{@code JobCleanup} describes how a job leaves the store, and which class takes each step.
 *   <li>{@code AgentCleanup}, {@code ActivityCleanup} and {@code TombstoneCleanup} remove what
 *       their names say.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.inspect.cleanup;

import org.jspecify.annotations.NullMarked;
