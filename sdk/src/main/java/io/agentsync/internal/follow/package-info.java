/**
 * Reads the journals of sync points and agents.
 *
 * <ul>
 *   <li>{@code FoldedJournal} is one open journal, with the state that its records lead to.
 *   <li>{@code JournalFollower} goes on to the next journal when one is closed. Only these two
 *       write; the readers below do not.
 *   <li>{@code JournalReader} reads the current and all archived journals of a name. {@code
 *       SyncPointReader} and {@code AgentReader} do so for sync points and agents.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.follow;

import org.jspecify.annotations.NullMarked;
