/**
 * Implements what operators do with a store, behind {@code StoreAdmin} and {@code sync-diag}.
 * Nothing here participates in a sync point.
 *
 * <ul>
 *   <li>{@code StoreInspector}, {@code JournalHistory} and {@code StatisticsCollector} read the
 *       status, diagnosis, history and statistics. {@code StoreCheck} runs the checks for {@code
 *       sync-diag doctor}.
 *   <li>{@code OperatorRepairs} repairs generations, and {@code StoreCleanup} removes old data.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.inspect;

import org.jspecify.annotations.NullMarked;
