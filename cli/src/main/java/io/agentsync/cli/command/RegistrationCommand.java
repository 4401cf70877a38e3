package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.render.AgentReport;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Names;
import io.agentsync.model.NearNames;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.text.FreeText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the registration of one agent from a shell. Each nested class is one mode. */
abstract class RegistrationCommand extends Mode<ExitCode> {

  private final String mode;

  @Parameters(index = "0", paramLabel = "AGENT", description = "Agent.")
  String agent = "";

  RegistrationCommand(Invocation call, String mode) {
    super(call);
    this.mode = mode;
  }

  /** Changes the registration, and says what has changed; empty if the agent is not registered. */
  abstract Optional<String> change(SynchronizedAgentRegistry registry);

  AgentSynchronizer open() {
    return call.open();
  }

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = open()) {
      SynchronizedAgentRegistry registry = synchronizer.registry();
      String sentence = change(registry).orElseThrow(() -> notRegistered(synchronizer));
      call.print(
          new AgentReport(synchronizer.location(), mode, agent, sentence, registry.getAgent(agent)),
          false);
      return ExitCode.DONE;
    }
  }

  private CommandException notRegistered(AgentSynchronizer synchronizer) {
    RegistrySurvey survey = synchronizer.admin().agents();
    call.printProblems(survey.problems());
    List<String> near =
        NearNames.of(agent, survey.agents().stream().map(AgentInfo::agentId).toList());
    String hint =
        near.isEmpty()
            ? call.inCommands("; `sync-diag registry` lists the registered agents")
            : NearNames.question(near);
    return new CommandException(
        ExitCode.UNKNOWN,
        "agent \"%s\" is not registered in %s%s".formatted(agent, synchronizer.location(), hint));
  }

  @Command(
      name = "register",
      aliases = "--register",
      description = "Register an agent from a shell, or update it.")
  static final class Register extends RegistrationCommand {

    @Option(names = "--role", paramLabel = "R", description = "Role of the agent, as free text.")
    String role = "";

    @Option(
        names = "--capability",
        split = ",",
        paramLabel = "C",
        description = "Capabilities, separated by commas.")
    Set<String> capabilities = Set.of();

    @Option(names = "--meta", paramLabel = "K=V", description = "Additional data; repeatable.")
    Map<String, String> metadata = new LinkedHashMap<>();

    Register(Invocation call) {
      super(call, "register");
    }

    @Override
    AgentSynchronizer open() {
      Names.require("agent id", agent);
      return call.openOrCreate();
    }

    @Override
    Optional<String> change(SynchronizedAgentRegistry registry) {
      boolean known = registry.getAgent(agent).isPresent();
      registry.registerUnattended(agent, role, capabilities, metadata);
      return Optional.of((known ? "Updated " : "Registered ") + agent);
    }

    @Override
    public ExitCode call() {
      ExitCode code = super.call();
      call.printNext("heartbeat " + agent);
      return code;
    }
  }

  @Command(
      name = "heartbeat",
      addMethodSubcommands = false,
      aliases = "--heartbeat",
      description = "Send a heartbeat; to be repeated every 10s.")
  static final class Heartbeat extends RegistrationCommand {
    Heartbeat(Invocation call) {
      super(call, "heartbeat");
    }

    @Override
    Optional<String> change(SynchronizedAgentRegistry registry) {
      return registry.heartbeat(agent)
          ? Optional.of("Sent a heartbeat for " + agent)
          : Optional.empty();
    }
  }

  @Command(name = "status", description = "Set the status of an agent.")
  static final class Status extends RegistrationCommand {

    @Parameters(index = "1", paramLabel = "STATUS", description = "${COMPLETION-CANDIDATES}.")
    AgentStatus status = AgentStatus.UNKNOWN;

    @Option(
        names = "--action",
        paramLabel = "TEXT",
        description = "Current action of the agent, as free text.")
    Optional<String> action = Optional.empty();

    Status(Invocation call) {
      super(call, "status");
    }

    @Override
    Optional<String> change(SynchronizedAgentRegistry registry) {
      boolean registered =
          action
              .map(text -> registry.updateAgentStatus(agent, status, text))
              .orElseGet(() -> registry.updateAgentStatus(agent, status));
      return registered
          ? Optional.of(
              "%s is %s%s"
                  .formatted(
                      agent, status, action.map(text -> ": " + FreeText.action(text)).orElse("")))
          : Optional.empty();
    }
  }

  @Command(
      name = "deregister",
      aliases = "--deregister",
      description = "Remove an agent from the registry.")
  static final class Deregister extends RegistrationCommand {
    Deregister(Invocation call) {
      super(call, "deregister");
    }

    @Override
    Optional<String> change(SynchronizedAgentRegistry registry) {
      return registry.deregisterAgent(agent)
          ? Optional.of("Deregistered " + agent)
          : Optional.empty();
    }
  }
}
