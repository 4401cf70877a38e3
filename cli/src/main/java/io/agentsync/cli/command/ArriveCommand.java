package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.SyncReport;
import io.agentsync.cli.render.TimeText;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WhichGenerationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Arrives at a sync point without waiting for the others. */
@Command(
    name = "arrive",
    addMethodSubcommands = false,
    aliases = "--arrive",
    description = "Arrive at a sync point without waiting for the others.",
    footer = {
      "",
      "For agents that live by short commands: the arrival stays when the command ends.",
      "Exits with 0 although other agents may be missing. `wait ID#N` returns the",
      "outcome, `withdraw ID#N` takes the arrival back.",
      "",
      "Each answer names the --after for the next call. The same --after always means",
      "the same generation, so a call without an answer can be repeated."
    })
final class ArriveCommand extends Mode<ExitCode> {

  /** For an outcome that is recorded already. */
  private static final Duration TIME_TO_READ = Duration.ofSeconds(30);

  @Parameters(paramLabel = "ID", description = "Sync point.")
  String id = "";

  @Mixin ArrivalOptions arrival = new ArrivalOptions();

  @Option(
      names = "--after",
      paramLabel = "N",
      description = "Last generation of which the agent knows the outcome; 0 for none.")
  Optional<Long> after = Optional.empty();

  ArriveCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    String agent = call.agent(arrival.agent);
    SyncOptions.Builder options = arrival.checked(call);
    after.ifPresent(options::after);
    try (AgentSynchronizer synchronizer = call.openOrCreate()) {
      SyncStatus status =
          call.ask(
              synchronizer,
              id,
              () -> synchronizer.arrive(id, agent, arrival.others, options.build()));
      if (status.open()) {
        return printOpen(synchronizer, SyncReport.arrived(synchronizer.location(), agent, status));
      }
      ExitCode code = printOutcome(synchronizer, agent, new GenerationId(id, status.generation()));
      arrival.noteIfAlone(call, agent, status.required());
      return code;
    } catch (WhichGenerationException e) {
      throw CommandException.usage(question(agent, e));
    }
  }

  private ExitCode printOpen(AgentSynchronizer synchronizer, SyncReport arrived) {
    call.print(arrived, false);
    if (call.forPeople() && !call.quiet()) {
      List<String> lines = new ArrayList<>();
      CauseLines.urgent(synchronizer.diagnoseSyncIssues(id))
          .map(cause -> cause.summary().get(0))
          .ifPresent(why -> lines.add("Reason: " + why));
      arrived
          .deadline()
          .ifPresent(time -> lines.add("Deadline: " + TimeText.until(time, call.now())));
      String run = arrived.run().map(name -> " --run " + name).orElse("");
      lines.add("Outcome: sync-diag wait '%s#%d'%s".formatted(id, arrived.generation(), run));
      lines.add("To repeat this call: --after " + arrived.after());
      lines.forEach(line -> call.printLine(call.inCommands(line)));
    }
    return ExitCode.DONE;
  }

  private ExitCode printOutcome(AgentSynchronizer synchronizer, String agent, GenerationId ended) {
    SyncReport outcome =
        SyncReport.of(
            synchronizer.location(),
            synchronizer.run(),
            Optional.of(agent),
            WaitCommand.await(synchronizer, ended, TIME_TO_READ)
                .orElseThrow(() -> WaitCommand.interrupted(ended)));
    ExitCode code = call.printOutcome(outcome);
    if (call.forPeople() && !call.quiet()) {
      call.printLine("Next call: --after " + outcome.after());
    }
    return code;
  }

  private String question(String agent, WhichGenerationException which) {
    GenerationId completed = new GenerationId(id, which.completed());
    return "%s has not arrived: %s was completed before, %s %s. Repeat the call with --after %d for the next generation, or with --after %d for the outcome of %s."
        .formatted(
            agent,
            completed,
            which.tookPart() ? "with" : "without",
            agent,
            which.newest(),
            which.completed() - 1,
            completed);
  }
}
