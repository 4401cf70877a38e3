package io.agentsync.internal.directory;

import io.agentsync.journal.JournalStore.Session;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The file that holds a session's notes, which are the heartbeats of its agents. Only the session's
 * own process writes to it.
 *
 * <p>Each note is a fixed-length line that is overwritten in place, so heartbeats never make the
 * file grow. Adjacent notes are written with one system call.
 */
final class HeartbeatFile implements AutoCloseable {

  static final int CELL = Session.MAX_NOTE_BYTES + 1;
  private static final int MAX_BYTES = Session.MAX_NOTES * CELL;

  private final Path file;
  private @Nullable RandomAccessFile open;

  HeartbeatFile(Path file) {
    this.file = file;
  }

  void write(SortedMap<Integer, byte[]> notes) {
    ByteArrayOutputStream cells = new ByteArrayOutputStream(notes.size() * CELL);
    int first = 0;
    int next = 0;
    for (Map.Entry<Integer, byte[]> note : notes.entrySet()) {
      if (note.getKey() != next) {
        write(first, cells.toByteArray());
        cells.reset();
        first = note.getKey();
      }
      cells.writeBytes(cell(note.getValue()));
      next = note.getKey() + 1;
    }
    write(first, cells.toByteArray());
  }

  static List<byte[]> read(Path file) {
    Optional<byte[]> cells = StateFiles.read(file, MAX_BYTES);
    List<byte[]> notes = new ArrayList<>();
    for (int at = 0; at < cells.map(bytes -> bytes.length).orElse(0); at += CELL) {
      notes.add(note(cells.get(), at));
    }
    return notes;
  }

  /** Reads some slots, and leaves the others empty. */
  static List<byte[]> read(Path file, Set<Integer> slots) {
    return StateFiles.read(file, in -> read(new BufferedInputStream(in), new TreeSet<>(slots)))
        .orElse(List.of());
  }

  private static List<byte[]> read(InputStream in, SortedSet<Integer> slots) throws IOException {
    List<byte[]> notes = new ArrayList<>();
    for (int slot : slots.subSet(0, Session.MAX_NOTES)) {
      int skipped = slot - notes.size();
      try {
        in.skipNBytes((long) skipped * CELL);
      } catch (EOFException end) {
        break;
      }
      byte[] cell = in.readNBytes(CELL);
      if (cell.length == 0) {
        break;
      }
      notes.addAll(Collections.nCopies(skipped, new byte[0]));
      notes.add(note(cell, 0));
    }
    return notes;
  }

  /** Restores the file from the open descriptor if it was deleted; returns whether it was. */
  boolean restoreDeleted() {
    RandomAccessFile deleted = open;
    if (deleted == null || StateFiles.isThere(file)) {
      return false;
    }
    try (deleted) {
      byte[] cells = new byte[Math.toIntExact(deleted.length())];
      deleted.seek(0);
      deleted.readFully(cells);
      open = null;
      write(0, cells);
      return true;
    } catch (IOException e) {
      throw FileErrors.of(file, "cannot be restored", e);
    }
  }

  @Override
  public void close() {
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      throw FileErrors.of(file, "cannot be closed", e);
    }
  }

  private void write(int first, byte[] cells) {
    if (cells.length == 0) {
      return;
    }
    try {
      // Not a channel: an interrupt of the writing thread would close it.
      RandomAccessFile target = open;
      if (target == null) {
        StateFiles.createFile(file);
        target = new RandomAccessFile(file.toFile(), "rw");
        open = target;
      }
      target.seek((long) first * CELL);
      target.write(cells);
    } catch (IOException e) {
      throw FileErrors.of(file, "cannot be written", e);
    }
  }

  private static byte[] cell(byte[] note) {
    byte[] cell = Arrays.copyOf(note, CELL);
    Arrays.fill(cell, note.length, CELL - 1, (byte) ' ');
    cell[CELL - 1] = '\n';
    return cell;
  }

  private static byte[] note(byte[] cells, int at) {
    int end = Math.min(at + CELL - 1, cells.length);
    while (end > at && (cells[end - 1] == ' ' || cells[end - 1] == 0)) {
      end--;
    }
    return Arrays.copyOfRange(cells, at, end);
  }
}
