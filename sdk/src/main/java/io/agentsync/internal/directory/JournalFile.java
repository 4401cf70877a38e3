package io.agentsync.internal.directory;

import io.agentsync.internal.machine.FileSemantics;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** Makes the system calls for a {@link DirectoryJournal}. An interrupt never closes the file. */
interface JournalFile extends Closeable {

  /** Opens a file in the way that suits the platform; see {@link DirectoryJournal.FileOpener}. */
  static JournalFile open(Path path, Object key) throws IOException {
    return FileSemantics.ofPlatform().atomicAppends()
        ? new StreamJournalFile(path, key)
        : new LockingJournalFile(path);
  }

  /**
   * Reads from the given position; returns the number of bytes, 0 or less at the end of the file.
   */
  int read(long from, byte[] buffer) throws IOException;

  /**
   * Appends in one write.
   *
   * @return false, without writing, if the path names another file or none at the first append
   */
  boolean append(byte[] bytes) throws IOException;

  /** Returns whether the path still names this file. */
  boolean isCurrent();

  /**
   * Makes the content durable.
   *
   * @throws IOException once, if the disk has refused some of it since the file was opened
   */
  void sync() throws IOException;

  /** Makes the entry of the file in its directory durable. */
  void syncEntry();

  /**
   * Writes the file's content again, durably, after the disk has refused some of it. The path may
   * name another file afterward.
   */
  void rewrite(byte[] content);
}
