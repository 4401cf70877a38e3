package io.agentsync.model;

/**
 * Thrown when a journal no longer contains records that this process has already read from it,
 * which means that something else has modified the store. The process cannot determine the outcome
 * of the generation that was open.
 */
public final class JournalAlteredException extends StoreException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for one journal.
   *
   * @param place the location of the journal
   */
  public JournalAlteredException(String place) {
    super(
        place,
        "was emptied, truncated or overwritten while it was in use. Find out what else is"
            + " writing to it, then retry",
        null);
  }
}
