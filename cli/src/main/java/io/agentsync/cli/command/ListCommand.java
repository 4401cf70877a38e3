package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.admin.Reports;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.EmptyReport;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.BusyStore;
import io.agentsync.cli.render.WaitingFor;
import io.agentsync.cli.render.list.ListReport;
import io.agentsync.cli.render.list.StateFilter;
import io.agentsync.cli.render.list.SyncPointOrder;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Names;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.Grouping;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists sync points, those with problems first. */
@Command(
    name = "list",
    aliases = "--list",
    description = "List sync points, showing who has arrived and who is missing.",
    footer =
        """
        The output starts with each team's phase and round, and the reasons why agents are waiting.
        It also names the agents that keep crashing, unless you use --state.
        By default, sync points that have problems are listed first, and one line stands for the
        completed stages of jobs, unless you select a job or a state, or add -v.

        If more than 50 sync points have ended, the table summarizes them, unless you use --state,
        --limit or another sort order.

        Every sync point is READY, SYNCING, COMPLETED or ERROR. For --state, these four words
        include the more specific ones: COMPLETED also selects PARTIAL and FORCED sync points.
        """)
final class ListCommand extends Subcommand<ExitCode> {

  @Option(
      names = "--state",
      split = ",",
      paramLabel = "STATE",
      converter = FilterWords.OfState.class,
      description = "Show only sync points in these states: ${COMPLETION-CANDIDATES}.")
  Set<StateFilter> states = Set.of();

  @Option(
      names = "--agent",
      paramLabel = "AGENT",
      description = "Show only sync points that require AGENT, or where AGENT has arrived.")
  Optional<String> agent = Optional.empty();

  @Option(
      names = "--sort",
      paramLabel = "KEY",
      defaultValue = "problems",
      description = "Sort by one of: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  SyncPointOrder order = SyncPointOrder.PROBLEMS;

  @Option(names = "--limit", paramLabel = "N", description = "Show at most N sync points.")
  Optional<Integer> limit = Optional.empty();

  ListCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    agent.ifPresent(name -> Names.require("agent ID", name));
    if (limit.filter(most -> most < 1).isPresent()) {
      throw CommandException.usage("--limit must be at least 1, but is " + most());
    }
    return OutageMetrics.around(call, it -> it.ofUnreadableSyncPoints(1), this::list);
  }

  private ExitCode list() {
    try (AgentSynchronizer synchronizer = call.store().openForReport()) {
      Reports reports = call.admin().reports();
      boolean unfiltered = states.isEmpty() && agent.isEmpty();
      StoreReport report =
          call.forPeople() && states.isEmpty() ? reports.report() : reports.survey();
      List<Explanation> causes = call.causesIn(report);
      Instant now = call.now();
      List<WaitStatus> sorted = order.sort(report.points(), causes, now, call.forPeople());
      boolean byProblems = order == SyncPointOrder.PROBLEMS;
      if (byProblems && call.forPeople()) {
        sorted = new BusyStore(sorted).openFirst(sorted);
      }
      List<WaitStatus> matching =
          inStates(sorted, causes, now).stream().filter(this::hasAgent).toList();
      List<WaitStatus> shown = matching.subList(0, Math.min(most(), matching.size()));
      boolean summarize = byProblems && states.isEmpty() && limit.isEmpty();
      ListReport list =
          new ListReport(
              synchronizer.location(),
              now,
              report,
              causes,
              shown,
              summarize,
              unfiltered && !call.scope().isJob() && !call.verbose(),
              agent);
      call.answers().print(list);
      if (shown.size() < matching.size()) {
        call.messages()
            .printNote(
                "Showing %d of %d sync points because of --limit"
                    .formatted(shown.size(), matching.size()));
      }
      return new ListFooter(
              call,
              list,
              unfiltered
                  ? Grouping.besidesCauses(report.grouped()).agents().stream()
                      .filter(AgentTrouble::died)
                      .toList()
                  : List.of(),
              unfiltered)
          .print(
              report.points().isEmpty()
                  ? new EmptyReport(call, synchronizer).noSyncPoints()
                  : "No matching sync points in " + list.store(),
              List.of());
    }
  }

  private static boolean involves(GatherStatus gather, String name) {
    return gather.leads().contains(name)
        || gather.unexpected().contains(name)
        || gather.late().contains(name);
  }

  private int most() {
    return limit.orElse(Integer.MAX_VALUE);
  }

  private List<WaitStatus> inStates(
      List<WaitStatus> points, List<Explanation> causes, Instant now) {
    if (states.isEmpty()) {
      return points;
    }
    WaitingFor waits = new WaitingFor(points, causes);
    return points.stream()
        .filter(point -> states.stream().anyMatch(it -> it.selects(point, waits, now)))
        .toList();
  }

  private boolean hasAgent(WaitStatus wait) {
    SyncStatus point = wait.status();
    return agent
        .map(name ->
            point.required().contains(name)
                || point.arrived().contains(name)
                || wait.stage().filter(it -> !it.labels().matching(name).isEmpty()).isPresent()
                || wait.gather().filter(it -> involves(it, name)).isPresent())
        .orElse(true);
  }
}
