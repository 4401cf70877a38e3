package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.RegistryReport;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists agents, those with problems first. */
@Command(
    name = "registry",
    aliases = "--registry",
    description = "List the registered agents and show whether they are alive.")
final class RegistryCommand extends Subcommand<ExitCode> {

  @Option(
      names = "--capability",
      paramLabel = "NAME",
      description = "Show only agents that have this capability.")
  Optional<String> capability = Optional.empty();

  @Option(
      names = "--status",
      split = ",",
      paramLabel = "STATUS",
      description = "Show only agents with one of these statuses: ${COMPLETION-CANDIDATES}.")
  Set<AgentStatus> statuses = Set.of();

  @Option(
      names = "--stale-after",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Mark agents as stale if they have not sent a heartbeat for DURATION.")
  Optional<Duration> staleAfter = Optional.empty();

  RegistryCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    try (AgentSynchronizer synchronizer = call.open()) {
      call.requireJob(synchronizer);
      Roster survey = synchronizer.admin().reports().agents();
      List<AgentEntry> shown = survey.agents().stream().filter(it -> wanted(it.info())).toList();
      ProgressMark progress = new ProgressReader(synchronizer.admin(), call.now()).ofAgents(shown);
      call.print(
          new RegistryReport(
              synchronizer.location(), call.now(), shown, progress, staleAfter, survey.problems()));
      if (shown.isEmpty()) {
        call.printNote(
            "No %sagents in %s%s"
                .formatted(
                    survey.agents().isEmpty() ? "" : "matching ",
                    call.scope().job().map("job %s of "::formatted).orElse(""),
                    synchronizer.location()));
      }
      adviseOn(shown);
      return call.printProblems(survey.problems());
    }
  }

  /** Says what to do about the agents that {@code stats --check} reports. */
  private void adviseOn(List<AgentEntry> agents) {
    List<AgentEntry> unhealthy = agents.stream().filter(HealthCheck::isUnhealthy).toList();
    if (!unhealthy.isEmpty()) {
      ScopedName agent = unhealthy.get(0).name();
      call.printNote(
          unhealthy.size() == 1
              ? "Check %s and restart it. If it is no longer needed, stop it and deregister it:"
                  .formatted(agent.label())
              : "Check and restart the %d agents that have died, failed or gone silent. If an agent is no longer needed, stop it and deregister it, for example:"
                  .formatted(unhealthy.size()));
      call.printNote(call.inCommands("  sync-diag deregister " + agent.inCommand()));
    }
  }

  private boolean wanted(AgentInfo agent) {
    return (statuses.isEmpty() || statuses.contains(agent.status()))
        && capability.map(agent.syncCapabilities()::contains).orElse(true);
  }
}
