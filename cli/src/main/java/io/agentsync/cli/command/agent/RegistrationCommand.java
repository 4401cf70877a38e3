package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.agent.AgentReport;
import io.agentsync.cli.render.agent.DroppedDetails;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durations;
import io.agentsync.model.Names;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.NearNames;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes the registration of one agent from a shell. Each nested class is one subcommand. */
public abstract class RegistrationCommand extends Subcommand<ExitCode> {

  private final String subcommand;

  @Parameters(index = "0", paramLabel = "AGENT", description = "Name of the agent.")
  String agent = "";

  RegistrationCommand(Invocation call, String subcommand) {
    super(call);
    this.subcommand = subcommand;
  }

  /** Changes the registration and describes the change, or returns empty for an unknown agent. */
  abstract Optional<String> change(AgentSynchronizer synchronizer);

  AgentSynchronizer open() {
    return call.store().open();
  }

  /** Returns what the change has removed from the registration. */
  Optional<DroppedDetails> dropped() {
    return Optional.empty();
  }

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = open()) {
      SynchronizedAgentRegistry registry = synchronizer.registry();
      String sentence = change(synchronizer).orElseThrow(() -> notRegistered(synchronizer));
      call.answers()
          .confirm(
              new AgentReport(
                  synchronizer.location(),
                  subcommand,
                  agent,
                  sentence,
                  registry.getAgent(agent),
                  registry.activity(agent),
                  dropped()));
      if (call.quiet() || !call.forPeople()) {
        dropped().ifPresent(it -> call.messages().printError("warning: " + it.sentence()));
      }
      return ExitCode.DONE;
    }
  }

  private CommandException notRegistered(AgentSynchronizer synchronizer) {
    String place = call.scope().job().map(job -> "job " + job + " of ").orElse("");
    return new CommandException(
        ExitCode.UNKNOWN,
        "agent \"%s\" is not registered in %s%s%s"
            .formatted(agent, place, synchronizer.location(), hint()));
  }

  private String hint() {
    RegistrySurvey survey = call.admin().reports().registry();
    call.messages().printProblems(survey.problems());
    List<String> jobs =
        call.admin().reports().agents().agents().stream()
            .filter(it -> it.name().id().equals(agent))
            .flatMap(it -> it.name().scope().job().stream())
            .toList();
    if (!jobs.isEmpty()) {
      return "; it is registered in %s %s, so name the job with --job"
          .formatted(jobs.size() == 1 ? "job" : "the jobs", Phrases.some(NameOrder.sorted(jobs)));
    }
    List<String> near =
        NearNames.of(agent, survey.agents().stream().map(AgentInfo::agentId).toList());
    return near.isEmpty()
        ? "; run `%s` to list the registered agents"
            .formatted(call.command(Scope.NONE, "registry").toString())
        : NearNames.question(near);
  }

  @Command(
      name = "register",
      aliases = "--register",
      description = "Register an agent, or update its registration.",
      footer =
          """
          The registration is not tied to a process, so the agent must show that it is alive by
          running `heartbeat`. To tie an agent to a process, use `exec` instead.

          Registering an agent again replaces its role, capabilities and metadata, so repeat the
          ones that should stay. The output names any that were dropped.
          """)
  public static final class Register extends RegistrationCommand {

    @Option(
        names = "--role",
        paramLabel = "TEXT",
        description = "Free-text description of the agent's role.")
    String role = "";

    @Option(
        names = "--capability",
        split = ",",
        paramLabel = "NAME",
        description = "Comma-separated list of things that the agent can do.")
    Set<String> capabilities = Set.of();

    @Option(
        names = "--meta",
        paramLabel = "KEY=VALUE",
        description = "Metadata to store with the agent. Repeat the option for each entry.")
    Map<String, String> metadata = new LinkedHashMap<>();

    private Optional<DroppedDetails> dropped = Optional.empty();

    public Register(Invocation call) {
      super(call, "register");
    }

    @Override
    AgentSynchronizer open() {
      Names.require("agent ID", agent);
      return call.store().openOrCreate();
    }

    @Override
    Optional<String> change(AgentSynchronizer synchronizer) {
      SynchronizedAgentRegistry registry = synchronizer.registry();
      Optional<AgentInfo> before = registry.getAgent(agent);
      AgentInfo after = registry.registerUnattended(agent, role, capabilities, metadata);
      dropped = DroppedDetails.between(before, Optional.of(after));
      return Optional.of((before.isPresent() ? "Updated " : "Registered ") + agent);
    }

    @Override
    Optional<DroppedDetails> dropped() {
      return dropped;
    }

    @Override
    public ExitCode call() {
      ExitCode code = super.call();
      call.messages().printNext(call.scope(), "heartbeat", agent);
      return code;
    }
  }

  @Command(
      name = "heartbeat",
      addMethodSubcommands = false,
      aliases = "--heartbeat",
      description = "Report that a registered agent is still alive.",
      footer =
          """
          Send a heartbeat about every 10 seconds for an agent that was registered with
          `register`.
          """)
  public static final class Heartbeat extends RegistrationCommand {
    public Heartbeat(Invocation call) {
      super(call, "heartbeat");
    }

    @Override
    Optional<String> change(AgentSynchronizer synchronizer) {
      return synchronizer.registry().heartbeat(agent)
          ? Optional.of("Sent a heartbeat for " + agent)
          : Optional.empty();
    }
  }

  @Command(name = "status", description = "Set the status of a registered agent.")
  public static final class Status extends RegistrationCommand {

    @Parameters(
        index = "1",
        paramLabel = "STATUS",
        description = "One of: ${COMPLETION-CANDIDATES}.")
    AgentStatus status = AgentStatus.UNKNOWN;

    @Option(
        names = "--action",
        paramLabel = "TEXT",
        description = "Free-text description of what the agent is doing.")
    Optional<String> action = Optional.empty();

    @Option(
        names = "--expect",
        paramLabel = "DURATION",
        converter = DurationConverter.class,
        description =
            "How long the action should take. If it takes longer, the agents that are waiting"
                + " for this agent report that. Requires --action.")
    Optional<Duration> expected = Optional.empty();

    public Status(Invocation call) {
      super(call, "status");
    }

    @Override
    public ExitCode call() {
      if (expected.isPresent() && action.isEmpty()) {
        throw CommandException.usage(
            "--expect says how long an action should take; name the action with --action TEXT");
      }
      return super.call();
    }

    @Override
    Optional<String> change(AgentSynchronizer synchronizer) {
      String doing = action.map(text -> ": " + FreeText.action(text)).orElse("");
      String within =
          expected.map(time -> " (expected to take " + Durations.format(time) + ")").orElse("");
      return update(synchronizer.registry())
          ? Optional.of("%s is %s%s%s".formatted(agent, status, doing, within))
          : Optional.empty();
    }

    private boolean update(SynchronizedAgentRegistry registry) {
      if (action.isEmpty()) {
        return registry.updateAgentStatus(agent, status);
      }
      return expected.isPresent()
          ? registry.updateAgentStatus(agent, status, action.get(), expected.get())
          : registry.updateAgentStatus(agent, status, action.get());
    }
  }

  @Command(
      name = "deregister",
      aliases = "--deregister",
      description = "Remove an agent from the registry.")
  public static final class Deregister extends RegistrationCommand {

    private Optional<String> running = Optional.empty();

    public Deregister(Invocation call) {
      super(call, "deregister");
    }

    @Override
    Optional<String> change(AgentSynchronizer synchronizer) {
      running = call.quiet() ? Optional.empty() : runningProcess();
      return synchronizer.registry().deregisterAgent(agent)
          ? Optional.of("Deregistered " + agent)
          : Optional.empty();
    }

    private Optional<String> runningProcess() {
      Names.require("agent ID", agent);
      try {
        return call.admin().localAgents().otherRunningProcess(agent);
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException e) {
        // An unreadable session must not keep its agent in the registry.
        return Optional.empty();
      }
    }

    @Override
    public ExitCode call() {
      ExitCode code = super.call();
      running.ifPresent(this::warn);
      return code;
    }

    private void warn(String process) {
      String warning = "warning: the process of %s (%s) is still running.";
      String advice =
          "Other agents may stop waiting for %1$s. Stop that process before you start %1$s again.";
      call.messages()
          .printTrouble(List.of(warning.formatted(agent, process), advice.formatted(agent)));
    }
  }
}
