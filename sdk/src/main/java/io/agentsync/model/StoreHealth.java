package io.agentsync.model;

/**
 * The size and condition of a store.
 *
 * @param durability the kind of failure that outcomes survive
 * @param journals the number of sync points that have a journal
 * @param removedJournals the number of archived journals
 * @param historyBytes the total size of the archived records, in bytes
 * @param tombstones the number of tombstones, which preserve the generation numbers of removed sync
 *     points
 * @param deadSessions the number of dead processes whose files the next cleanup will delete
 */
public record StoreHealth(
    Durability durability,
    long journals,
    long removedJournals,
    long historyBytes,
    long tombstones,
    long deadSessions) {}
