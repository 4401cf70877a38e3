package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.list.StateFilter;
import io.agentsync.cli.render.maintenance.CleanupSummary;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.CleanupResult;
import io.agentsync.model.report.UnusedDeclaration;
import io.agentsync.model.report.WaitStatus;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes ended sync points, stale agents, and files left behind by dead processes. */
@Command(
    name = "cleanup",
    aliases = "--cleanup",
    description = "Remove finished sync points and other old data.",
    footer =
        """
        By default, `cleanup` removes completed sync points, expired history, and files left
        behind by dead processes. It keeps an open sync point, but ends one whose deadline has
        passed. An unused declaration expires with a job whose program has ended. Outside jobs, it
        is reported as skipped after `--older-than`, or else a day.

        A gather is removed like a sync point once a lead has collected its results. Any other
        gather is reported as skipped, unless `--uncollected-older-than` selects it.

        A job that has finished or was canceled moves to the history as a whole, with its results.
        With `--history-older-than 0s`, the same call deletes it.

        For --state, completed includes partial gathers, forced sync points and canceled jobs.
        Narrower words, such as partial or timed_out, are refused.
        Every duration needs a unit here, so that a value meant as 7 days cannot be read as 7
        seconds.

        Exits with 5 if another cleanup is running.
        """)
final class CleanupCommand extends Subcommand<ExitCode> {

  @Option(
      names = "--older-than",
      paramLabel = "DURATION",
      converter = DurationConverter.Age.class,
      description = "Remove only sync points that ended at least DURATION ago (default: 0s).")
  Optional<Duration> olderThan = Optional.empty();

  @Option(
      names = "--state",
      split = ",",
      paramLabel = "STATE",
      defaultValue = "completed",
      converter = FilterWords.OfState.class,
      completionCandidates = Removable.class,
      description =
          "Remove sync points in these states: completed, error or both (default:"
              + " ${DEFAULT-VALUE}).")
  Set<StateFilter> states = Set.of();

  @Option(
      names = "--stale-agents",
      arity = "0..1",
      fallbackValue = "24h",
      paramLabel = "DURATION",
      converter = DurationConverter.Age.class,
      description =
          "Also remove agents that have not been seen for DURATION (default:"
              + " ${FALLBACK-VALUE}), unless they may still be alive.")
  Optional<Duration> staleAgents = Optional.empty();

  @Option(
      names = "--history-older-than",
      paramLabel = "DURATION",
      converter = DurationConverter.Age.class,
      description =
          "Delete history that is older than DURATION (default: 30d), and the results of jobs that have been outdated for that long. The age of a run's"
              + " history counts from the run's last activity, except for a team's phases.")
  Optional<Duration> historyOlderThan = Optional.empty();

  @Option(
      names = "--uncollected-older-than",
      paramLabel = "DURATION",
      converter = DurationConverter.Age.class,
      description =
          "Also remove gathers that no lead has collected and that have not changed for DURATION,"
              + " unless a lead is waiting or the deadline is running.")
  Optional<Duration> uncollectedOlderThan = Optional.empty();

  @Option(names = "--dry-run", description = "Show what would be removed without removing it.")
  boolean dryRun;

  static final class Removable implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("completed", "error").iterator();
    }
  }

  CleanupCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    Set<SyncState> removed =
        states.stream().map(CleanupCommand::exactly).collect(Collectors.toSet());
    AgentSynchronizer opened;
    try {
      opened = call.store().open();
    } catch (CommandException e) {
      return orSilent(e.code(), e);
    }
    CleanupOptions options =
        new CleanupOptions(
            olderThan.orElse(Duration.ZERO), removed, staleAgents, historyOlderThan, dryRun);
    try (AgentSynchronizer synchronizer = opened) {
      call.store().requireJob(synchronizer);
      CleanupResult result =
          call.admin()
              .maintenance()
              .cleanup(
                  options, uncollectedOlderThan, olderThan.orElse(UnusedDeclaration.LISTED_AFTER));
      CleanupReport cleanup = result.report();
      // Under cron, any output becomes an email. The result of a dry run is always wanted.
      call.answers()
          .print(
              new CleanupSummary(
                  synchronizer.location(),
                  cleanup,
                  result.erased(),
                  options,
                  keptFailures(cleanup),
                  result.declarations(),
                  call.verbose()),
              dryRun);
      cleanup.warnings().forEach(warning -> call.messages().printNote("Warning: " + warning));
      return call.messages().printProblems(cleanup.problems());
    } catch (StoreBusyException e) {
      return orSilent(ExitCode.BUSY, e);
    }
  }

  /**
   * Returns the failed sync points, if a person may wonder why no sync point was removed. Finding
   * them takes another pass over the store, which cron and programs are spared.
   */
  private List<WaitStatus> keptFailures(CleanupReport cleanup) {
    if (!call.forPeople()
        || (call.quiet() && !dryRun)
        || cleanup.removed().stream().anyMatch(it -> it.kind() == CleanupReport.Kind.SYNC_POINT)) {
      return List.of();
    }
    // The report already lists an uncollected gather as skipped.
    return call.admin().reports().survey().points().stream()
        .filter(it -> it.countsAs(SyncState.ERROR) && !it.uncollected())
        .toList();
  }

  /** A cleanup selects by the four basic states, so a narrower word would remove too much. */
  private static SyncState exactly(StateFilter word) {
    return switch (word) {
      case COMPLETED -> SyncState.COMPLETED;
      case ERROR, FAILED -> SyncState.ERROR;
      case PARTIAL, FORCED ->
          throw refusal(word, "--state completed removes them with all other completed ones");
      case TIMED_OUT, ABORTED, AGENT_LOST ->
          throw refusal(word, "--state error removes them with all other failed ones");
      case CANCELED ->
          throw refusal(word, "--state completed removes canceled jobs with all completed ones");
      case ABANDONED, UNCOLLECTED, REOPENED ->
          throw refusal(
              word, "--uncollected-older-than removes all gathers that no lead has collected");
      case READY, SYNCING, OPEN, BLOCKED, DEADLOCK, OVERDUE ->
          throw CommandException.usage(
              "cleanup can only remove sync points that have ended, but --state is %s; use COMPLETED, ERROR or both"
                  .formatted(word));
    };
  }

  private static CommandException refusal(StateFilter word, String alternative) {
    return CommandException.usage(
        "cleanup --state cannot select only the %s sync points; %s".formatted(word, alternative));
  }

  /**
   * With {@code -q}, returns the exit code without a message. Nobody needs to act if the store does
   * not exist yet or another cleanup is running.
   */
  private ExitCode orSilent(ExitCode code, RuntimeException failure) {
    if (call.quiet()) {
      return code;
    }
    throw failure;
  }
}
