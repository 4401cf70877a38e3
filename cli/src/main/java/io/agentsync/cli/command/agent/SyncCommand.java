package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.agent.SyncReport;
import io.agentsync.cli.runner.CommandWatch;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Desertion;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Arrives at a sync point from a shell, and waits for the outcome. */
@Command(
    name = "sync",
    addMethodSubcommands = false,
    aliases = "--sync",
    description = "Arrive at a sync point and wait for the other agents.",
    footer =
        """
        All agents that are waiting when a generation ends get the same outcome. An agent that
        comes later begins the next generation, unless a job or run replays a completed one. Exits
        with 0 if the outcome is COMPLETED or FORCED, and with 1 otherwise. If the command is
        interrupted or killed, its agent has not arrived.
        """)
public final class SyncCommand extends Subcommand<ExitCode> {

  @Parameters(paramLabel = "ID", description = "Sync point to arrive at.")
  String id = "";

  @Mixin ArrivalOptions arrival = new ArrivalOptions();

  @Option(
      names = "--quorum",
      paramLabel = "N",
      description =
          "Continue as soon as N agents have arrived, instead of waiting for all of them."
              + " Every agent must use the same quorum. Late scripts get the first outcome only in"
              + " a shared job or run. Requires --with.")
  Optional<Integer> quorum = Optional.empty();

  @Option(
      names = "--loss-grace",
      paramLabel = "DURATION",
      converter = LossGrace.Converter.class,
      description =
          "How long to wait for a required agent to restart after it dies (default: 15s)."
              + " After that, the outcome is AGENT_LOST. Use `off` to wait until the deadline.")
  Optional<LossGrace> lossGrace = Optional.empty();

  @Option(
      names = "--fail-fast",
      description =
          "Abort the generation for everyone if it is part of a deadlock. Also apply"
              + " --loss-grace to an agent that died before the generation began.")
  boolean failFast;

  public SyncCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    String agent = call.agent(arrival.agent);
    SyncOptions options = arrival.recordingRejection(call, id, this::options);
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      CommandWatch.start(call, synchronizer, agent);
      return arrive(synchronizer, agent, options);
    }
  }

  private ExitCode arrive(AgentSynchronizer synchronizer, String agent, SyncOptions options) {
    try (var _ = new ExitDelay()) {
      call.admin().scriptWaits().recordArrivalsOf(agent);
      Supplier<SyncResult> meet =
          () ->
              call.admin().scriptWaits().waitingAs(agent, () -> meet(synchronizer, agent, options));
      AtomicReference<Desertion> givenUp = new AtomicReference<>();
      SyncResult result =
          call.store()
              .arrive(
                  synchronizer, id, () -> call.messages().tellingCauses(id, givenUp::set, meet));
      ExitCode code =
          call.printOutcome(
              TimelyRead.withRound(
                  call,
                  SyncReport.of(
                      synchronizer.location(),
                      call.scope(),
                      Optional.of(agent),
                      result,
                      Optional.ofNullable(givenUp.get()))));
      arrival.noteIfAlone(call, agent, result.required());
      return code;
    }
  }

  private SyncResult meet(AgentSynchronizer synchronizer, String agent, SyncOptions options) {
    try (var _ = WaitingNotice.start(call, synchronizer, id);
        MissedWarning warning = MissedWarning.start(call, call.admin(), id, agent)) {
      SyncResult result =
          arrival.others.isEmpty()
              ? synchronizer.meetAsDeclared(id, agent, options)
              : synchronizer.meet(id, agent, arrival.others, options);
      warning.checkAfter(result);
      return result;
    } catch (InterruptedException e) {
      // Only a test that runs the tool within its process interrupts this thread.
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.INTERRUPTED, "interrupted while waiting at " + id);
    }
  }

  private SyncOptions options() {
    arrival.requireOthersFor("--quorum", quorum, "quorum");
    SyncOptions.Builder options = arrival.checked(call).blocking(true).failFast(failFast);
    quorum.ifPresent(options::quorum);
    lossGrace.ifPresent(grace -> grace.addTo(options));
    return options.build();
  }

  /**
   * How long an agent must have been dead before the generation ends without it.
   *
   * @param time the grace period, or empty to wait until the deadline
   */
  record LossGrace(Optional<Duration> time) {

    void addTo(SyncOptions.Builder options) {
      time.ifPresentOrElse(options::lossGrace, options::waitForLost);
    }

    /** Parses a duration, or {@code off}. */
    static final class Converter implements ITypeConverter<LossGrace> {
      @Override
      public LossGrace convert(String text) {
        if (text.equalsIgnoreCase("off")) {
          return new LossGrace(Optional.empty());
        }
        try {
          return new LossGrace(Optional.of(new DurationConverter().convert(text)));
        } catch (TypeConversionException e) {
          throw new TypeConversionException(e.getMessage() + ", or use off");
        }
      }
    }
  }
}
