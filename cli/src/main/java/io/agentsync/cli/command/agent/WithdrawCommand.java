package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.agent.AgentReport;
import io.agentsync.model.text.WaitKind;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Withdraws an arrival that {@code arrive} recorded. */
@Command(
    name = "withdraw",
    aliases = "--withdraw",
    description = "Cancel an arrival that was made with `arrive`.",
    footer =
        """
        The sync point then waits for the agent again. If no other agent has arrived, the
        generation ends as ABORTED.

        Exits with 1 if there is no arrival to withdraw.
        """)
public final class WithdrawCommand extends Subcommand<ExitCode> {

  @Parameters(
      paramLabel = "ID#N",
      converter = GenerationId.Converter.class,
      description = "Sync point and generation, as printed by `arrive`.")
  GenerationId id = new GenerationId("", 0);

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description = "Agent whose arrival to withdraw (default: $$AGENT_SYNC_AGENT).")
  Optional<String> named = Optional.empty();

  public WithdrawCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    String agent = call.agent(named);
    if (!id.named()) {
      throw CommandException.usage(
          "withdraw needs a generation number, as in %s#3; use the number that `arrive` printed"
              .formatted(id));
    }
    try (AgentSynchronizer synchronizer = call.store().open()) {
      call.store().requireJob(synchronizer);
      boolean withdrawn =
          call.store()
              .ask(
                  synchronizer,
                  id.syncId(),
                  () -> {
                    if (call.admin().reports().status(id.syncId()).kind() == WaitKind.GATHER) {
                      throw CommandException.usage(
                          "\"%s\" is a gather, which has no arrivals, and a delivery cannot be withdrawn. To end the gather, use `abort`."
                              .formatted(id.syncId()));
                    }
                    return synchronizer.withdraw(id.syncId(), id.generation(), agent);
                  });
      String sentence =
          withdrawn
              ? "%s has withdrawn from %s".formatted(agent, id)
              : "%s has no arrival to withdraw from %s".formatted(agent, id);
      if (withdrawn || !call.forPeople()) {
        call.answers()
            .print(
                new AgentReport(
                    synchronizer.location(),
                    "withdraw",
                    agent,
                    sentence,
                    synchronizer.registry().getAgent(agent),
                    synchronizer.registry().activity(agent),
                    Optional.empty()),
                false);
      }
      if (!withdrawn) {
        call.messages().printError(sentence);
      }
      return withdrawn ? ExitCode.DONE : ExitCode.FINDINGS;
    }
  }
}
