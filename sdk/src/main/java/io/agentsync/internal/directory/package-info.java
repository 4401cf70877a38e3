/**
 * The embedded engine: a store is a shared directory, without a server. {@code
 * docs/internals/engines.md} lists what it relies on. Only this package writes files.
 *
 * <ul>
 *   <li><b>How a record gets to the disk:</b> {@link
 *       io.agentsync.internal.directory.DirectoryJournal} appends it to the journal's file in one
 *       write, by {@link io.agentsync.internal.directory.JournalFile}. {@code sync} makes it
 *       outlive a power cut.
 *   <li><b>How a waiting process is notified:</b> {@link
 *       io.agentsync.internal.directory.SocketNotifier} sends the name of the journal to the socket
 *       of the other session. Its process then reads the journal.
 *   <li><b>What proves a death:</b> the kernel frees the {@code LivenessLock} of the process.
 *   <li><b>Where heartbeats are written:</b> to the {@code HeartbeatFile} of the session.
 *   <li><b>What archives a journal:</b> {@code JournalArchive}.
 *   <li><b>What happens if the disk is full:</b> the append fails with a {@link
 *       io.agentsync.model.StoreException}. Part of the record may be in the file; the next append
 *       begins with a line feed, so that readers skip it. A journal that the disk refuses to sync
 *       is replaced by a copy ({@link
 *       io.agentsync.internal.directory.DirectoryJournal#replacedByCopy}).
 * </ul>
 */
@NullMarked
package io.agentsync.internal.directory;

import org.jspecify.annotations.NullMarked;
