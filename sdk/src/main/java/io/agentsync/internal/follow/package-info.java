/**
 * Connects the pure protocol packages to a storage engine by reading and appending to the journals
 * of sync points and agents. Both participants ({@code session}) and observers ({@code inspect})
 * build on it.
 *
 * <ul>
 *   <li>{@code FoldedJournal} is one open journal, together with the state that results from its
 *       records. {@code JournalFollower} continues with the next journal when one is closed. Only
 *       these two classes write to journals.
 *   <li>{@code JournalReader} reads the current and archived journals of a name. {@code
 *       SyncPointReader} and {@code AgentReader} specialize it for sync points and agents.
 *   <li>Readers see the store through a {@code StoreView}, which batches their requests to a
 *       server.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.follow;

import org.jspecify.annotations.NullMarked;
