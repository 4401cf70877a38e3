package io.agentsync.journal;

/** One record read from a {@link Journal}, together with its position. */
public final class Entry {
  private final byte[] bytes;
  private final long position;

  /**
   * Creates an entry. The array is not copied, so it must not be modified afterward.
   *
   * @param bytes the content of the record
   * @param position a byte offset or a record number, which is used only in messages
   */
  public Entry(byte[] bytes, long position) {
    this.bytes = bytes;
    this.position = position;
  }

  /** Returns the content of the record. Callers must not modify the array. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the record's position in the journal, which is used only in messages. */
  public long position() {
    return position;
  }
}
