package io.agentsync.journal;

/**
 * Says what a store holds under one name, without the contents. See {@link JournalStore#listAll}.
 *
 * @param name the name
 * @param hasJournal whether the name has a current journal
 * @param hasTombstone whether the name has a tombstone
 * @param hasHistory whether the name has archived journals
 * @param version the number that {@link JournalStore#versionsOf} returns for the name
 */
public record Listing(
    JournalName name, boolean hasJournal, boolean hasTombstone, boolean hasHistory, long version) {}
