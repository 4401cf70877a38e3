package io.agentsync.postgresql;

import io.agentsync.journal.Entry;
import io.agentsync.journal.JournalName;
import io.agentsync.model.JournalAlteredException;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The read position in a journal. It checks that {@linkplain Piece pieces} fit, and joins them. */
final class Cursor {

  final long journal;
  final JournalName name;
  private final String location;
  private ByteArrayOutputStream unfinished = new ByteArrayOutputStream();
  private List<Entry> unread = new ArrayList<>();
  private Piece.@Nullable Part own;
  private long lastStart = -1;
  private long lastToken;
  private long position;
  private long count;

  Cursor(long journal, JournalName name, String location) {
    this.journal = journal;
    this.name = name;
    this.location = location;
  }

  String place() {
    return name + " in " + location;
  }

  long position() {
    return position;
  }

  Piece.Range next(long length) {
    return new Piece.Range(journal, lastStart, position, length);
  }

  /** Prepares an append, and keeps its bytes, so that they need not be fetched. */
  Append append(List<byte[]> records) {
    Append append = new Append(journal, lastStart, lastToken, records);
    own = new Piece.Part(-1, append.token, append.lines);
    return append;
  }

  /**
   * Moves past a piece of an existing journal, which was fetched from the current position.
   *
   * @throws JournalAlteredException if rows are missing or have been replaced
   */
  void accept(Piece piece) {
    List<Piece.Part> parts = piece.parts();
    if (lastStart >= 0 && (parts.isEmpty() || parts.get(0).token() != lastToken)) {
      throw new JournalAlteredException(place());
    }
    long before = position;
    for (Piece.Part part : parts) {
      byte[] bytes = part.bytes();
      if (part.start() != lastStart) {
        if (part.start() != position) {
          throw new JournalAlteredException(place());
        }
        if (own != null && own.token() == part.token()) {
          bytes = own.bytes();
          own = null;
        }
      }
      split(bytes);
      lastStart = part.start();
      lastToken = part.token();
      position += bytes.length;
    }
    if (position == before && position != piece.length()) {
      throw new JournalAlteredException(place());
    }
  }

  private void split(byte[] lines) {
    int from = 0;
    for (int i = 0; i < lines.length; i++) {
      if (lines[i] == '\n') {
        unread.add(new Entry(finish(lines, from, i), count++));
        from = i + 1;
      }
    }
    unfinished.write(lines, from, lines.length - from);
  }

  private byte[] finish(byte[] lines, int from, int to) {
    if (unfinished.size() == 0) {
      return Arrays.copyOfRange(lines, from, to);
    }
    unfinished.write(lines, from, to - from);
    byte[] record = unfinished.toByteArray();
    unfinished = new ByteArrayOutputStream();
    return record;
  }

  boolean hasRecords() {
    return !unread.isEmpty();
  }

  /** Returns the complete records that have not been taken yet. */
  List<Entry> take() {
    List<Entry> taken = unread;
    unread = new ArrayList<>();
    return taken;
  }
}
