/**
 * Removes what is no longer needed. It decides from its own fresh reads, never from a report.
 *
 * <ul>
 *   <li>{@code StoreCleanup} runs the whole cleanup, and its parts write to one {@code CleanupLog}.
 *   <li>{@code JobCleanup} describes how a job leaves the store, and which class takes each step.
 *   <li>{@code AgentCleanup}, {@code ActivityCleanup} and {@code TombstoneCleanup} remove what
 *       their names say.
 *   <li>{@code JobTrimming} bounds a job that is run again and again (JOB-15): {@code
 *       OutdatedAttempts} decides what can go, {@code TrimmedGather} writes the remaining records,
 *       and {@code ReplaceableJournal} has the engine exchange the journal atomically (J-9).
 *   <li>Before a tombstone is deleted, {@code TombstoneNeeds} asks the running sessions which names
 *       they hold, and their {@code CleanupAnswers} replies (J-7).
 * </ul>
 */
@NullMarked
package io.agentsync.internal.inspect.cleanup;

import org.jspecify.annotations.NullMarked;
