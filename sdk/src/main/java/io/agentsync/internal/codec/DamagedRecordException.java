package io.agentsync.internal.codec;

/** Indicates that a record does not conform to the format. All processes ignore such a record. */
public final class DamagedRecordException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String reason;

  DamagedRecordException(String reason) {
    super(reason, null, false, false);
    this.reason = reason;
  }

  /** Returns what is wrong, as the end of a sentence that begins with the record. */
  public String reason() {
    return reason;
  }
}
