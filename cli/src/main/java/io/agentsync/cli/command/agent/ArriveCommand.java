package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.agent.ReplayedArrival;
import io.agentsync.cli.render.agent.SyncReport;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WhichGenerationException;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Arrives at a sync point without waiting for the others. */
@Command(
    name = "arrive",
    addMethodSubcommands = false,
    aliases = "--arrive",
    description = "Arrive at a sync point without waiting for the other agents.",
    footer =
        """
        Use `arrive` for an agent that runs as a series of short commands. The arrival remains in
        effect after the command exits, and the exit code is 0 even if other agents are still
        missing. Use `wait` to get the outcome, or `withdraw` to cancel the arrival.

        The output shows which value of --after to use next. The same value always refers to the
        same generation, so you can safely retry a call whose output was lost.
        """)
public final class ArriveCommand extends Subcommand<ExitCode> {

  /** Limits how long it may take to read an outcome that has already been recorded. */
  private static final Duration TIME_TO_READ = Duration.ofSeconds(30);

  @Parameters(paramLabel = "ID", description = "Sync point to arrive at.")
  String id = "";

  @Mixin ArrivalOptions arrival = new ArrivalOptions();

  @Option(
      names = "--after",
      paramLabel = "N",
      description =
          "Last generation whose outcome this agent has seen, or 0 if it has seen none."
              + " Needed once a generation has completed.")
  Optional<Long> after = Optional.empty();

  public ArriveCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    String agent = call.agent(arrival.agent);
    SyncOptions options = arrival.recordingRejection(call, id, this::options);
    long began = System.nanoTime();
    Duration timeout = options.timeout().orElse(AgentSynchronizer.DEFAULT_TIMEOUT);
    Supplier<Duration> rest = () -> timeout.minusNanos(System.nanoTime() - began);
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      Supplier<SyncStatus> arrive = () -> synchronizer.arrive(id, agent, arrival.others, options);
      SyncStatus status =
          call.store().arrive(synchronizer, id, () -> call.messages().tellingCauses(id, arrive));
      if (status.open()) {
        return printOpen(
            synchronizer,
            SyncReport.arrived(synchronizer.location(), call.scope(), agent, status),
            rest);
      }
      ExitCode code =
          printOutcome(synchronizer, agent, options, new GenerationId(id, status.generation()));
      arrival.noteIfAlone(call, agent, status.required());
      return code;
    } catch (WhichGenerationException e) {
      throw CommandException.usage(question(agent, e));
    }
  }

  private SyncOptions options() {
    SyncOptions.Builder options = arrival.checked(call);
    after.ifPresent(options::after);
    return options.build();
  }

  private ExitCode printOpen(
      AgentSynchronizer synchronizer, SyncReport arrived, Supplier<Duration> rest) {
    call.answers().print(TimelyRead.withRound(call, arrived), false);
    if (call.forPeople() && !call.quiet()) {
      List<CharSequence> lines = new ArrayList<>();
      new TimelyRead(synchronizer, rest)
          .of(() -> call.admin().reports().diagnose(id))
          .flatMap(it -> it.explanations().stream().filter(Explanation::urgent).findFirst())
          .map(Explanation::toCause)
          .map(cause -> cause.summary().get(0))
          .ifPresent(why -> lines.add("Reason: " + why));
      arrived
          .deadline()
          .ifPresent(time -> lines.add("Deadline: " + TimeText.until(time, call.now())));

      lines.add(
          Text.of(
              "To get the outcome: ",
              call.command(call.scope(), "wait", id + "#" + arrived.generation())));
      lines.add("To retry this call, use --after " + arrived.after());
      lines.forEach(line -> call.answers().printLine(line));
    }
    return ExitCode.DONE;
  }

  private ExitCode printOutcome(
      AgentSynchronizer synchronizer, String agent, SyncOptions options, GenerationId ended) {
    SyncResult result =
        WaitCommand.await(synchronizer, ended, false, TIME_TO_READ)
            .orElseThrow(() -> WaitCommand.interrupted(ended));
    SyncReport outcome =
        SyncReport.of(
            synchronizer.location(), call.scope(), Optional.of(agent), result, Optional.empty());
    ExitCode code = call.printOutcome(TimelyRead.withRound(call, outcome));
    if (call.resumedSince().isEmpty()) {
      ReplayedArrival.warning(call.scope(), agent, options, result)
          .ifPresent(warning -> call.messages().printTrouble(List.of(warning)));
    }
    if (call.forPeople() && !call.quiet() && !outcome.canceled()) {
      call.answers().printLine("To arrive at the next generation, use --after " + outcome.after());
    }
    return code;
  }

  private String question(String agent, WhichGenerationException which) {
    GenerationId completed = new GenerationId(id, which.completed());
    return "no arrival was recorded for %s, because %s has already completed %s %s. Retry with --after %d to arrive at the next generation, or with --after %d to get the outcome of %s."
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
