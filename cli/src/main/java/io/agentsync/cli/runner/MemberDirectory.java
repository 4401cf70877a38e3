package io.agentsync.cli.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.OutputFile;
import io.agentsync.internal.machine.CommandProcesses;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.ProcessUsage;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The private temporary directory of a member of {@code phases}, by which its successor finds the
 * command that has survived a kill -9.
 *
 * <p>The directory records the command's process ID and start time. A kill can come before that
 * record, and a command can die before its children, so each command also inherits a variable that
 * is named after its member, phase and round.
 */
final class MemberDirectory implements AutoCloseable {

  private static final String COMMAND = "command";

  private final Invocation call;
  private final String member;
  private final Path path;

  private MemberDirectory(Invocation call, String member, Path path) {
    this.call = call;
    this.member = member;
    this.path = path;
  }

  /**
   * Creates a directory, stops the commands of the member's predecessors, and deletes their
   * directories.
   *
   * @param member identifies the member on this machine
   */
  static MemberDirectory takeOver(Invocation call, String member) throws InterruptedException {
    String prefix = "agent-sync-member-" + digest(member) + "-";
    MemberDirectory own;
    try {
      own = new MemberDirectory(call, member, TemporaryFiles.directory(call, prefix));
    } catch (IOException e) {
      throw BatchRunner.notReady(e);
    }
    try {
      own.removePredecessors(prefix);
      return own;
    } catch (RuntimeException | InterruptedException e) {
      own.close();
      throw e;
    }
  }

  private static String digest(String text) {
    return Long.toHexString(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getLeastSignificantBits());
  }

  private void removePredecessors(String prefix) throws InterruptedException {
    Path folder = Objects.requireNonNull(path.getParent());
    try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, prefix + "*")) {
      for (Path other : all) {
        // Another user must not be able to name a process for this one to stop.
        if (!other.equals(path)
            && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
            && Files.getOwner(other).equals(Files.getOwner(path))) {
          stopEarlier(new CommandProcesses(ProcessProbe.ofPlatform()), commandIn(other));
          delete(other);
        }
      }
    } catch (IOException e) {
      // The variable still identifies a command of the same phase.
    }
  }

  private static OptionalLong commandIn(Path directory) throws IOException {
    try {
      return ProcessTable.running(
          new String(Files.readAllBytes(directory.resolve(COMMAND)), UTF_8));
    } catch (NoSuchFileException e) {
      return OptionalLong.empty();
    }
  }

  Path path() {
    return path;
  }

  /** Returns the processes of all attempts at one phase, by any process of this member. */
  CommandProcesses processesOf(String phase, long round) {
    return new CommandProcesses(
        ProcessProbe.ofPlatform(), digest(List.of(member, phase, round).toString()));
  }

  /** Stops what a predecessor has started, and refuses to continue if that is not possible. */
  void stopEarlier(CommandProcesses processes, OptionalLong command) throws InterruptedException {
    List<ProcessUsage> found = processes.adopt(command);
    if (found.isEmpty()) {
      return;
    }
    call.messages()
        .printNote(
            "sync-diag: stopping %s (pid %d), which an earlier process of this member has left running"
                .formatted(found.get(0).program(), found.get(0).pid()));
    List<ProcessUsage> left = processes.stopAdopted(ExecJob.KILL_AFTER);
    if (!left.isEmpty()) {
      throw new CommandException(
          ExitCode.FINDINGS,
          "cannot stop %s (pid %d), which is still working for this member. Stop it by hand, and run the same command again."
              .formatted(left.get(0).program(), left.get(0).pid()));
    }
  }

  void recordCommand(Process command) {
    try {
      var unused = write(COMMAND, ProcessTable.identity(command.pid()).orElse(""));
    } catch (IOException e) {
      // The command is already running, and its variable still identifies it.
    }
  }

  Path writeResults(String json) {
    try {
      return write("results.json", json);
    } catch (IOException e) {
      throw new CommandException(
          ExitCode.STORE,
          "cannot write the team's results to %s: %s; set TMPDIR to a directory with enough room"
              .formatted(path, OutputFile.reason(e)));
    }
  }

  /** Makes a new file, because a command may have changed the old one, or still be reading it. */
  private Path write(String name, String text) throws IOException {
    Path file = path.resolve(name);
    Files.deleteIfExists(file);
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    // Unlike a channel, this stream does not turn an interrupt into a failure.
    try (OutputStream out = new FileOutputStream(file.toFile())) {
      out.write(text.getBytes(UTF_8));
    }
    return file;
  }

  private static void delete(Path directory) {
    for (File file : Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0])) {
      var unused = file.delete();
    }
    var unused = directory.toFile().delete();
  }

  @Override
  public void close() {
    delete(path);
  }
}
