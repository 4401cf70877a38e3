package io.agentsync.cli.runner;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.ToolDirectory;
import io.agentsync.cli.runner.CommandFile.End;
import io.agentsync.cli.runner.CommandFile.Verdict;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.model.AgentSyncException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends an agent's own calls of {@code sync} once a signal has ended the command that started them.
 * Their arrivals would otherwise look alive to the next start of the team (SP-26).
 *
 * <p>{@code exec} describes its command in a temporary {@link CommandFile}, whose path the command
 * inherits. A {@code sync} that finds its own store, job and agent there locks one byte of the
 * file, and then follows the file as a {@link CommandWatch}. When the command ends, {@code exec}
 * appends its surviving processes and its verdict, and then signals the holders of locks and waits
 * for them. In that order, a {@code sync} that {@code exec} misses finds the verdict before it
 * arrives.
 *
 * <p>The file is private, unless the command may switch to another user, whose {@code sync} has to
 * read it. It then has only digests of the agent, the job and the store.
 *
 * <p>The store cannot replace the file: it does not tell every stop from an exit, and a restart
 * replaces the registration while an old {@code sync} may still be starting.
 */
final class LeftoverSyncs implements AutoCloseable {

  /** The time follows, so that the variables of nested commands sort from the outside in. */
  static final String VARIABLE = "AGENT_SYNC_WATCH_";

  /** How long either side waits for the other, which may be suspended. */
  static final Duration MAX_WAIT = Duration.ofSeconds(5);

  static final long POLL_MILLIS = 20;

  /** The dot spares the file when a script runs {@code rm -rf "$TMPDIR"/*}. */
  private static final String FILE = ".agent-sync-command-";

  private final String variable = VARIABLE + System.currentTimeMillis();
  private File file = new File("");
  private @Nullable FileChannel channel;
  private boolean isPublic;
  private boolean mayBeNeeded;
  private boolean hasDeletedOldFiles;

  /**
   * Creates the file in the first directory that has room, before the command is started.
   *
   * @param isWorker a worker's registration ends with its {@code exec}, so the later end of its
   *     command proves no kill
   */
  void prepare(
      Invocation call,
      String agent,
      boolean isWorker,
      List<String> command,
      Map<String, String> environment) {
    isPublic = new NodeStart(environment).mayChangeAccess(command);
    environment
        .entrySet()
        .removeIf(it -> it.getKey().startsWith(VARIABLE) && !new File(it.getValue()).exists());
    for (String folder : List.of(TemporaryFiles.folder(call), "/tmp", "/dev/shm")) {
      try {
        file =
            call.directory()
                .resolve(folder)
                .resolve(FILE + Long.toHexString(Machine.random()))
                .toFile();
        channel =
            FileChannel.open(file.toPath(), Set.of(CREATE_NEW, WRITE), ToolDirectory.privateFile());
        if (isPublic) {
          Files.setPosixFilePermissions(
              file.toPath(), PosixFilePermissions.fromString("rw-r--r--"));
        }
        String exec = isWorker ? "" : ProcessTable.identity().orElse("");
        if (append(CommandFile.beforeStart(exec, stored(agentOf(call, agent))))) {
          environment.put(variable, file.getAbsolutePath());
          return;
        }
      } catch (IOException | InvalidPathException e) {
        // The command has to run even if no directory will do.
      }
      close();
    }
  }

  static String agentOf(Invocation call, String agent) {
    return agent + " " + call.scope().job().orElse("");
  }

  /** Adds the command and the store. A directory has no identity until the start has created it. */
  void started(Process command, AgentSynchronizer synchronizer) {
    mayBeNeeded = true;
    String process = ProcessTable.identity(command.pid()).orElse("");
    List<String> identities =
        identities(InternalAccess.admin(synchronizer)).stream().map(this::stored).toList();
    append(CommandFile.afterStart(process, stored(synchronizer.location()), identities));
  }

  private String stored(String name) {
    return isPublic ? CommandFile.digest(name) : name;
  }

  static Set<String> identities(StoreAdmin admin) {
    try {
      return admin.localAgents().storeIdentities();
    } catch (AgentSyncException e) {
      // The store is still recognized by its exact location.
      return Set.of();
    }
  }

  /** Notes that the command is still running, which also keeps cleaners away from the file. */
  void touch() {
    var _ = file.setLastModified(System.currentTimeMillis());
    // A killed exec leaves its file behind. Only a long command has the time to look for those.
    deleteOldFiles();
  }

  /** Gives the verdict, and waits until the calls that it ends are gone. */
  void end(Verdict verdict) throws InterruptedException {
    List<ProcessUsage> running = verdict == Verdict.CONTINUE ? List.of() : inheritors();
    List<String> survivors =
        running.stream().flatMap(it -> ProcessTable.identity(it.pid()).stream()).toList();
    append(CommandFile.afterEnd(new End(survivors, verdict)));
    mayBeNeeded = verdict != Verdict.CONTINUE;
    if (verdict == Verdict.TERMINATED) {
      signal(ProcessHandle::destroy);
    }
    if (verdict != Verdict.CONTINUE) {
      signal(ProcessHandle::destroyForcibly);
    }
  }

  private void signal(Consumer<ProcessHandle> send) throws InterruptedException {
    long began = System.nanoTime();
    if (isLocked(0, Long.MAX_VALUE)) {
      for (ProcessUsage process : inheritors()) {
        // The handle is taken before the check, because it refuses a later process with its ID.
        ProcessHandle.of(process.pid()).filter(it -> isLocked(byteOf(it.pid()), 1)).ifPresent(send);
      }
    }
    while (isLocked(0, Long.MAX_VALUE) && System.nanoTime() - began < MAX_WAIT.toNanos()) {
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Returns the byte that a process locks, which depends on its start time and namespace too. */
  static long byteOf(long pid) {
    return Integer.toUnsignedLong(ProcessTable.identity(pid).orElse("pid " + pid).hashCode());
  }

  private boolean isLocked(long position, long size) {
    if (channel == null) {
      return false;
    }
    try (FileLock lock = channel.tryLock(position, size, false)) {
      return lock == null;
    } catch (IOException e) {
      return false;
    }
  }

  private List<ProcessUsage> inheritors() {
    ProcessProbe probe = ProcessProbe.ofPlatform();
    probe.refresh();
    long since = probe.usage(Machine.pid()).map(ProcessUsage::started).orElse(0L);
    return probe.inheritors(Set.of(variable + "=" + file.getAbsolutePath()), since);
  }

  private boolean append(ByteBuffer part) {
    try {
      return channel != null && channel.write(part) > 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Deletes the file, unless one of the command's processes may be a sync that has yet to read. */
  @Override
  public void close() {
    if (channel == null) {
      return;
    }
    if (!mayBeNeeded || inheritors().isEmpty()) {
      var _ = file.delete();
    } else {
      deleteOldFiles();
    }
    try {
      channel.close();
    } catch (IOException e) {
      // Nothing is buffered.
    }
    channel = null;
  }

  private void deleteOldFiles() {
    if (hasDeletedOldFiles || channel == null) {
      return;
    }
    hasDeletedOldFiles = true;
    long yesterday = System.currentTimeMillis() - Duration.ofDays(1).toMillis();
    // The directory may have too many entries for a list.
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(Objects.requireNonNull(file.toPath().getParent()), FILE + "*")) {
      for (Path other : all) {
        if (other.toFile().lastModified() < yesterday) {
          var _ = other.toFile().delete();
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The next exec tries again.
    }
  }
}
