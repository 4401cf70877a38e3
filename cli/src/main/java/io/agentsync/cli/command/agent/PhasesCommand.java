package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.invocation.TypedArguments;
import io.agentsync.cli.runner.CommandRun;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes a command a member of a long-lived team. */
@Command(
    name = "phases",
    aliases = "--phases",
    description = "Run a command once for each phase, as a member of a team.",
    footer =
        """
        Starts at the first phase that the team has not completed, and runs the command. When that
        exits with 0, `phases` waits until every member has finished the phase, and runs the command
        for the next one, round after round. Every member names the same phases and, unless it is a
        guest, the same team. It may also be a Java agent that uses Phases. If the agent's name is in
        use, `phases` waits until it is free.

        The command receives $$AGENT_SYNC_PHASE, $$AGENT_SYNC_ROUND, which starts at 1, and the
        variables of `exec`. Its standard input is empty. $$AGENT_SYNC_RESULTS names a JSON file with
        the payloads of the last completion of each phase, such as {"review": {"editor": "ok\\n"}}.
        It has no entry for a member or a phase without a payload, so it starts as {}.
        $$AGENT_SYNC_MEMBERS has the members of the phase, including guests, sorted and separated by
        commas. It is not set if that list would take 128 KiB or more.

        With --stdout, what the command prints is its payload, as one unchanged string. A command that
        prints nothing, or only white space, has no payload in that phase. Output that is not UTF-8,
        or does not fit into 256 KiB, ends the member with exit code 2.

        If the command fails, `phases` exits with its exit code, and stores the end of its standard
        error. The codes 130 and 143 become 1, so that a supervisor does not take the failure for a
        stop. The other members say why they are waiting, and keep waiting until you run the same
        line again, which repeats only the current phase. A command that hangs is not stopped, but
        `diagnose` shows what it is blocked on.

        SIGINT, SIGTERM and SIGHUP stop the command and its descendants. If `phases` itself is killed,
        its successor on the same machine stops the old command before it starts its own. If its job
        is canceled, `phases` stops the command, and exits with 1.

        A guest answers its first SIGTERM by leaving: it finishes its phase, waits for the outcome,
        and exits with 143. It stops waiting once a named member has been stopped for 15 seconds. A
        SIGTERM to its whole process group still stops it. If it is dropped, it stops its command,
        and exits with 1. It also exits with 1 if the team has ended and its --until is not met, and
        with 2 if it is refused.
        """)
public final class PhasesCommand extends Subcommand<Integer> {

  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(30);

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(
      index = "0",
      paramLabel = "PHASES",
      description = "Comma-separated list of the phases, in their order.")
  String phases = "";

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "COMMAND",
      description =
          "Program to run, and its arguments. Any options after the program are passed to it.")
  List<String> command = List.of();

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description = "Name of this member (default: $$AGENT_SYNC_AGENT).")
  Optional<String> agent = Optional.empty();

  @Option(
      names = "--with",
      split = ",",
      paramLabel = "AGENT",
      description = "Comma-separated list of the other members. It may include this one.")
  Set<String> others = Set.of();

  @Option(
      names = "--guest",
      description =
          "Join a running team at the start of a round, without --with, and leave it on SIGTERM.")
  boolean guest;

  @Option(
      names = "--drop-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Continue without a guest for which this named member has waited that long in one phase (default: keep waiting). It must exceed the longest phase.")
  Optional<Duration> dropAfter = Optional.empty();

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
      names = "--timeout",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "How long this member may wait before the health check reports that (default: 30m). It keeps waiting in any case.")
  Optional<Duration> timeout = Optional.empty();

  @Option(
      names = "--stdout",
      description = "Pass what the command prints to the team, instead of showing it.")
  boolean stdout;

  @Option(
      names = "--until",
      paramLabel = "SHELL-COMMAND",
      description =
          "Run this before the first phase of each round, with the same variables. Exit code 0 ends the member successfully, 1 continues, and any other is a failure.")
  Optional<String> until = Optional.empty();

  public PhasesCommand(Invocation call) {
    super(call);
  }

  @Override
  public Integer call() throws Exception {
    String name = Names.require("agent ID", call.agent(agent));
    if (others.isEmpty() && !guest) {
      throw CommandException.usage(
          "phases needs --with, which names the other members on the team's list, or --guest, which joins a running team without changing its list");
    }
    if (!others.isEmpty() && guest) {
      throw CommandException.usage(
          "--guest conflicts with --with, because a guest has no list of members; use only one of them");
    }
    if (guest && dropAfter.isPresent()) {
      throw CommandException.usage(
          "--drop-after conflicts with --guest, because only a named member drops guests; give it to the members that have --with");
    }
    others.forEach(other -> ArrivalOptions.checkListed(spec, "--with", other));
    if (until.filter(String::isBlank).isPresent()) {
      throw CommandException.usage(
          "--until is empty; give it a shell command, such as 'test $AGENT_SYNC_ROUND -gt 5'");
    }
    TypedArguments.refuseLost(until.stream().toList());
    CommandMember.Settings settings =
        new CommandMember.Settings(
            others,
            phaseNames(),
            TypedArguments.inThisLocale(command),
            stdout,
            until,
            dropAfter.map(it -> InternalModel.requireTimeout("--drop-after", it)),
            role,
            capabilities);
    Duration limit = InternalModel.requireTimeout(timeout.orElse(DEFAULT_TIMEOUT));
    try (AgentSynchronizer synchronizer = call.store().openOrCreate(limit)) {
      int code = new CommandMember(call, synchronizer, name, settings).runToEnd();
      CommandRun.explainShellSyntax(call, spec, command, code);
      return code;
    }
  }

  /** Checks the names before the agent registers, so that a typo leaves no failed agent behind. */
  private List<String> phaseNames() {
    List<String> names = List.of(phases.split(",", -1));
    Names.requireAll("phase", names);
    if (Set.copyOf(names).size() < names.size()) {
      throw CommandException.usage("%s names a phase twice; name each only once".formatted(phases));
    }
    return names;
  }
}
