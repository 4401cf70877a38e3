package io.agentsync.internal.directory;

import io.agentsync.internal.machine.FileSemantics;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.Optional;

/**
 * Records in an extended attribute how much of a journal has been flushed. A power cut can leave an
 * empty file or zero bytes only in place of unflushed records, so the mark tells such remains from
 * the loss of acknowledged data (W-2). The mark may be too low or missing, which hides that loss.
 */
final class FlushMark {
  private static final String NAME = "agent-sync.flushed";

  private FlushMark() {}

  /** Call this only after the flush, or the mark could reach the disk before the records. */
  static void set(Path journal, long bytes) {
    Optional<UserDefinedFileAttributeView> view = view(journal);
    try {
      if (view.isPresent()) {
        view.get().write(NAME, ByteBuffer.allocate(Long.BYTES).putLong(0, bytes));
      }
    } catch (IOException e) {
      // The file system has no such attributes, or no room. The records are durable all the same.
    }
  }

  /** Returns how many bytes are known to have been flushed. */
  static long of(Path journal) {
    Optional<UserDefinedFileAttributeView> view = view(journal);
    ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES);
    try {
      return view.isPresent() && view.get().read(NAME, bytes) == Long.BYTES ? bytes.getLong(0) : 0;
    } catch (IOException e) {
      return 0;
    }
  }

  private static Optional<UserDefinedFileAttributeView> view(Path journal) {
    // On Windows, an attribute is a stream of its own, which would keep the file busy.
    return FileSemantics.ofPlatform().openFilesAreBusy()
        ? Optional.empty()
        : Optional.ofNullable(
            Files.getFileAttributeView(
                journal, UserDefinedFileAttributeView.class, LinkOption.NOFOLLOW_LINKS));
  }
}
