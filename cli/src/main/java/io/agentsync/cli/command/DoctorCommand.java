package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.CheckupReport;
import io.agentsync.cli.setup.ClientCheckup;
import io.agentsync.model.Check;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks whether a store is fit to be shared, and whether coding clients can use it. */
@Command(
    name = "doctor",
    aliases = "--doctor",
    description = "Check that a store can be shared and read.",
    footer = {
      "",
      "Also checks the settings of the coding clients that are set up here.",
      "Some checks write temporary files and remove them. Exits with 1 for problems;",
      "for warnings only with --strict."
    })
final class DoctorCommand extends Mode<ExitCode> {

  @Option(names = "--strict", description = "Exit with 1 for warnings, too.")
  boolean strict;

  @Option(
      names = "--sql",
      description = "Only print the script that creates a store in PostgreSQL.")
  boolean sql;

  DoctorCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = call.openOrCreate()) {
      if (sql) {
        call.write(
            synchronizer
                .admin()
                .setupScript()
                .orElseThrow(
                    () ->
                        new InvalidRequestException(
                            "--sql needs a store such as postgresql://user@host/database. Others need no script.")));
        return ExitCode.DONE;
      }
      call.warnOfRelativeStore();
      requireStore(synchronizer);
      CheckupReport report =
          new CheckupReport(synchronizer.location(), withClients(synchronizer.admin().checkUp()));
      call.print(report, !report.fit());
      boolean well = report.fit() && (!strict || report.warnings() == 0);
      return well ? ExitCode.DONE : ExitCode.FINDINGS;
    }
  }

  private List<Check> withClients(List<Check> ofStore) {
    ClientCheckup clients = new ClientCheckup(call.directory().toAbsolutePath(), call::variable);
    return Stream.concat(ofStore.stream(), clients.checks().stream()).toList();
  }

  /** Fails if there is no store. Problems of its location are printed: they may be the cause. */
  private void requireStore(AgentSynchronizer synchronizer) {
    try {
      call.requireStore(synchronizer);
    } catch (CommandException | StoreException e) {
      CheckupReport report =
          new CheckupReport(synchronizer.location(), synchronizer.admin().checkUpPlace());
      if (!report.fit()) {
        call.print(report);
      }
      throw e;
    }
  }
}
