package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.HealthCheck;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.live.ProgressReader;
import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ScopeLabels;
import io.agentsync.cli.render.ShownAgents;
import io.agentsync.cli.render.registry.HeldUpAgents;
import io.agentsync.cli.render.registry.RegistryErrors;
import io.agentsync.cli.render.registry.RegistryReport;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentPlaces;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.PastAgents;
import io.agentsync.model.report.Roster;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.report.Survey;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.HashSet;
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
        An agent that is alive gets a check mark only if it has not failed, stalled, been suspended or asked for input.
        The agents that the library starts for a job are shown as its program and its running workers.
        With -v, each has a row under its stored name, roles and capabilities are shown at any width,
        and so is metadata, with secrets masked and long values cut.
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
      Reports reports = synchronizer.admin().reports().inOnePass();
      Roster survey = reports.agents();
      boolean inRun = call.scope().run().isPresent() && !call.scope().isJob();
      // Reading all waits is slow, and says nothing new about a running agent of a job.
      boolean needsWaits =
          survey.agents().stream()
              .anyMatch(
                  it ->
                      !it.scope().isJob()
                          || PastAgents.hasEnded(it.info())
                          || it.info().liveness() == Liveness.SUSPECT);
      Survey found = null;
      if (call.forPeople() && (needsWaits || survey.agents().isEmpty())) {
        found = reports.surveyWithAgents();
      } else if (needsWaits && inRun) {
        found = reports.survey();
      }
      List<WaitStatus> waits = found == null ? List.of() : found.points();
      List<AgentEntry> own = AgentPlaces.in(waits).select(survey.agents(), call.scope());
      List<AgentEntry> wanted = own.stream().filter(this::wanted).toList();
      ProgressMark progress = new ProgressReader(reports, call.now()).ofAgents(wanted);
      ShownAgents selection =
          new ShownAgents(wanted, progress, waits.isEmpty() ? progress.gathers() : waits);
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
                  ScopeLabels.of(waits, own, call.answers().style()),
                  brief ? selection.names() : ShownNames.STORED,
                  brief ? selection.queued() : 0,
                  call.verbose()));
      if (shown.isEmpty()) {
        EmptyReport empty = new EmptyReport(call, synchronizer);
        call.messages()
            .printNote(own.size() == wanted.size() ? empty.noAgents() : empty.noMatchingAgents());
        if (own.isEmpty() && waits.stream().anyMatch(it -> it.status().open())) {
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
        RegistryErrors.notes(found.agents(), shown, own.size() == wanted.size() && !inRun)
            .forEach(call.messages()::printNote);
      }
      adviseOn(
          shown.stream().filter(it -> !selection.isOfLibrary(it)).toList(),
          past,
          progress,
          Optional.ofNullable(found));
      adviseOnPrograms(selection);
      return call.messages().printProblems(survey.problems());
    }
  }

  /** Says what to do about the agents that {@code stats --check} reports. */
  private void adviseOn(
      List<AgentEntry> agents,
      Set<ScopedName> past,
      ProgressMark progress,
      Optional<Survey> store) {
    List<Team> teams = store.map(Survey::teams).orElse(List.of());
    List<AgentEntry> unhealthy = agents.stream().filter(HealthCheck::isUnhealthy).toList();
    // A few may be what the user is looking for, but no one restarts the agents of many old jobs.
    if (past.size() > BusyStore.EXAMPLES) {
      unhealthy = unhealthy.stream().filter(it -> !past.contains(it.name())).toList();
    }
    unhealthy = adviseOnRecovered(adviseOnHeldUp(unhealthy, store), progress);
    unhealthy = adviseOnHeartbeats(unhealthy, progress, store);
    List<AgentEntry> together = unhealthy.stream().filter(AgentEntry::together).toList();
    if (!together.isEmpty()) {
      adviseOnTheirProgram(together);
    }
    unhealthy = unhealthy.stream().filter(it -> !it.together()).toList();
    List<AgentEntry> members =
        unhealthy.stream().filter(it -> Team.ofMember(it.name(), teams).isPresent()).toList();
    if (!members.isEmpty()) {
      adviseOnMembers(members);
    }
    unhealthy = unhealthy.stream().filter(it -> !members.contains(it)).toList();
    if (!unhealthy.isEmpty()) {
      ScopedName agent = unhealthy.get(0).name();
      call.messages()
          .printNote(
              unhealthy.size() == 1
                  ? "Check %s and restart it. If it is no longer needed, stop it and deregister it:"
                      .formatted(agent.label())
                  : "Check and restart the %d agents that have died, failed or gone silent. If an agent is no longer needed, stop it and deregister it, for example:"
                      .formatted(unhealthy.size()));
      call.messages()
          .printNote(Text.of("  ", call.command(agent.scope(), "deregister", agent.id())));
      if (agents.stream()
          .anyMatch(it -> it.info().waitingAt().isPresent() && !HealthCheck.isUnhealthy(it))) {
        call.messages()
            .printNote(
                Text.of(
                    "Others are waiting. To see whether the whole team has to be restarted: ",
                    call.command(Scope.NONE, "diagnose")));
      }
    }
  }

  /** Points to what has held up some of the agents, and returns the others. */
  private List<AgentEntry> adviseOnHeldUp(List<AgentEntry> agents, Optional<Survey> store) {
    List<HeldUpAgents> groups =
        store.map(it -> HeldUpAgents.amongRegistered(agents, it)).orElse(List.of());
    for (HeldUpAgents group : groups.subList(0, Math.min(groups.size(), BusyStore.EXAMPLES))) {
      WaitStatus point = group.point();
      call.messages().printNote(group.advice());
      call.messages()
          .printNote(
              Text.of("  ", call.command(point.scope(), "diagnose", point.status().syncId())));
    }
    Set<ScopedName> heldUp =
        groups.stream()
            .flatMap(it -> it.agents().stream())
            .map(AgentTrouble::name)
            .collect(Collectors.toSet());
    return agents.stream().filter(it -> !heldUp.contains(it.name())).toList();
  }

  /** Advises on the running agents that may have arrived after an error, and returns the others. */
  private List<AgentEntry> adviseOnRecovered(List<AgentEntry> agents, ProgressMark progress) {
    Map<Boolean, List<AgentEntry>> split =
        agents.stream()
            .collect(
                Collectors.partitioningBy(
                    it ->
                        it.info().status() == AgentStatus.ERROR
                            && it.info().liveness() == Liveness.ALIVE
                            && !it.together()
                            && progress.around(it).isActionOver(it.info())));
    List<AgentEntry> running = split.getOrDefault(true, List.of());
    if (!running.isEmpty()) {
      ScopedName first = running.get(0).name();
      String names =
          Phrases.some(NameOrder.sorted(running.stream().map(it -> it.name().label()).toList()));
      call.messages()
          .printNote(
              running.size() == 1
                  ? "%s is still running. Unless it has recovered, fix the error and restart it. If it has, clear its status:"
                      .formatted(names)
                  : "%s are still running. Unless they have recovered, fix the errors and restart them. If one has, clear its status, for example:"
                      .formatted(names));
      call.messages()
          .printNote(Text.of("  ", call.command(first.scope(), "status", first.id(), "ACTIVE")));
    }
    return split.getOrDefault(false, List.of());
  }

  /** Advises on the agents that have written since their last heartbeat, and returns the others. */
  private List<AgentEntry> adviseOnHeartbeats(
      List<AgentEntry> agents, ProgressMark progress, Optional<Survey> store) {
    Set<ScopedName> writing =
        store.stream()
            .flatMap(it -> it.agents().stream())
            .filter(AgentTrouble::lacksOnlyHeartbeats)
            .map(AgentTrouble::name)
            .collect(Collectors.toCollection(HashSet::new));
    agents.stream()
        .filter(
            it ->
                it.info().process().isEmpty()
                    && progress.around(it).hasArrivedSince(it.info().lastSeen(), it.info()))
        .forEach(it -> writing.add(it.name()));
    Map<Boolean, List<AgentEntry>> split =
        agents.stream()
            .collect(
                Collectors.partitioningBy(
                    it -> it.info().status() != AgentStatus.ERROR && writing.contains(it.name())));
    List<AgentEntry> busy = split.getOrDefault(true, List.of());
    if (!busy.isEmpty()) {
      ScopedName first = busy.get(0).name();
      String names =
          Phrases.some(NameOrder.sorted(busy.stream().map(it -> it.name().label()).toList()));
      call.messages()
          .printNote(
              busy.size() == 1
                  ? "%s has written to the store, but has sent no heartbeat. If it has stopped or is hanging, restart it. Otherwise, have it run this every 10 seconds:"
                      .formatted(names)
                  : "%s have written to the store, but have sent no heartbeats. If one has stopped or is hanging, restart it. Have the others send one every 10 seconds, for example:"
                      .formatted(names));
      call.messages()
          .printNote(Text.of("  ", call.command(first.scope(), "heartbeat", first.id())));
    }
    return split.getOrDefault(false, List.of());
  }

  /** An agent under {@code Agents.executeAll} cannot be restarted alone. */
  private void adviseOnTheirProgram(List<AgentEntry> agents) {
    ScopedName first = agents.get(0).name();
    call.messages()
        .printNote(
            "Check %s, then run the program again. If an agent is no longer needed, deregister it:"
                .formatted(
                    Phrases.some(
                        NameOrder.sorted(agents.stream().map(it -> it.name().label()).toList()))));
    call.messages().printNote(Text.of("  ", call.command(first.scope(), "deregister", first.id())));
  }

  /** Deregistering a member would not keep its team from waiting for it. */
  private void adviseOnMembers(List<AgentEntry> members) {
    String names =
        Phrases.some(NameOrder.sorted(members.stream().map(it -> it.name().label()).toList()));
    call.messages()
        .printNote(
            "Check and restart %s. A member rejoins where its team is. If one is gone for good, restart the team with a list that lacks it."
                .formatted(names));
  }

  private void adviseOnPrograms(ShownAgents selection) {
    List<String> jobs =
        selection.rows().stream()
            .filter(
                it ->
                    selection.isProgram(it)
                        && HealthCheck.isUnhealthy(it)
                        && it.info().liveness() == Liveness.DEAD)
            .map(it -> it.scope().id())
            .toList();
    if (!jobs.isEmpty()) {
      call.messages()
          .printNote(
              "To continue %s %s, run the program again with the same job ID."
                  .formatted(
                      jobs.size() == 1 ? "job" : "the jobs", Phrases.some(NameOrder.sorted(jobs))));
    }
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
