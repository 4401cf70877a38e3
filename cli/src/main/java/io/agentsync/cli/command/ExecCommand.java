package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.live.SignalHandlers;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Liveness;
import java.io.File;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a command that is an agent while it runs. */
@Command(
    name = "exec",
    aliases = "--exec",
    description = "Run a command as an agent, and exit with its exit code.")
final class ExecCommand extends Mode<Integer> {

  /** An agent is late after 30 s without a heartbeat. */
  private static final long HEARTBEAT_SECONDS = 20;

  private static final int CANNOT_RUN = 126;
  private static final int NOT_FOUND = 127;

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(index = "0", paramLabel = "AGENT", description = "Agent.")
  String agent = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description = "Command with its arguments.")
  List<String> command = List.of();

  @Option(names = "--role", paramLabel = "R", description = "Role of the agent, as free text.")
  String role = "";

  ExecCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws InterruptedException {
    CompletableFuture<Process> started = new CompletableFuture<>();
    try (AgentSynchronizer synchronizer = call.openOrCreate();
        SignalHandlers unused = SignalHandlers.forwardingTo(started)) {
      SynchronizedAgentRegistry registry = synchronizer.registry();
      Process process = registry.startAgent(agent, role, builder());
      started.complete(process);
      Optional<Instant> since = registeredAt(registry);
      while (!process.waitFor(HEARTBEAT_SECONDS, TimeUnit.SECONDS)) {
        sendHeartbeat(registry, since);
      }
      recordEnd(registry, since, process.exitValue());
      if (process.exitValue() == NOT_FOUND) {
        explainShellSyntax();
      }
      return process.exitValue();
    } catch (IOException e) {
      call.printError("cannot start the command: " + e.getMessage());
      return CANNOT_RUN;
    }
  }

  /** Suggests another command if the program looks like a whole command line. */
  private void explainShellSyntax() {
    String program = command.get(0);
    if (command.size() == 1 && program.contains(" ") && !new File(program).exists()) {
      List<String> words = SuggestedCommand.typed(spec);
      words.addAll(words.size() - 1, List.of("sh", "-c"));
      call.printError(
          "exec runs a program, not a line of shell code" + SuggestedCommand.question(words));
    }
  }

  private ProcessBuilder builder() {
    ProcessBuilder builder = new ProcessBuilder(TypedArguments.starting(command)).inheritIO();
    call.prepareEnvironment(builder.environment(), agent);
    return builder;
  }

  /** Sends a heartbeat, unless the command has registered the agent itself, and sends its own. */
  private void sendHeartbeat(SynchronizedAgentRegistry registry, Optional<Instant> since) {
    try {
      if (since.isPresent() && registeredAt(registry).equals(since)) {
        registry.heartbeat(agent);
      }
    } catch (AgentSyncException e) {
      // The command does not depend on the store. The next heartbeat may succeed.
    }
  }

  private Optional<Instant> registeredAt(SynchronizedAgentRegistry registry) {
    try {
      return registry.getAgent(agent).map(AgentInfo::registeredAt);
    } catch (AgentSyncException e) {
      // As above: the command runs, and has to be awaited.
      return Optional.empty();
    }
  }

  private void recordEnd(SynchronizedAgentRegistry registry, Optional<Instant> since, int code) {
    try {
      Optional<AgentInfo> left = registry.getAgent(agent).filter(info -> isOver(info, since));
      if (left.isPresent() && code == 0) {
        registry.deregisterAgent(agent);
      } else if (left.filter(info -> info.status() != AgentStatus.ERROR).isPresent()) {
        registry.updateAgentStatus(agent, AgentStatus.ERROR, "exit code " + code);
      }
    } catch (AgentSyncException e) {
      call.printError("the end of %s is not recorded: %s".formatted(agent, e.getMessage()));
    }
  }

  /** Returns false if another process is the agent by now, such as a daemon. */
  private static boolean isOver(AgentInfo info, Optional<Instant> since) {
    return info.liveness() == Liveness.DEAD
        || since.filter(info.registeredAt()::equals).isPresent();
  }
}
