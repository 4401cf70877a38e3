package io.agentsync.cli.render.diagnose;

import io.agentsync.cli.text.Tone;
import io.agentsync.model.Cause;
import io.agentsync.model.Finding;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Health;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The numbers of errors and warnings among causes and findings.
 *
 * @param waiting whether any agent is waiting, healthy or not
 * @param stopped the steps and fan-outs that were stopped before their end, the latest first
 */
record Verdict(long errors, long warnings, boolean waiting, List<WaitStatus> stopped) {

  Verdict(long errors, long warnings, boolean waiting) {
    this(errors, warnings, waiting, List.of());
  }

  static Verdict of(Collection<Finding> findings) {
    return new Verdict(count(findings, Severity.ERROR), count(findings, Severity.WARNING), false);
  }

  /** Counts causes, and the findings that none of them explains. */
  static Verdict of(Collection<Cause> causes, Collection<WaitDiagnosis> diagnoses) {
    List<Severity> severities = new ArrayList<>(causes.stream().map(Cause::severity).toList());
    for (WaitDiagnosis diagnosis : diagnoses) {
      diagnosis.unexplained().forEach(finding -> severities.add(finding.severity()));
    }
    List<Cause> current = causes.stream().filter(it -> !it.over()).toList();
    List<WaitStatus> stopped =
        diagnoses.stream()
            .map(WaitDiagnosis::point)
            .filter(it -> it.stage().isPresent() && it.standing() == WaitStatus.Standing.ABANDONED)
            .filter(it -> current.stream().anyMatch(cause -> cause.concerns(it.status())))
            .sorted(
                Comparator.comparing((WaitStatus it) -> it.gather().orElseThrow().changedAt())
                    .reversed())
            .toList();
    return new Verdict(
        Collections.frequency(severities, Severity.ERROR),
        Collections.frequency(severities, Severity.WARNING),
        current.stream()
            .anyMatch(cause -> stopped.stream().noneMatch(it -> cause.concerns(it.status()))),
        stopped);
  }

  /** Returns the verdict of the health check, with what this one knows of the waits. */
  Verdict counting(Health health) {
    return new Verdict(health.errors(), health.warnings(), waiting, stopped);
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
      return Health.summary(errors, warnings);
    }
    // A hung agent can look just like a slow one, so an open wait is never called healthy.
    if (waiting) {
      return "Still waiting, with no errors or warnings";
    }
    if (stopped.isEmpty()) {
      return word();
    }
    WaitStatus latest = stopped.get(0);
    GatherStatus gather = latest.gather().orElseThrow();
    return "%s of job %s was stopped with %d of %d done. To continue, run the same command again."
        .formatted(
            latest.status().syncId(),
            latest.scope().id(),
            gather.succeeded().size(),
            latest.stage().orElseThrow().workers().size());
  }

  Tone tone() {
    return !healthy() ? Tone.BAD : waiting || !stopped.isEmpty() ? Tone.WAITING : Tone.GOOD;
  }

  private static long count(Collection<Finding> findings, Severity severity) {
    return findings.stream().filter(finding -> finding.severity() == severity).count();
  }
}
