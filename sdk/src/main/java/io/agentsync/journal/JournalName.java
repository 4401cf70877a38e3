package io.agentsync.journal;

/**
 * Identifies a journal within a store. Names are ordered by space and then by ID.
 *
 * @param space the space that contains the journal
 * @param id the ID of the sync point or agent, which is unique within the space and follows the
 *     rules of {@link io.agentsync.model.Names}
 */
public record JournalName(Space space, String id) implements Comparable<JournalName> {

  // Written by hand, because the JVM takes milliseconds to link a record's generated equals on
  // first use.
  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof JournalName name && id.equals(name.id) && space.equals(name.space));
  }

  @Override
  public int hashCode() {
    return 31 * space.hashCode() + id.hashCode();
  }

  @Override
  public int compareTo(JournalName other) {
    return space.equals(other.space) ? id.compareTo(other.id) : space.compareTo(other.space);
  }

  @Override
  public String toString() {
    return space + "/" + id;
  }
}
