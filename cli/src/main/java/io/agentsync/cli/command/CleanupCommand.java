package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.render.CleanupSummary;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.SyncState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes ended sync points, stale agents, and files that dead processes left. */
@Command(
    name = "cleanup",
    aliases = "--cleanup",
    description = "Remove completed sync points; on request also failed ones.",
    footer = "Open sync points stay; those that are overdue are ended.")
final class CleanupCommand extends Mode<ExitCode> {

  @Option(
      names = "--older-than",
      paramLabel = "D",
      defaultValue = "0s",
      converter = DurationConverter.Age.class,
      description = "Minimum time since the end, such as 7d (default: 0s).")
  Duration olderThan = Duration.ZERO;

  @Option(
      names = "--state",
      split = ",",
      paramLabel = "S",
      defaultValue = "completed",
      description = "completed, error or both, separated by a comma (default: ${DEFAULT-VALUE}).")
  Set<SyncState> states = Set.of();

  @Option(
      names = "--stale-agents",
      arity = "0..1",
      fallbackValue = "24h",
      paramLabel = "D",
      converter = DurationConverter.Age.class,
      description =
          "Also remove agents without a heartbeat for D (default: ${FALLBACK-VALUE}), unless they"
              + " may be alive.")
  Optional<Duration> staleAgents = Optional.empty();

  @Option(
      names = "--history-older-than",
      paramLabel = "D",
      converter = DurationConverter.Age.class,
      description =
          "Minimum age of history to delete (default: 30d). For a run: time since its last"
              + " activity.")
  Optional<Duration> historyOlderThan = Optional.empty();

  @Option(names = "--dry-run", description = "Show what would be removed without removing it.")
  boolean dryRun;

  CleanupCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    AgentSynchronizer opened;
    try {
      opened = call.open();
    } catch (CommandException e) {
      return orSilent(e.code(), e);
    }
    CleanupOptions options =
        new CleanupOptions(olderThan, states, staleAgents, historyOlderThan, dryRun);
    try (AgentSynchronizer synchronizer = opened) {
      CleanupReport cleanup = synchronizer.admin().cleanup(options);
      // Under cron each line becomes a mail, but the result of a dry run is always wanted.
      call.print(new CleanupSummary(synchronizer.location(), cleanup), dryRun);
      cleanup.warnings().forEach(warning -> call.printNote("Warning: " + warning));
      return call.printProblems(cleanup.problems());
    } catch (StoreBusyException e) {
      return orSilent(ExitCode.BUSY, e);
    }
  }

  /**
   * With {@code -q}, returns the code only: no person has to do anything if there is no store yet,
   * or another cleanup is at work.
   */
  private ExitCode orSilent(ExitCode code, RuntimeException failure) {
    if (call.quiet()) {
      return code;
    }
    throw failure;
  }
}
