package io.agentsync.cli.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.runner.MemberRunner.Turn;
import io.agentsync.internal.machine.CommandProcesses;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.ProcessUsage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Lets the successor of a member of {@code phases} stop a command that has survived a kill -9.
 *
 * <p>The member's directory records the command's process ID and start time. A kill can come before
 * that record, and a command can die before its children, so each command also inherits variables
 * that are named after its member, phase and round.
 *
 * <p>A member has one <i>key</i> for each identity of its store.
 */
final class LeftoverCommands {

  private static final String COMMAND = "command";
  private static final String PREFIX = "agent-sync-member-";

  /** As many as fit into the name of a directory. */
  private static final int MOST_KEYS = 12;

  private final Invocation call;
  private final List<String> keys;

  LeftoverCommands(Invocation call, String agent) {
    this.call = call;
    String member = List.of(call.scope().arguments(), agent).toString();
    this.keys =
        call.admin().localAgents().storeIdentities().stream()
            .map(it -> digest(it + member))
            .sorted()
            .limit(MOST_KEYS)
            .toList();
  }

  private static String digest(String text) {
    return Long.toHexString(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getLeastSignificantBits());
  }

  /**
   * Creates the member's directory, stops the commands that its predecessors have recorded, and
   * deletes their directories. Another user's directory never names a process to stop.
   */
  PrivateDirectory takeOver() throws InterruptedException {
    // Unlike a file in it, the name exists whenever this process is killed.
    PrivateDirectory own = new PrivateDirectory(call, PREFIX + String.join("-", keys) + "-");
    try {
      for (Path other : own.siblings(PREFIX)) {
        if (keys.stream().anyMatch(key -> other.toFile().getName().contains("-" + key + "-"))) {
          stop(new CommandProcesses(ProcessProbe.ofPlatform()), commandIn(other));
          PrivateDirectory.delete(other);
        }
      }
    } catch (IOException e) {
      // The variables still identify a command of the same phase.
    } catch (RuntimeException | InterruptedException e) {
      own.close();
      throw e;
    }
    return own;
  }

  private static OptionalLong commandIn(Path directory) throws IOException {
    try {
      return ProcessTable.running(
          new String(Files.readAllBytes(directory.resolve(COMMAND)), UTF_8));
    } catch (NoSuchFileException e) {
      return OptionalLong.empty();
    }
  }

  /** Stops the processes of all earlier attempts at a phase. */
  void stopAttemptsAt(Turn turn) throws InterruptedException {
    for (String key : keys) {
      stop(processesOf(key, turn), OptionalLong.empty());
    }
  }

  /** Marks the environment of a command, before it is started. */
  void mark(Turn turn, Map<String, String> environment) {
    keys.forEach(key -> processesOf(key, turn).mark(environment));
  }

  void record(Process command, PrivateDirectory directory) {
    try {
      directory.write(COMMAND, ProcessTable.identity(command.pid()).orElse(""));
    } catch (IOException e) {
      // The command is already running, and its variables still identify it.
    }
  }

  private static CommandProcesses processesOf(String key, Turn turn) {
    return new CommandProcesses(
        ProcessProbe.ofPlatform(), digest(List.of(key, turn.phase(), turn.round()).toString()));
  }

  /** Stops what a predecessor has started, and refuses to continue if that is not possible. */
  private void stop(CommandProcesses processes, OptionalLong command) throws InterruptedException {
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
}
