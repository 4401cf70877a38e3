package io.agentsync.cli.changes;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.cli.invocation.ToolDirectory;
import io.agentsync.cli.text.JsonText;
import io.agentsync.internal.alert.Memory;
import io.agentsync.internal.alert.Memory.Entry;
import io.agentsync.internal.alert.Memory.Failure;
import io.agentsync.internal.alert.Memory.Reason;
import io.agentsync.internal.machine.PathSyntax;
import io.agentsync.model.report.HealthProblem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * The state file in which {@code stats --changes} records the problems that it has reported. Only
 * one process uses the file at a time.
 */
final class ProblemMemory implements AutoCloseable {

  /**
   * Increment this if a component of {@link Memory} is changed or removed. A file with an unknown
   * version is ignored, and so is an unknown field.
   */
  private static final int VERSION = 2;

  /** The components of {@link Memory} that have another name in the file. */
  private static final Map<String, String> NAMES_IN_FILE =
      Map.of("entries", "alerts", "state", "alert", "status", "phase", "alarm", "report");

  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(1);

  /**
   * The content of the file.
   *
   * @param masked whether its texts lack keys and the names of inputs
   * @param summarized whether they lack the errors of workers. Earlier releases did not save these
   *     fields.
   */
  record Saved(int version, Memory memory, boolean masked, boolean summarized) {}

  record SavedMasked(Memory memory, boolean masked) {}

  record SavedUnmasked(Memory memory) {}

  record Versioned(int version) {}

  /** The first form of version 2. */
  record SavedWithoutAlarms(WithoutAlarms memory) {}

  record WithoutAlarms(
      Optional<Instant> checked,
      List<Entry> entries,
      Map<String, Failure> failures,
      Map<String, Reason> reasons) {}

  private final Path file;
  private final FileChannel lock;
  private final JsonText.Records json = new JsonText.Records(NAMES_IN_FILE);

  private ProblemMemory(Path file, FileChannel lock) {
    this.file = file;
    this.lock = lock;
  }

  /**
   * Opens the user's state file for a key, waiting until no other process is using it.
   *
   * @throws CommandException if the file stays locked for a minute, or cannot be written
   */
  static ProblemMemory open(Invocation call, Object key) {
    try {
      UUID name = UUID.nameUUIDFromBytes(key.toString().getBytes(StandardCharsets.UTF_8));
      Path file = ToolDirectory.STATE.prepare(directory(call)).resolve("changes-" + name + ".json");
      FileChannel lock =
          FileChannel.open(
              file.resolveSibling(file.getFileName() + ".lock"),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              ToolDirectory.privateFile());
      ProblemMemory memory = new ProblemMemory(file, lock);
      if (memory.acquire()) {
        return memory;
      }
      memory.close();
      throw new CommandException(
          ExitCode.BUSY,
          "another `stats --changes` has had %s locked for over a minute; stop that process and retry"
              .formatted(file));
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
        "--changes cannot save its state: %s. Set XDG_STATE_HOME to a writable directory that persists from one check to the next, such as a volume of a container."
            .formatted(reason));
  }

  /** Returns the state directory, which is next to the default store. */
  private static Path directory(Invocation call) {
    PathSyntax paths = PathSyntax.ofPlatform();
    return paths
        .stateDirectory(call::variable)
        .or(() -> call.home().map(home -> home + paths.stateBelowHome()))
        .map(Path::of)
        .orElseThrow(() -> unusable("there is no home directory"))
        .resolve("sync-diag");
  }

  private boolean acquire() throws IOException {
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

  /**
   * Returns what was saved, or nothing if the file is damaged, so that all is reported again.
   *
   * @return a function, because only the verdict shows which failures the oldest files have
   *     reported
   */
  Function<List<HealthProblem>, Memory> read(Instant now) {
    try {
      String text = new StateFile(file).read();
      int version = json.read(text, Versioned.class).version();
      if (version == OldStateFile.VERSION) {
        OldStateFile old = new OldStateFile(text);
        return verdict -> UnmaskedTexts.removeFrom(old.toMemory(verdict, now));
      }
      Memory saved = version == VERSION ? memoryIn(text) : Memory.EMPTY;
      return any -> saved;
    } catch (IOException | IllegalArgumentException e) {
      return any -> Memory.EMPTY;
    }
  }

  private Memory memoryIn(String text) {
    try {
      return json.read(text, Saved.class).memory();
    } catch (IllegalArgumentException withErrors) {
      return earlierMemoryIn(text);
    }
  }

  private Memory earlierMemoryIn(String text) {
    try {
      return UnmaskedTexts.removeFromJobs(json.read(text, SavedMasked.class).memory());
    } catch (IllegalArgumentException unmasked) {
      return UnmaskedTexts.removeFrom(unmaskedMemoryIn(text));
    }
  }

  private Memory unmaskedMemoryIn(String text) {
    try {
      return json.read(text, SavedUnmasked.class).memory();
    } catch (IllegalArgumentException noAlarms) {
      WithoutAlarms old = json.read(text, SavedWithoutAlarms.class).memory();
      return Memory.withAlarmsOfKeys(old.checked(), old.entries(), old.failures(), old.reasons());
    }
  }

  /**
   * Saves the problems that have been reported.
   *
   * @throws CommandException if the file cannot be written; the next check then reports them again
   */
  void save(Memory memory) {
    String text = json.write(new Saved(VERSION, memory, true, true));
    try {
      new StateFile(file).write(text);
    } catch (CommandException e) {
      throw unusable(e.getMessage() + ". Until it can, every check repeats its report");
    }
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
