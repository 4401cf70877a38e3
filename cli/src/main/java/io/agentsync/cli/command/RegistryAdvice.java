package io.agentsync.cli.command;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.ProgressMark;
import io.agentsync.cli.render.ShownAgents;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durations;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.GuestEnds;
import io.agentsync.model.report.HeldUpAgents;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Prints the advice below the table of {@code registry}.
 *
 * @param store the survey of the store, if the command has needed one
 */
record RegistryAdvice(Invocation call, ProgressMark progress, Optional<StoreReport> store) {

  /**
   * Says what to do about the agents that {@code stats --check} reports. Each gets the first advice
   * that applies to it.
   */
  void onAgents(List<AgentEntry> agents, Set<ScopedName> past) {
    List<AgentEntry> left = agents.stream().filter(AgentEntry::isUnhealthy).toList();
    // A few may be what the user is looking for, but no one restarts the agents of many old jobs.
    if (past.size() > BusyStore.EXAMPLES) {
      left = left.stream().filter(it -> !past.contains(it.name())).toList();
    }
    List<Team> teams = store.map(StoreReport::teams).orElse(List.of());
    left = advise(left, it -> it.isDropped(teams), this::onDropped);
    left = onHeldUp(left);
    left = advise(left, this::mayHaveRecovered, this::onRecovered);
    left = advise(left, lacksOnlyHeartbeats(), this::onHeartbeats);
    left = advise(left, AgentEntry::together, this::onTheirProgram);
    left = advise(left, it -> isNamedMember(it, teams), this::onMembers);
    left = advise(left, it -> Team.ofMember(it.name(), teams).isPresent(), this::onGuests);
    if (left.isEmpty()) {
      return;
    }
    onOthers(NameOrder.within(left, AgentEntry::scope, it -> it.name().id()));
    if (agents.stream().anyMatch(it -> it.info().waitingAt().isPresent() && !it.isUnhealthy())) {
      print(
          Text.of(
              "Others are waiting. To see whether the whole team has to be restarted: ",
              call.command(Scope.NONE, "diagnose")));
    }
  }

  /** Says how to continue the jobs whose programs have died. */
  void onPrograms(ShownAgents selection) {
    List<String> jobs =
        selection.rows().stream()
            .filter(it ->
                selection.isProgram(it)
                    && it.isUnhealthy()
                    && it.info().liveness() == Liveness.DEAD)
            .map(it -> it.scope().id())
            .toList();
    if (!jobs.isEmpty()) {
      print(
          "To continue %s %s, run the program again with the same job ID."
              .formatted(
                  jobs.size() == 1 ? "job" : "the jobs", Phrases.some(NameOrder.sorted(jobs))));
    }
  }

  /** Gives advice on the agents to which it applies, sorted by name, and returns the others. */
  private static List<AgentEntry> advise(
      List<AgentEntry> agents, Predicate<AgentEntry> applies, Consumer<List<AgentEntry>> advice) {
    List<AgentEntry> chosen = new ArrayList<>();
    List<AgentEntry> others = new ArrayList<>();
    agents.forEach(it -> (applies.test(it) ? chosen : others).add(it));
    if (!chosen.isEmpty()) {
      chosen.sort(Comparator.comparing(it -> it.name().label(), NameOrder.BY_VALUE));
      advice.accept(chosen);
    }
    return others;
  }

  /** Points to what has held up some of the agents, and returns the others. */
  private List<AgentEntry> onHeldUp(List<AgentEntry> agents) {
    List<HeldUpAgents> groups =
        store.map(it -> HeldUpAgents.amongRegistered(agents, it)).orElse(List.of());
    for (HeldUpAgents group : groups.subList(0, Math.min(groups.size(), BusyStore.EXAMPLES))) {
      WaitStatus point = group.point();
      print(group.advice());
      printCommand(point.scope(), "diagnose", point.status().syncId());
    }
    Set<ScopedName> heldUp =
        groups.stream()
            .flatMap(it -> it.agents().stream())
            .map(AgentTrouble::name)
            .collect(Collectors.toSet());
    return agents.stream().filter(it -> !heldUp.contains(it.name())).toList();
  }

  /** Returns whether an agent counts as alive, and may have arrived after its error. */
  private boolean mayHaveRecovered(AgentEntry agent) {
    return agent.info().status() == AgentStatus.ERROR
        && agent.info().liveness() == Liveness.ALIVE
        && !agent.together()
        && progress.around(agent).isActionOver(agent.info());
  }

  private void onRecovered(List<AgentEntry> agents) {
    print(
        "Unless "
            + names(agents)
            + (agents.size() == 1
                ? " has recovered, fix the error and restart it. If it has, clear its status:"
                : " have recovered, fix the errors and restart them. If one has, clear its status, for example:"));
    ScopedName first = agents.get(0).name();
    printCommand(first.scope(), "status", first.id(), "ACTIVE");
  }

  /** Selects the agents that have reported or arrived since their last heartbeat. */
  private Predicate<AgentEntry> lacksOnlyHeartbeats() {
    Set<ScopedName> reporting =
        store.stream()
            .flatMap(it -> it.all().agents().stream())
            .filter(AgentTrouble::lacksOnlyHeartbeats)
            .map(AgentTrouble::name)
            .collect(Collectors.toSet());
    return agent -> {
      AgentInfo info = agent.info();
      boolean arrived =
          info.process().isEmpty() && progress.around(agent).hasArrivedSince(info.lastSeen(), info);
      return info.status() != AgentStatus.ERROR && (arrived || reporting.contains(agent.name()));
    };
  }

  private void onHeartbeats(List<AgentEntry> agents) {
    print(
        names(agents)
            + (agents.size() == 1
                ? " has written to the store, but has sent no heartbeat. If it has stopped or is hanging, restart it. Otherwise, have it run this every 10 seconds:"
                : " have written to the store, but have sent no heartbeats. If one has stopped or is hanging, restart it. Have the others send one every 10 seconds, for example:"));
    printCommandForFirst(agents, "heartbeat");
  }

  /** An agent under {@code Agents.executeAll} cannot be restarted alone. */
  private void onTheirProgram(List<AgentEntry> agents) {
    print(
        "Check %s, then run the program again. If an agent is no longer needed, deregister it:"
            .formatted(names(agents)));
    printCommandForFirst(agents, "deregister");
  }

  private static boolean isNamedMember(AgentEntry agent, List<Team> teams) {
    return Team.ofMember(agent.name(), teams)
        .filter(it -> it.members().contains(agent.name().id()))
        .isPresent();
  }

  private void onDropped(List<AgentEntry> guests) {
    print("The team has dropped %s. %s".formatted(names(guests), GuestEnds.AFTER_DROP));
  }

  private void onGuests(List<AgentEntry> guests) {
    print(
        "Check and restart %s. The team drops a guest that has ended once it has waited %s for it."
            .formatted(names(guests), Durations.format(Team.GRACE)));
  }

  /** Deregistering a named member would not keep its team from waiting for it. */
  private void onMembers(List<AgentEntry> members) {
    print(
        "Check and restart %s. A member rejoins where its team is. If one is gone for good, restart the team with a list that lacks it."
            .formatted(names(members)));
  }

  private void onOthers(List<AgentEntry> agents) {
    print(
        agents.size() == 1
            ? "Check %s and restart it. If it is no longer needed, stop it and deregister it:"
                .formatted(names(agents))
            : "Check and restart the %d agents that have died, failed or gone silent. If an agent is no longer needed, stop it and deregister it, for example:"
                .formatted(agents.size()));
    printCommandForFirst(agents, "deregister");
  }

  private static String names(List<AgentEntry> agents) {
    return Phrases.some(agents.stream().map(it -> it.name().label()).toList());
  }

  private void printCommandForFirst(List<AgentEntry> agents, String subcommand) {
    ScopedName first = agents.get(0).name();
    printCommand(first.scope(), subcommand, first.id());
  }

  private void printCommand(Scope scope, String... arguments) {
    print(Text.of("  ", call.command(scope, arguments)));
  }

  private void print(CharSequence note) {
    call.messages().printNote(note);
  }
}
