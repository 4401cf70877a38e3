package io.agentsync.internal.directory;

import io.agentsync.internal.machine.FileSemantics;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Retries calls that Windows refuses for a moment while a reader or a virus scanner has the file
 * open. Such a refusal cannot be told from a missing permission, which is therefore reported late.
 */
final class BusyFiles {

  /** With the pause, about two seconds: as long as SQLite waits for a virus scanner. */
  private static final int ATTEMPTS = 200;

  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** A call to the file system. */
  interface Call<T> {
    T call() throws IOException;
  }

  private BusyFiles() {}

  /** Makes a call, and retries it if open files can be the reason for a refusal. */
  static <T> T retry(Call<T> call) throws IOException {
    return retry(FileSemantics.ofPlatform().openFilesAreBusy() ? ATTEMPTS : 1, call);
  }

  static <T> T retry(int attempts, Call<T> call) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return call.call();
      } catch (NoSuchFileException
          | FileAlreadyExistsException
          | DirectoryNotEmptyException
          | NotDirectoryException e) {
        throw e;
      } catch (FileSystemException e) {
        if (attempt == attempts) {
          throw e;
        }
        pause(PAUSE_NANOS);
      }
    }
  }

  /** Pauses even if the thread is interrupted, and keeps the interrupt. */
  static void pause(long nanos) {
    try (InterruptGuard guard = new InterruptGuard()) {
      LockSupport.parkNanos(nanos);
    }
  }
}
