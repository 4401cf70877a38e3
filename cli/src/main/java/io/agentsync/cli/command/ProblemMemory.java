package io.agentsync.cli.command;

import io.agentsync.admin.KnownProblems.Known;
import io.agentsync.cli.render.JsonText;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

/**
 * The file that holds what {@code stats --changes} has told. Only one process uses it at a time.
 */
final class ProblemMemory implements AutoCloseable {

  /** Changes with each change of {@link Known}. A file of another version is not read. */
  private static final int VERSION = 1;

  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);

  /** The content of the file. */
  record Saved(int version, Map<String, Known> problems) {}

  private final Path file;
  private final FileChannel lock;

  private ProblemMemory(Path file, FileChannel lock) {
    this.file = file;
    this.lock = lock;
  }

  /**
   * Opens the file of the user for a key, and waits until no other process uses it.
   *
   * @throws CommandException if that takes a minute, or the file could not be written
   */
  static ProblemMemory open(Invocation call, Object key) {
    try {
      UUID name = UUID.nameUUIDFromBytes(key.toString().getBytes(StandardCharsets.UTF_8));
      Path file = directory(call).resolve("changes-" + name + ".json");
      Files.createDirectories(file.getParent());
      FileChannel lock =
          FileChannel.open(
              file.resolveSibling(file.getFileName() + ".lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE);
      ProblemMemory memory = new ProblemMemory(file, lock);
      if (memory.isLocked()) {
        return memory;
      }
      memory.close();
      throw new CommandException(
          ExitCode.BUSY, "another check has used %s for a minute; end it".formatted(file));
    } catch (IOException e) {
      String path = e instanceof FileSystemException named ? named.getFile() + ": " : "";
      throw unusable(path + OutputFile.reason(e));
    } catch (InvalidPathException e) {
      throw unusable(String.valueOf(e.getMessage()));
    }
  }

  private static CommandException unusable(String reason) {
    return new CommandException(
        ExitCode.STORE,
        "--changes cannot remember what it has told: %s. Set XDG_STATE_HOME to a directory where you may write"
            .formatted(reason));
  }

  /** Returns a directory beside that of the default store. */
  private static Path directory(Invocation call) {
    return call.variable("XDG_STATE_HOME")
        .map(Path::of)
        .filter(Path::isAbsolute)
        .or(() -> call.home().map(home -> home.resolve(".local/state")))
        .orElseThrow(() -> unusable("there is no home directory"))
        .resolve("sync-diag");
  }

  private boolean isLocked() throws IOException {
    long end = System.nanoTime() + LOCK_TIMEOUT.toNanos();
    try {
      while (!tryLock()) {
        if (System.nanoTime() - end > 0) {
          return false;
        }
        Thread.sleep(100);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean tryLock() throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      // Another thread of this process has it.
      return false;
    }
  }

  /** Returns whether anything was ever saved. */
  boolean exists() {
    return Files.exists(file);
  }

  /** Returns what was saved; nothing if the file is damaged, so that all is told again. */
  Map<String, Known> read() {
    try {
      Saved saved = JsonText.read(Files.readString(file), Saved.class);
      return saved.version() == VERSION ? saved.problems() : Map.of();
    } catch (IOException | IllegalArgumentException e) {
      return Map.of();
    }
  }

  /**
   * Saves what was told.
   *
   * @throws CommandException if it cannot be written; the next call then tells it again
   */
  void save(Map<String, Known> problems) {
    String text = JsonText.write(new Saved(VERSION, problems));
    OutputFile.replace(file, text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    try {
      lock.close();
    } catch (IOException e) {
      // The lock ends with the process.
    }
  }
}
