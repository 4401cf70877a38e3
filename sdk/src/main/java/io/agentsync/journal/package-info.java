/**
 * The service provider interface for storage engines. You need this package only to keep a store
 * somewhere other than a directory, PostgreSQL or ZooKeeper.
 *
 * <p>An engine stores <em>journals</em>: named, append-only lists of records that every process
 * reads in the same order. It treats records as opaque bytes and knows nothing about sync points or
 * agents. The rest of the library derives those from the records.
 *
 * <p>{@link io.agentsync.journal.Engines} selects a {@link io.agentsync.journal.JournalEngine} by
 * the scheme of the store location, and the engine opens a {@link
 * io.agentsync.journal.JournalStore}. Start with the documentation of {@code JournalStore}, which
 * introduces the concepts. {@code docs/internals/engines.md} explains how to write and test an
 * engine.
 */
@NullMarked
package io.agentsync.journal;

import org.jspecify.annotations.NullMarked;
