package io.agentsync.internal.codec;

import java.io.OutputStream;
import tools.jackson.core.util.ByteArrayBuilder;

/** Collects JSON up to a limit, so that a value that is far too large cannot fill the heap. */
final class LimitedBytes extends OutputStream {

  /** Ends the writing of a value at the limit. */
  static final class Full extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private static final int TYPICAL = 384;

  private final ByteArrayBuilder bytes = new ByteArrayBuilder(TYPICAL);
  private long room;

  LimitedBytes(long limit) {
    this.room = limit;
  }

  /** Returns how many more bytes fit. */
  long room() {
    return room;
  }

  /** Throws {@link Full} if any write has gone beyond the limit. */
  void requireWithinLimit() {
    if (room < 0) {
      throw new Full();
    }
  }

  @Override
  public void write(int next) {
    room--;
    requireWithinLimit();
    bytes.write(next);
  }

  @Override
  public void write(byte[] next, int offset, int length) {
    room -= length;
    requireWithinLimit();
    bytes.write(next, offset, length);
  }

  byte[] toByteArray() {
    return bytes.toByteArray();
  }
}
