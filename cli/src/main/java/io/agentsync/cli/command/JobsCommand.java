package io.agentsync.cli.command;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.DurationConverter;
import io.agentsync.cli.invocation.ExitCode;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.Subcommand;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.render.jobs.JobsReport;
import io.agentsync.cli.text.TimeText;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Sums up or lists the jobs and runs of a store. */
@Command(
    name = "jobs",
    aliases = "--jobs",
    description = "Show which jobs and runs are stuck, running or finished.",
    footer =
        """
        The summary starts with what needs attention now and what is running. It then counts the
        jobs that have ended, including those that have been cleaned up, groups their failures by
        reason, and names the slowest. A job is partial if a gather has met only its minimum.
        JSON and `-o plain` call a completed job GOOD, and --outcome accepts that word too.

        Long IDs are shortened to unique prefixes, which `explain --job` accepts. JSON and
        `-o plain` list every job with its full ID. The plain fields are the ID, job or run,
        outcome, current severity, start, end, seconds, sync point and reason.

        Exits with 0 even if jobs have failed. For monitoring, use `stats --check`.
        """)
final class JobsCommand extends Subcommand<ExitCode> {
  @Option(
      names = "--since",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Include the jobs that have ended within DURATION (default: 24h).")
  Optional<Duration> since = Optional.empty();

  @Option(
      names = "--outcome",
      split = ",",
      paramLabel = "OUTCOME",
      converter = FilterWords.OfOutcome.class,
      description = "List the jobs with these outcomes: ${COMPLETION-CANDIDATES}.")
  Set<JobOutcome> outcomes = Set.of();

  @Option(names = "--all", description = "List the jobs of every outcome instead of the summary.")
  boolean all;

  JobsCommand(Invocation call) {
    super(call);
  }

  @Override
  public ExitCode call() {
    if (all && !outcomes.isEmpty()) {
      throw CommandException.usage("jobs accepts --outcome or --all, but not both");
    }
    try (AgentSynchronizer synchronizer = call.store().openForVerdict()) {
      boolean named = call.scope().run().isPresent();
      Instant now = call.now();
      // A job that the user has named is shown however old it is.
      Optional<Duration> asked =
          named || since.isPresent() ? since : Optional.of(Duration.ofDays(1));
      Optional<Instant> from = asked.flatMap(it -> DurationConverter.startOf(it, now));
      Optional<Duration> period = from.isPresent() ? asked : Optional.empty();
      JobList found = call.admin().reports().jobs().since(from.orElse(Instant.MIN));
      JobList list = outcomes.isEmpty() ? found : found.only(outcomes);
      boolean summarize = !all && outcomes.isEmpty() && !named;
      call.answers()
          .print(new JobsReport(synchronizer.location(), call.now(), period, list, summarize));
      if (list.known().isEmpty()) {
        call.messages()
            .printNote(
                Text.format(
                    "No jobs or runs in %s. For other sync points, run `%s`.",
                    synchronizer.location(), call.command(Scope.NONE, "list")));
      } else if (list.jobs().isEmpty() && !summarize) {
        call.messages()
            .printNote(
                "No matching jobs or runs in %s%s"
                    .formatted(
                        synchronizer.location(),
                        period
                            .map(it ->
                                " within " + TimeText.length(it) + "; --since goes further back")
                            .orElse("")));
      } else if (named && !call.hasJobOption()) {
        call.messages()
            .printNote("Showing only %s %s.".formatted(call.scope().noun(), call.scope().id()));
      }
      suggestNext(list);
      return call.messages().printProblems(list.problems());
    }
  }

  private void suggestNext(JobList list) {
    Optional<JobSummary> stuck =
        list.jobs().stream().filter(JobSummary::needsAttention).findFirst();
    if (stuck.isEmpty() && !list.outside().isEmpty()) {
      call.messages().printNext(Scope.NONE, "diagnose", list.outside().get(0).syncId());
      return;
    }
    stuck
        .or(() -> list.with(JobOutcome.FAILED).stream().findFirst())
        .or(() -> list.jobs().stream().findFirst())
        .ifPresent(job ->
            call.messages()
                .printNext(
                    new Scope(
                        Optional.of(new ShortScopes(list.known()).name(job.scope())),
                        job.scope().isJob()),
                    job.needsAttention() && job.at().isPresent() ? "diagnose" : "explain"));
  }
}
