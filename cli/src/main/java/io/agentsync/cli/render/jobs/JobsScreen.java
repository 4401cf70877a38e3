package io.agentsync.cli.render.jobs;

import io.agentsync.cli.render.BriefErrors;
import io.agentsync.cli.render.ShortScopes;
import io.agentsync.cli.render.SyncPointMark;
import io.agentsync.cli.render.list.ListColumns;
import io.agentsync.cli.text.Table;
import io.agentsync.cli.text.TextStyle;
import io.agentsync.cli.text.TextWidth;
import io.agentsync.cli.text.TimeText;
import io.agentsync.cli.text.Tone;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.Percentiles;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Phrases;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jobs of a store, for people. The summary fits in 24 rows, however many jobs there are. */
record JobsScreen(JobList list, ShortScopes ids, Instant now, TextStyle style) {
  private static final int MOST_ROWS = 7;
  private static final int MOST_HEALTHY = 3;
  private static final int MOST_REASONS = 4;
  private static final int SLOWEST = 3;
  private static final int MOST_WRAPPED = 3;
  private static final int WIDTH_TO_WRAP = 80;
  private static final int LEAST_REASON = 30;

  /** The length of a generated ID. Beside a longer one, the times give way to the reason. */
  private static final int SHORT_ID = 12;

  /** Keeps a long error from filling a file or a mail. */
  private static final int WIDTH_OF_PIPE = 200;

  /** Returns what is wrong now, what is running, and what has ended. */
  List<String> summary(Optional<Duration> period) {
    List<String> lines = current();
    lines.add("");
    List<JobSummary> ended = list.ended();
    String heading =
        period
            .map(it -> "Last " + (it.equals(Duration.ofDays(1)) ? "24h" : TimeText.length(it)))
            .orElse("Ended");
    lines.addAll(
        style.wrap(
            style.paint(Tone.STRONG, heading + ": ")
                + style.plain(
                    ended.isEmpty()
                        ? "nothing has ended (--since goes further back)"
                        : tally(ended))));
    lines.addAll(reasons());
    if (ended.size() > 1) {
      lines.add(slowest(ended));
    }
    return lines;
  }

  /** Returns one row for each job. */
  List<String> rows() {
    Table table = new Table("OUTCOME", header(list.jobs()), "ENDED", "TOOK", "AT", "WHY");
    boolean longIds = list.jobs().stream().anyMatch(it -> ids.name(it.scope()).length() > SHORT_ID);
    for (JobSummary job : list.jobs()) {
      table.row(
          Table.cell(tone(job), symbol(job) + " " + job.outcome()),
          id(job),
          Table.cell(job.ended().map(it -> TimeText.ago(it, now)).orElse("-")),
          Table.cell(TimeText.exact(job.latestDuration(now))),
          at(job),
          whyCell("", job).atLeast(longIds ? LEAST_REASON : 36));
    }
    if (list.ended().isEmpty()) {
      table.hide("ENDED");
    }
    List<String> lines =
        new ArrayList<>(
            width() < 60 || longIds
                ? table.lines(style, "AT", "TOOK", "ENDED")
                : table.lines(style, "AT"));
    lines.add("");
    lines.addAll(style.wrap(style.plain(tally(list.jobs()))));
    return lines;
  }

  private List<String> current() {
    List<JobSummary> running = list.with(JobOutcome.RUNNING);
    List<JobSummary> wrong = running.stream().filter(JobSummary::needsAttention).toList();
    List<JobSummary> healthy = running.subList(wrong.size(), running.size());
    String state =
        running.isEmpty()
            ? "no job or run is in progress"
            : "%s in progress, %s %s attention"
                .formatted(
                    count(running),
                    wrong.isEmpty() ? "none" : String.valueOf(wrong.size()),
                    wrong.size() > 1 ? "need" : "needs");
    List<String> lines =
        new ArrayList<>(style.wrap(style.paint(Tone.STRONG, "Now: ") + style.plain(state)));

    // Many jobs with one reason must not hide the one job that has another.
    List<List<JobSummary>> rows =
        Stream.concat(
                wrong.size() > MOST_ROWS
                    ? JobList.byReason(wrong).stream()
                    : wrong.stream().map(List::of),
                healthy.stream().limit(MOST_HEALTHY).map(List::of))
            .limit(MOST_ROWS)
            .toList();
    if (!rows.isEmpty()) {
      lines.addAll(currentTable(rows, header(running)));
    }
    if (rows.size() < running.size()) {
      lines.addAll(hint("To list all %d, add --outcome running.".formatted(running.size())));
    }
    if (!list.outside().isEmpty()) {
      Explanation first = list.outside().get(0);
      lines.add(
          line(
              Tone.of(first.severity()),
              "Outside jobs: ",
              first.message().toString(),
              list.outside().size() > 1
                  ? " (and %d more)".formatted(list.outside().size() - 1)
                  : ""));
    }
    return lines;
  }

  private List<String> currentTable(List<List<JobSummary>> rows, String header) {
    Table table = new Table("", header, "AT", "FOR", "LEFT", "WHY");
    for (List<JobSummary> same : rows) {
      JobSummary job = same.get(0);
      table.row(
          Table.cell(tone(job), symbol(job)),
          id(job),
          at(job),
          Table.cell(
              TimeText.since(
                  job.at().flatMap(it -> Sleeps.skipSinceStart(it, now)).orElse(job.latestStart()),
                  now)),
          Table.cell(job.at().map(it -> ListColumns.left(it, now)).orElse("-")),
          whyCell(same.size() > 1 ? same.size() + style.times() : "", job).atLeast(LEAST_REASON));
    }
    // An error has a brief form. Any other reason ends with the agent's step, which a cut would
    // lose.
    boolean wraps =
        rows.size() <= MOST_WRAPPED
            && width() >= WIDTH_TO_WRAP
            && rows.stream().map(same -> same.get(0)).allMatch(this::isShortProse);
    return wraps ? table.wrapped(style) : table.lines(style, "LEFT", "AT", "FOR");
  }

  private boolean isShortProse(JobSummary job) {
    return job.why().map(it -> it.error().isEmpty()).orElse(true)
        && ids.name(job.scope()).length() <= ShortScopes.LONGEST
        && TextWidth.of(why(job, WIDTH_OF_PIPE)) < width();
  }

  /** The most frequent reason for another outcome is shown even if there are many failures. */
  private List<String> reasons() {
    List<List<JobSummary>> failed = list.reasons(JobOutcome.FAILED);
    List<List<JobSummary>> partial =
        Stream.of(JobOutcome.PARTIAL, JobOutcome.ABANDONED)
            .flatMap(it -> list.reasons(it).stream())
            .toList();
    List<List<JobSummary>> shown =
        Stream.concat(
                failed.stream().limit(partial.isEmpty() ? MOST_REASONS + 1 : MOST_REASONS),
                partial.stream())
            .limit(MOST_REASONS + 1)
            .toList();
    int digits = String.valueOf(shown.stream().mapToInt(List::size).max().orElse(0)).length();
    List<String> lines = new ArrayList<>();
    for (List<JobSummary> same : shown) {
      JobSummary latest = same.get(0);
      String number = String.valueOf(same.size());
      String start =
          " ".repeat(2 + digits - number.length())
              + number
              + style.times()
              + (latest.outcome() == JobOutcome.FAILED ? "" : latest.outcome() + ": ");
      String end =
          " ("
              + (same.size() > 1 ? "latest " : "")
              + (style.width().isEmpty()
                  ? ids.name(latest.scope())
                  : ids.besideReason(latest.scope()))
              + ")";
      lines.add(
          style.plain(start + sharedReason(same, width() - start.length() - end.length()) + end));
    }
    int rest = failed.size() + partial.size() - shown.size();
    if (rest > 0) {
      lines.addAll(
          hint(
              "For %s, add --outcome failed,partial,abandoned."
                  .formatted(Phrases.count(rest, "more reason"))));
    }
    return lines;
  }

  /** The workers that have the same error in different jobs may each have another input. */
  private static String sharedReason(List<JobSummary> same, int columns) {
    JobSummary latest = same.get(0);
    String error = latest.why().map(JobSummary.Why::error).orElse("");
    boolean differ =
        same.stream().map(it -> it.shownWhy().map(JobSummary.Why::agents)).distinct().count() > 1;
    if (!differ
        || error.isEmpty()
        || latest.at().isEmpty()
        || latest.why().equals(latest.shownWhy())) {
      return why(latest, columns);
    }
    String stage = "at " + latest.at().get().syncId() + ": ";
    return stage
        + BriefErrors.fitting(
            BriefErrors.withoutPackages(error), Math.max(1, columns - stage.length()));
  }

  private String slowest(List<JobSummary> ended) {
    List<JobSummary> sorted =
        ended.stream()
            .sorted(Comparator.comparing((JobSummary it) -> it.latestDuration(now)).reversed())
            .toList();
    Duration usual = Percentiles.median(ended.stream().map(it -> it.latestDuration(now)).toList());
    String median = " (median " + TimeText.exact(usual) + ")";
    List<String> jobs = new ArrayList<>();
    sorted.stream()
        .limit(SLOWEST)
        .forEach(
            it -> jobs.add(ids.name(it.scope()) + " " + TimeText.exact(it.latestDuration(now))));
    while (jobs.size() > 1 && ("Slowest: " + String.join(", ", jobs) + median).length() > width()) {
      jobs.removeLast();
    }
    return line(Tone.PLAIN, "Slowest: ", String.join(", ", jobs) + median, "");
  }

  /** Returns one line, whose middle part is cut to fit. */
  private String line(Tone tone, String start, String middle, String end) {
    return style.paint(
        tone,
        start
            + TextWidth.withoutEnd(middle, Math.max(1, width() - TextWidth.of(start + end)))
            + end);
  }

  private int width() {
    return style.width().orElse(WIDTH_OF_PIPE);
  }

  private List<String> hint(String text) {
    return style.wrap(style.paint(Tone.MUTED, "  " + text));
  }

  static String tally(List<JobSummary> jobs) {
    StringBuilder text = new StringBuilder(count(jobs));
    for (JobOutcome outcome : JobOutcome.values()) {
      long number = jobs.stream().filter(it -> it.outcome() == outcome).count();
      if (number > 0) {
        text.append(", ").append(number).append(' ').append(outcome);
      }
    }
    return text.toString();
  }

  private static String count(List<JobSummary> all) {
    long jobs = all.stream().filter(it -> it.scope().isJob()).count();
    return jobs == 0 || jobs == all.size()
        ? Phrases.count(all.size(), jobs == 0 ? "run" : "job")
        : all.size() + " jobs and runs";
  }

  private static String header(List<JobSummary> jobs) {
    return jobs.stream()
        .map(it -> it.scope().isJob() ? "JOB" : "RUN")
        .distinct()
        .sorted()
        .collect(Collectors.joining("/"));
  }

  private Table.Cell id(JobSummary job) {
    String name = ids.name(job.scope());
    return name.length() > ShortScopes.LONGEST
        ? Table.shortened(Tone.STRONG, name)
        : Table.cell(Tone.STRONG, name);
  }

  private static Table.Cell at(JobSummary job) {
    return Table.shortened(
            Tone.PLAIN, job.at().map(it -> job.scope().shortName(it.syncId())).orElse("-"))
        .atLeast(12);
  }

  private static Table.Cell whyCell(String start, JobSummary job) {
    return new Table.Cell(
        Tone.PLAIN,
        start + why(job, WIDTH_OF_PIPE),
        columns -> start + why(job, columns - start.length()));
  }

  private static String why(JobSummary job, int columns) {
    return job.shownWhy().map(it -> BriefErrors.fitting(it, job.scope(), columns)).orElse("-");
  }

  private String symbol(JobSummary job) {
    return job.urgency() == Severity.WARNING ? "!" : mark(job).symbol(style);
  }

  private static Tone tone(JobSummary job) {
    return job.needsAttention() ? Tone.of(job.urgency()) : mark(job).toneInList();
  }

  private static SyncPointMark mark(JobSummary job) {
    return switch (job.outcome()) {
      case RUNNING -> job.needsAttention() ? SyncPointMark.BLOCKED : SyncPointMark.SYNCING;
      case GOOD -> SyncPointMark.COMPLETED;
      case PARTIAL -> SyncPointMark.PARTIAL;
      case FAILED -> SyncPointMark.ERROR;
      case CANCELED -> SyncPointMark.CANCELED;
      case ABANDONED -> SyncPointMark.ABANDONED;
    };
  }
}
