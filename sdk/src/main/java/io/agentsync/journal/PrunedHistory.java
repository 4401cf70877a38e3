package io.agentsync.journal;

import java.util.List;

/**
 * The result of {@link JournalStore#prune}.
 *
 * @param deleted a description of each deleted journal, for use in messages
 * @param warnings problems with the store or its clock, each written as full sentences
 */
public record PrunedHistory(List<String> deleted, List<String> warnings) {

  /** Creates a result with unmodifiable copies of the lists. */
  public PrunedHistory {
    deleted = List.copyOf(deleted);
    warnings = List.copyOf(warnings);
  }
}
