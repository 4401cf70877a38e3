package io.agentsync.cli.render;

import io.agentsync.cli.text.Tone;
import io.agentsync.model.Cause;
import io.agentsync.model.Finding;
import io.agentsync.model.Severity;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.text.Phrases;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;

/**
 * The numbers of errors and warnings among causes and findings.
 *
 * @param waiting whether any agent is waiting, healthy or not
 */
record Verdict(long errors, long warnings, boolean waiting) {

  static Verdict of(Collection<Finding> findings) {
    return new Verdict(count(findings, Severity.ERROR), count(findings, Severity.WARNING), false);
  }

  /** Counts causes, and the findings that none of them explains. */
  static Verdict of(Collection<Cause> causes, Collection<WaitDiagnosis> diagnoses) {
    List<Severity> severities = new ArrayList<>(causes.stream().map(Cause::severity).toList());
    for (WaitDiagnosis diagnosis : diagnoses) {
      diagnosis.unexplained().forEach(finding -> severities.add(finding.severity()));
    }
    return new Verdict(
        Collections.frequency(severities, Severity.ERROR),
        Collections.frequency(severities, Severity.WARNING),
        causes.stream().anyMatch(cause -> !cause.over()));
  }

  boolean healthy() {
    return errors == 0 && warnings == 0;
  }

  String word() {
    return healthy() ? "HEALTHY" : "UNHEALTHY";
  }

  /** Returns the verdict, such as {@code UNHEALTHY: 2 errors, 1 warning}. */
  String sentence() {
    if (!healthy()) {
      return word() + ": " + Phrases.counts(errors, "error", warnings, "warning");
    }
    // A hung agent can look just like a slow one, so an open wait is never called healthy.
    return waiting ? "Still waiting, with no errors or warnings" : word();
  }

  Tone tone() {
    return !healthy() ? Tone.BAD : waiting ? Tone.WAITING : Tone.GOOD;
  }

  private static long count(Collection<Finding> findings, Severity severity) {
    return findings.stream().filter(finding -> finding.severity() == severity).count();
  }
}
