package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.AgentEntry;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.report.Team;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.TeamPhrases;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** What the subcommands for jobs say to someone who has applied them to a team. */
record TeamAdvice(Invocation call) {
  /** Refuses {@code cancel} outside a job, and says how to stop a team there. */
  void requireJobToCancel() {
    requireJob(
        "cancel",
        () -> {
          // A team that is still in its first phase is not known yet, so the advice does not depend
          // on finding one.
          List<String> running = read(this::runningMembers);
          return "To stop a team outside a job, stop each member with Ctrl-C, kill or its service manager."
              + (running.isEmpty()
                  ? ""
                  : " Running: " + Phrases.some(NameOrder.sorted(running)) + ".");
        });
  }

  /** Refuses a subcommand that repeats work outside a job, and says what works for a team there. */
  void requireJobToRepeat(String subcommand, Optional<String> id) {
    requireJob(
        subcommand,
        () -> {
          Team team = outsideJobs(id).orElse(null);
          return team == null
              ? ""
              : "The team of %s has no job. %s"
                  .formatted(Phrases.some(team.members()), TeamPhrases.howToRunAgain(team.scope()));
        });
  }

  /** Returns a team outside jobs that has a phase or, without one, any such team. */
  Optional<Team> outsideJobs(Optional<String> phase) {
    return read(this::teams).stream()
        .filter(it -> phase.isEmpty() || it.phases().contains(phase.get()))
        .findFirst();
  }

  /** Says why nothing has happened to a job that has only a team. */
  void noteIfOnlyTeam(ReopenReport report) {
    if (call.forPeople() && !call.quiet() && report.gathers().isEmpty() && !teams().isEmpty()) {
      call.messages()
          .printNote(
              "Job %s has a team. %s"
                  .formatted(report.job(), TeamPhrases.howToRunAgain(call.scope())));
    }
  }

  private void requireJob(String subcommand, Supplier<String> advice) {
    try {
      call.jobFor(subcommand);
    } catch (CommandException e) {
      String more = advice.get();
      throw more.isEmpty() ? e : CommandException.usage(e.getMessage() + ". " + more);
    }
  }

  private List<Team> teams() {
    Scope scope = call.scope();
    return call.admin().reports().waitingAgents(Set.of(scope)).teams().stream()
        .filter(it -> scope.run().isEmpty() || it.scope().equals(scope))
        .toList();
  }

  private List<String> runningMembers() {
    List<Team> teams = teams().stream().filter(Team::running).toList();
    if (teams.isEmpty()) {
      return List.of();
    }
    return call.admin().reports().agents().agents().stream()
        .filter(it -> Team.ofMember(it.name(), teams).isPresent())
        .map(AgentEntry::info)
        .filter(it -> it.liveness() == Liveness.ALIVE && it.process().isPresent())
        .map(it -> "%s (%s)".formatted(it.agentId(), it.process().orElseThrow()))
        .toList();
  }

  private <T> List<T> read(Supplier<List<T>> query) {
    try (AgentSynchronizer synchronizer = call.store().open()) {
      return query.get();
    } catch (CommandException | AgentSyncException e) {
      // The missing job matters more than this advice.
      return List.of();
    }
  }
}
