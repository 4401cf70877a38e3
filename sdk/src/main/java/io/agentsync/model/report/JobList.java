package io.agentsync.model.report;

import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The jobs and runs that are running, or have ended in a period.
 *
 * @param jobs the running ones, the most urgent and then the oldest first, followed by the others,
 *     the latest first
 * @param known all jobs and runs in the store and its history
 * @param outside the causes that need attention now outside all jobs and runs
 */
public record JobList(
    List<JobSummary> jobs, List<Scope> known, List<Explanation> outside, List<Problem> problems) {

  public JobList {
    jobs =
        jobs.stream()
            .sorted(
                Comparator.comparing((JobSummary it) -> it.urgency() != Severity.ERROR)
                    .thenComparing(it -> !it.needsAttention())
                    .thenComparing(it -> it.ended().orElse(Instant.MAX), Comparator.reverseOrder())
                    .thenComparing(JobSummary::started)
                    .thenComparing(JobSummary::id))
            .toList();
  }

  public List<JobSummary> with(JobOutcome outcome) {
    return jobs.stream().filter(it -> it.outcome() == outcome).toList();
  }

  public JobList only(Set<JobOutcome> outcomes) {
    return new JobList(
        jobs.stream().filter(it -> outcomes.contains(it.outcome())).toList(),
        known,
        outside,
        problems);
  }

  public List<JobSummary> ended() {
    return jobs.stream().filter(it -> it.ended().isPresent()).toList();
  }

  /** Groups the jobs with one outcome by their reason, the most frequent first. */
  public List<List<JobSummary>> reasons(JobOutcome outcome) {
    return byReason(with(outcome)).stream()
        .sorted(Comparator.comparingInt(same -> -same.size()))
        .toList();
  }

  /** Groups jobs by their reason and their urgency, and keeps their order. */
  public static List<List<JobSummary>> byReason(List<JobSummary> jobs) {
    Map<List<?>, List<JobSummary>> groups = new LinkedHashMap<>();
    for (JobSummary job : jobs) {
      groups
          .computeIfAbsent(
              List.of(job.urgency(), job.why().map(JobSummary.Why::key)), any -> new ArrayList<>())
          .add(job);
    }
    return List.copyOf(groups.values());
  }
}
