package io.agentsync.model.report;

import io.agentsync.model.Severity;
import io.agentsync.model.text.Phrases;
import java.util.Collections;
import java.util.List;

/**
 * The numbers of errors and warnings, from which every format takes its verdict and its exit code.
 *
 * @param unreadable how many of the errors are parts of the store that cannot be read
 */
public record Tally(long errors, long warnings, long unreadable) {
  public static final Tally HEALTHY = new Tally(0, 0, 0);

  public static Tally of(List<HealthProblem> problems, long unreadable) {
    List<Severity> all =
        problems.stream().filter(HealthProblem::counts).map(HealthProblem::severity).toList();
    return new Tally(
        Collections.frequency(all, Severity.ERROR) + unreadable,
        Collections.frequency(all, Severity.WARNING),
        unreadable);
  }

  /** Returns the severity of the worst problem in what could be read, or else {@code INFO}. */
  public Severity worstKnown() {
    return errors > unreadable ? Severity.ERROR : warnings > 0 ? Severity.WARNING : Severity.INFO;
  }

  public long problems() {
    return errors + warnings;
  }

  public boolean healthy() {
    return problems() == 0;
  }

  public String word() {
    return healthy() ? "HEALTHY" : "UNHEALTHY";
  }

  /** Returns {@code HEALTHY}, or words such as {@code UNHEALTHY: 2 errors, 1 warning}. */
  public String summary() {
    return healthy()
        ? word()
        : word() + ": " + Phrases.counts(errors, "error", warnings, "warning");
  }
}
