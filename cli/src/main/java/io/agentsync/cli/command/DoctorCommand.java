package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.cli.coding.setup.ClientCheckup;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.maintenance.CheckupReport;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.model.Check;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks that a store is safe to share, and that coding agents are configured to use it. */
@Command(
    name = "doctor",
    aliases = "--doctor",
    description = "Check that the store is readable and safe to share.",
    footer =
        """
        Also checks the configuration of any coding agents that are set up here. Some checks
        create temporary files and then remove them.

        Exits with 1 if it finds a problem. Warnings affect the exit code only with --strict.
        """)
final class DoctorCommand extends Subcommand<ExitCode> {

  /** The checks whose warnings are worth knowing before the first agent creates the store. */
  private static final List<String> OF_MACHINE = List.of("platform", "clock");

  @Option(names = "--strict", description = "Exit with 1 for warnings as well as problems.")
  boolean strict;

  @Option(
      names = "--sql",
      description =
          "Print the SQL script that creates a PostgreSQL store, instead of running the"
              + " checks.")
  boolean sql;

  DoctorCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
      if (sql) {
        call.answers()
            .write(
                call.admin()
                    .maintenance()
                    .setupScript()
                    .orElseThrow(() ->
                        new InvalidRequestException(
                            "--sql needs a PostgreSQL store, such as postgresql://user@host/database. Other stores do not need a setup script.")));
        return ExitCode.DONE;
      }
      call.messages().warnOfRelativeStore();
      requireStore(synchronizer);
      CheckupReport report = new CheckupReport(synchronizer.location(), checks(call.admin()));
      call.answers().print(report, !report.fit());
      boolean well = report.fit() && (!strict || report.warnings() == 0);
      return well ? ExitCode.DONE : ExitCode.FINDINGS;
    }
  }

  private List<Check> checks(StoreAdmin admin) {
    ClientCheckup clients = new ClientCheckup(call.directory().toAbsolutePath(), call::variable);
    return Stream.of(admin.maintenance().checkUp(), List.of(sampling(admin)), clients.checks())
        .flatMap(List::stream)
        .toList();
  }

  /** Says what evidence there will be about a stuck agent. Having less is not a problem. */
  private static Check sampling(StoreAdmin admin) {
    return Check.ok(
        "sampling",
        admin.commands().sampling()
            ? "on; for commands under exec: %s; for Java agents: thread state and stack, plus deadlocks and garbage collection if the JVM has java.management"
                .formatted(ProcessProbe.ofPlatform().provides())
            : "turned off by AGENT_SYNC_SAMPLING, so agents started from this environment do not record what they are blocked on");
  }

  /**
   * Fails if there is no store, after printing any problems with its location that may explain why.
   */
  private void requireStore(AgentSynchronizer synchronizer) {
    try {
      call.store().requireStore(synchronizer);
    } catch (CommandException | StoreException e) {
      CheckupReport report =
          new CheckupReport(synchronizer.location(), call.admin().maintenance().checkUpPlace());
      if (!report.fit()) {
        call.answers().print(report);
      }
      if (e instanceof CommandException && report.fit()) {
        for (Check check : report.checks()) {
          if (OF_MACHINE.contains(check.name())) {
            call.messages().printError("warning: " + check.found());
          }
        }
        throw new CommandException(ExitCode.STORE, call.store().notCreatedYet(synchronizer));
      }
      throw e;
    }
  }
}
