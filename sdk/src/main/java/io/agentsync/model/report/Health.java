package io.agentsync.model.report;

import io.agentsync.model.Severity;
import io.agentsync.model.text.Phrases;
import java.util.List;

/**
 * The verdict on a store, which every screen and format shows.
 *
 * @param incidents the problems that count, with a problem of the store itself first
 * @param muted the problems that do not count for now: an agent has only just stopped, or a problem
 *     of the store explains them. They have not been resolved either.
 * @param forgotten the failures that no longer count, because a later run has succeeded
 * @param unreadable how many parts of the store cannot be read, each of which is an error
 */
public record Health(
    List<Incident> incidents, List<Incident> muted, List<Incident> forgotten, int unreadable) {

  public static final Health HEALTHY = new Health(List.of(), List.of(), List.of(), 0);

  public List<HealthProblem> problems() {
    return incidents.stream().map(Incident::problem).toList();
  }

  public boolean healthy() {
    return incidents.isEmpty() && unreadable == 0;
  }

  public long errors() {
    return count(Severity.ERROR) + unreadable;
  }

  public long warnings() {
    return count(Severity.WARNING);
  }

  private long count(Severity severity) {
    return incidents.stream().filter(it -> it.problem().severity() == severity).count();
  }

  /** Returns {@code HEALTHY}, or words such as {@code UNHEALTHY: 2 errors, 1 warning}. */
  public String summary() {
    return summary(errors(), warnings());
  }

  public static String summary(long errors, long warnings) {
    return errors == 0 && warnings == 0
        ? "HEALTHY"
        : "UNHEALTHY: " + Phrases.counts(errors, "error", warnings, "warning");
  }

  /** Returns the problems that no cause of a wait describes. */
  public List<HealthProblem> besidesCauses() {
    return problems().stream().filter(it -> it.explanation().isEmpty()).toList();
  }
}
