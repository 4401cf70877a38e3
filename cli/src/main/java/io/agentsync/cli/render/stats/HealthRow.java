package io.agentsync.cli.render.stats;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.Incident;
import io.agentsync.model.report.SameReason;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** The words for a health problem, or for several that share a row. */
public record HealthRow(Kind kind, Text id, Scope scope, Text reason, boolean program) {

  private static final int MOST_ERRORS = 3;
  private static final int LONGEST_ERROR = 200;

  /** Describes one problem, with the time that agents have waited because of it. */
  public static HealthRow of(HealthProblem problem, Instant now) {
    String effect =
        problem.explanation().map(it -> CauseLines.effect(it, now, ShownNames.STORED)).orElse("");
    String runningAgain =
        problem
            .explanation()
            .flatMap(Explanation::runningAgain)
            .map(it -> ", running again for " + Phrases.time(it))
            .orElse("");
    return new HealthRow(
        problem.kind(),
        problem.name(),
        problem.scope(),
        Text.of(problem.message(), runningAgain, effect),
        problem.kind() == Kind.AGENT && Programs.standsForProgram(problem.id()));
  }

  /** Returns what is wrong with which sync point or agent. */
  public String sentence() {
    return sentence(ShownNames.STORED, noun(), id, reason);
  }

  /** Does the same for people, who know a job's program, but not the agent that stands for it. */
  public String sentence(ShownNames names) {
    return sentence(names, shownNoun(), shownId(), shownReason());
  }

  private static String sentence(ShownNames names, String noun, Text id, Text reason) {
    return names.show(Text.format("%s %s: %s", noun, id, reason)).toString();
  }

  /** Returns the first few different errors of an incident on one line, each after a semicolon. */
  public static String errors(Incident incident, ShownNames names) {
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

  String shownNoun() {
    return program ? "job" : noun();
  }

  Text shownId() {
    return program ? Text.of(scope.id()) : id;
  }

  Text shownReason() {
    return program ? Text.of("its program ", reason) : reason;
  }

  private String noun() {
    return kind.noun();
  }

  String plain() {
    return PlainLine.of("unhealthy", label(), id.toString(), reason.toString());
  }

  JsonFields json() {
    return new JsonFields()
        .put("kind", label())
        .put("id", id.toString())
        .put("reason", reason.toString())
        .all(ModelFields.job(scope));
  }

  private String label() {
    return kind == Kind.SYNC_POINT ? "syncPoint" : kind.noun();
  }
}
