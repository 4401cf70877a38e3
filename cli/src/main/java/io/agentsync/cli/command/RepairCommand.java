package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.GenerationId;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.maintenance.RepairSummary;
import io.agentsync.model.RepairReport;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.report.WaitRepair;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Applies or previews a manual repair of a sync point. Each nested class is one subcommand. */
abstract class RepairCommand extends Subcommand<ExitCode> {

  @Parameters(
      index = "0",
      paramLabel = "ID",
      converter = GenerationId.Converter.class,
      description =
          "Sync point to repair. With ID#N, do nothing unless N is its latest generation or, at a"
              + " team's phase, is in the same round.")
  GenerationId id = new GenerationId("", 0);

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "Reason for the repair, shown to the agents and in the history.")
  Optional<String> reason = Optional.empty();

  @Option(names = "--dry-run", description = "Show what would happen without changing anything.")
  boolean dryRun;

  RepairCommand(Invocation call) {
    super(call);
  }

  abstract SyncRepair repair();

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = call.store().open()) {
      call.store().requireJob(synchronizer);
      Reports reports = call.admin().reports();
      SyncRepair repair = repair();
      WaitRepair result =
          call.store()
              .ask(
                  synchronizer,
                  id.syncId(),
                  () ->
                      dryRun
                          ? reports.previewRepair(id.syncId(), id.generation(), repair)
                          : reports.repair(id.syncId(), id.generation(), repair));
      RepairSummary summary =
          new RepairSummary(synchronizer.location(), repair, dryRun, result, call.now());
      RepairReport report = result.report();
      if (!call.forPeople() || report.effective()) {
        call.answers().print(summary, dryRun);
      }
      if (!report.effective()) {
        call.messages().printError(call.forPeople() ? summary.forPeople() : summary.sentence());
      }
      return report.effective() ? ExitCode.DONE : ExitCode.FINDINGS;
    }
  }

  @Command(
      name = "force",
      aliases = "--force",
      description = "Release the waiting agents now, even though others are missing.",
      footer =
          """
          The generation ends as FORCED, which the waiting agents treat as success. Exits with 1
          if it has already ended. The lead of a gather gets the results that have been delivered.
          """)
  static final class Force extends RepairCommand {
    Force(Invocation call) {
      super(call);
    }

    @Override
    SyncRepair repair() {
      return new SyncRepair.Force(reason);
    }
  }

  @Command(
      name = "abort",
      aliases = "--abort",
      description = "End the wait as a failure for all agents.",
      footer =
          """
          The generation ends as ABORTED. Exits with 1 if it has already ended. A gather keeps the
          results that have been delivered.
          """)
  static final class Abort extends RepairCommand {
    Abort(Invocation call) {
      super(call);
    }

    @Override
    SyncRepair repair() {
      return new SyncRepair.Abort(reason);
    }
  }

  @Command(
      name = "excuse",
      aliases = "--excuse",
      description = "Stop waiting for one agent.",
      footer =
          """
          If the excused agent arrives before the generation ends, its arrival still counts. A
          quorum does not change: if it can no longer be reached, the generation ends immediately
          as ABORTED.

          Exits with 1 if the agent has already arrived or been excused, and with 3 if the sync
          point does not require the agent.
          """)
  static final class Excuse extends RepairCommand {

    @Parameters(index = "1", paramLabel = "AGENT", description = "Agent to continue without.")
    String agent = "";

    Excuse(Invocation call) {
      super(call);
    }

    @Override
    SyncRepair repair() {
      List<String> workers =
          call.scope().isJob()
              ? call.admin()
                  .reports()
                  .stage(id.syncId())
                  .map(it -> it.labels().matching(agent))
                  .orElse(List.of())
              : List.of();
      if (workers.size() > 1) {
        throw CommandException.usage(
            "\"%s\" fits several workers: %s".formatted(agent, Phrases.some(workers)));
      }
      return new SyncRepair.Excuse(workers.isEmpty() ? agent : workers.get(0), reason);
    }
  }

  @Command(
      name = "extend",
      aliases = "--extend",
      description = "Extend the deadline of a sync point.",
      footer =
          """
          If the deadline has already passed, the extension counts from now. Exits with 1 if no
          agent has arrived yet, because there is no deadline until the first arrival.
          """)
  static final class Extend extends RepairCommand {

    @Parameters(
        index = "1",
        paramLabel = "DURATION",
        converter = DurationConverter.class,
        description = "Time to add, such as 90s, 5m or 1h30m.")
    Duration by = Duration.ZERO;

    Extend(Invocation call) {
      super(call);
    }

    @Override
    SyncRepair repair() {
      return new SyncRepair.Extend(by, reason);
    }
  }
}
