package io.agentsync.cli.stats;

import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.FreeText;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** Words the errors behind an incident, for cron's mail and the monitor's notification. */
public final class IncidentErrors {

  private static final int MOST_ERRORS = 3;
  private static final int LONGEST_ERROR = 200;

  private IncidentErrors() {}

  /** Returns the first few different errors on one line, each after a semicolon. */
  public static String of(Incident incident, ShownNames names) {
    Set<String> shown = new HashSet<>();
    return incident.errors().entrySet().stream()
        .filter(it -> shown.add(SameReason.ofError(it.getValue(), incident.run())))
        .limit(MOST_ERRORS)
        .map(
            it ->
                "; %s%s"
                    .formatted(
                        incident.problem().kind() == Kind.AGENT
                            ? ""
                            : names.inTable(incident.run(), it.getKey()) + ": ",
                        FreeText.truncate(it.getValue(), LONGEST_ERROR).replaceAll("\\s+", " ")))
        .collect(Collectors.joining());
  }
}
