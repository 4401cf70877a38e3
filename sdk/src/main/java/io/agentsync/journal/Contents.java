package io.agentsync.journal;

import java.util.List;
import java.util.Optional;

/**
 * What a store holds under one name. See {@link JournalStore#readAll}.
 *
 * <p>The journals are for reading only, and are positioned at their first record. An engine may
 * have fetched their records in advance, so they may lack records that were appended after {@code
 * readAll} was called.
 *
 * @param name the name
 * @param journal the current journal, if there is one
 * @param tombstone the tombstone, if there is one. It is at least as recent as the journal.
 * @param history the archived journals, oldest first, or empty if the engine has not fetched them.
 *     The caller then uses {@link JournalStore#history}.
 */
public record Contents(
    JournalName name,
    Optional<Journal> journal,
    Optional<byte[]> tombstone,
    Optional<List<Journal>> history) {}
