package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.ShownAgents;
import io.agentsync.cli.render.registry.RegistryErrors;
import io.agentsync.cli.render.registry.RegistryReport;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentPlaces;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.PastAgents;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists agents, those with problems first. */
@Command(
    name = "registry",
    aliases = "--registry",
    description = "List the registered agents and show whether they are alive.",
    footer =
        """
        Problems come first. Agents that have ended in a job or run without an open wait come last.
        An agent that is alive gets a check mark only if it has not failed, stalled, been suspended or asked for input,
        and does not keep crashing.
        The agents that the library starts for a job are shown as its program and its running workers.
        With -v, each has a row under its stored name, roles and capabilities are shown at any width,
        and so is metadata, with secrets masked and long values cut. Masking can miss a secret.
        In a run, `registry` shows the agents that were registered in it, are named after it, or
        are part of its waits.
        """)
final class RegistryCommand extends Subcommand<ExitCode> {

  @Option(
      names = "--capability",
      paramLabel = "NAME,...",
      description = "Show only agents that have all of these capabilities, separated by commas.")
  List<String> capabilities = List.of();

  @Option(
      names = "--status",
      split = ",",
      paramLabel = "STATUS",
      converter = FilterWords.OfStatus.class,
      description = "Show only agents with one of these statuses: ${COMPLETION-CANDIDATES}.")
  Set<StatusFilter> statuses = Set.of();

  @Option(
      names = "--liveness",
      split = ",",
      paramLabel = "LIVENESS",
      converter = FilterWords.OfLiveness.class,
      description = "Show only agents whose liveness is one of these: ${COMPLETION-CANDIDATES}.")
  Set<Liveness> liveness = Set.of();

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
    try (AgentSynchronizer synchronizer = call.store().openForReport()) {
      Reports reports = call.admin().reports().inOnePass();
      Roster survey = reports.agents();
      boolean inRun = call.scope().run().isPresent() && !call.scope().isJob();
      // Reading all waits is slow, and says nothing new about a running agent of a job.
      boolean needsWaits =
          survey.agents().stream()
              .anyMatch(it ->
                  !it.scope().isJob()
                      || PastAgents.hasEnded(it.info())
                      || it.info().liveness() == Liveness.SUSPECT);
      StoreReport found = null;
      if (call.forPeople() && (needsWaits || survey.agents().isEmpty())) {
        found = reports.report();
      } else if (needsWaits && inRun) {
        found = reports.survey();
      }
      List<WaitStatus> waits = found == null ? List.of() : found.points();
      List<AgentEntry> own = AgentPlaces.in(waits).select(survey.agents(), call.scope());
      List<AgentEntry> wanted = own.stream().filter(this::wanted).toList();
      ProgressMark progress = new ProgressReader(reports, call.now()).ofAgents(wanted);
      ShownAgents selection =
          new ShownAgents(wanted, progress, waits.isEmpty() ? progress.places().gathers() : waits);
      boolean brief = call.forPeople() && !call.verbose();
      List<AgentEntry> shown = brief ? selection.rows() : wanted;
      Set<ScopedName> past =
          shown.stream()
              .map(AgentEntry::name)
              .filter(PastAgents.among(own, waits)::contains)
              .collect(Collectors.toSet());
      call.answers()
          .print(
              new RegistryReport(
                  synchronizer.location(),
                  call.now(),
                  shown,
                  progress,
                  staleAfter,
                  survey.problems(),
                  past,
                  found == null ? inRunningJobs(reports, survey, selection) : found.recurring(),
                  ScopeLabels.of(waits, own, call.answers().style()),
                  brief ? selection.names() : ShownNames.STORED,
                  brief ? selection.queued() : 0,
                  call.verbose()));
      if (shown.isEmpty()) {
        EmptyReport empty = new EmptyReport(call, synchronizer);
        call.messages()
            .printNote(own.size() == wanted.size() ? empty.noAgents() : empty.noMatchingAgents());
        if (statuses.contains(StatusFilter.SYNCING)) {
          call.messages()
              .printNote(
                  "Only an agent's own report sets the status SYNCING, and waiting does not. `list` shows where agents are waiting, and `diagnose` names them.");
        } else if (own.isEmpty() && waits.stream().anyMatch(it -> it.status().open())) {
          call.messages()
              .printNote(
                  "Agents are listed only if they are registered, as under execute() or exec. `list` shows the waiting ones too.");
        }
      }
      if (own.size() < survey.agents().size()) {
        call.messages()
            .printNote(
                "Not shown: %s outside this run"
                    .formatted(Phrases.count(survey.agents().size() - own.size(), "agent")));
      }
      if (found != null) {
        RegistryErrors.notes(found.all().agents(), shown, own.size() == wanted.size() && !inRun)
            .forEach(call.messages()::printNote);
      }
      RegistryAdvice advice = new RegistryAdvice(call, progress, Optional.ofNullable(found));
      advice.onAgents(shown.stream().filter(it -> !selection.isOfLibrary(it)).toList(), past);
      advice.onPrograms(selection);
      return call.messages().printProblems(survey.problems());
    }
  }

  /**
   * Reads only the jobs in which a user's agent has been restarted, as any that keeps failing has.
   */
  private Map<ScopedName, HealthProblem> inRunningJobs(
      Reports reports, Roster all, ShownAgents shown) {
    Map<ScopedName, HealthProblem> recurring = new HashMap<>();
    shown.rows().stream()
        .filter(
            it -> call.forPeople() && all.restarted().contains(it.name()) && !shown.isOfLibrary(it))
        .map(AgentEntry::scope)
        .distinct()
        .forEach(job -> recurring.putAll(reports.reportOn(job).recurring()));
    return recurring;
  }

  private boolean wanted(AgentEntry entry) {
    AgentInfo agent = entry.info();
    return (statuses.isEmpty() || statuses.stream().anyMatch(it -> it.selects(entry)))
        && (liveness.isEmpty() || liveness.contains(agent.liveness()))
        && capabilities.stream().allMatch(it -> hasAll(agent.syncCapabilities(), it));
  }

  /** The name of a capability may itself contain a comma, so the list cannot just be split. */
  private static boolean hasAll(Set<String> own, String list) {
    return own.contains(list)
        || own.stream()
            .anyMatch(
                it -> list.startsWith(it + ",") && hasAll(own, list.substring(it.length() + 1)));
  }
}
