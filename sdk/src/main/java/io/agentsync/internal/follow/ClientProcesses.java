package io.agentsync.internal.follow;

import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Registration.Need;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.SignsOfLife.ProcessLife;
import io.agentsync.model.Moment;
import io.agentsync.model.text.PermissionRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out from the processes of a coding client what the client itself does not report. */
public final class ClientProcesses {

  /** Records of shells and starts of processes are known to the second. */
  private static final Duration PRECISION = Duration.ofSeconds(2);

  /** Clients add quotes to a command, and shells remove them. */
  private static final Pattern QUOTING = Pattern.compile("['\"\\\\\\s]");

  /** What the hook script stores in place of a value that may be a secret. */
  private static final String MASK = "***";

  private static final Pattern BEFORE_LAST_PROGRAM =
      Pattern.compile("^(?:.*[;&|])?\\s*(?:\\w+=\\S*\\s+)*");

  private ClientProcesses() {}

  /**
   * Returns whether {@code sync-diag exec} has started a terminal of a client as an agent. Its
   * conversations may run in a server that the terminals share.
   *
   * @param started the process that the agent is
   * @param client the process in which a conversation runs
   */
  public static boolean isTerminal(String agent, AgentProcess started, ProcessHandle client) {
    ProcessLife life = ProcessTable.life(started);
    Optional<Path> program = program(client);
    return (life == ProcessLife.RUNNING || life == ProcessLife.OWN)
        && program.isPresent()
        && ProcessTable.environment(started.pid()).contains("AGENT_SYNC_AGENT=" + agent)
        && ProcessHandle.of(started.pid()).stream()
            .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
            .anyMatch(process -> program(process).equals(program));
  }

  /** Returns a time that can be compared with the start of a process on this machine. */
  private static Instant byLocalClock(Moment then) {
    Moment now = SystemTime.INSTANCE.now();
    return then.hasServerTime() && then.comparableWith(now)
        ? now.wall().minus(then.elapsedUntil(now))
        : then.wall();
  }

  private static Optional<Path> program(ProcessHandle process) {
    return process.info().command().map(Path::of).map(Path::getFileName);
  }

  /**
   * Returns whether the command runs that an agent has asked a person to permit. Its client reports
   * the permission only when the command has ended.
   */
  static boolean runsPermittedCommand(Registration agent, SignsOfLife status) {
    boolean seen = status.named() == ProcessLife.RUNNING || status.named() == ProcessLife.OWN;
    String command = agent.need().map(Need::what).flatMap(PermissionRequest::command).orElse(null);
    if (!seen || command == null) {
      return false;
    }
    Instant asked = byLocalClock(agent.need().orElseThrow().since()).minus(PRECISION);
    Optional<String> conversation = agent.profile().conversation();
    Stream<ProcessHandle> candidates =
        conversation.isPresent()
            ? ProcessHandle.allProcesses()
            : agent.process().flatMap(client -> ProcessHandle.of(client.pid())).stream()
                .flatMap(ProcessHandle::descendants);
    return candidates
        .filter(process -> process.info().startInstant().filter(asked::isBefore).isPresent())
        .filter(process -> runs(process, command))
        .anyMatch(process -> conversation.map(id -> belongsTo(process, id)).orElse(true));
  }

  private static boolean runs(ProcessHandle process, String command) {
    String line = unquoted(String.join("", ProcessTable.arguments(process.pid())));
    String whole = unquoted(command);
    // A shell replaces itself by the last program of its command.
    String last = unquoted(BEFORE_LAST_PROGRAM.matcher(command).replaceFirst(""));
    String end = last.contains(MASK) ? last.substring(last.lastIndexOf('*') + 1) : last;
    return contains(line, whole) || (contains(line, last) && line.endsWith(end));
  }

  /** Returns whether a line contains a command, with any text in place of its masked values. */
  private static boolean contains(String line, String command) {
    int from = 0;
    for (String part : command.split(Pattern.quote(MASK), -1)) {
      int found = line.indexOf(part, from);
      if (found < 0) {
        return false;
      }
      from = found + part.length();
    }
    return from > 0;
  }

  /** A client passes the ID of a conversation to its commands. */
  private static boolean belongsTo(ProcessHandle process, String conversation) {
    return ProcessTable.environment(process.pid()).stream()
        .anyMatch(variable -> variable.endsWith("=" + conversation));
  }

  private static String unquoted(String command) {
    return QUOTING.matcher(command).replaceAll("");
  }
}
