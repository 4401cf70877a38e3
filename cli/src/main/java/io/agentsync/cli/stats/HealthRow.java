package io.agentsync.cli.stats;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;

/** The words for a health problem, or for several that share a row. */
public record HealthRow(Kind kind, String id, Scope scope, String reason, boolean program) {

  /** Describes one problem, with the time that agents have waited because of it. */
  public static HealthRow of(HealthProblem problem, Instant now) {
    String effect =
        problem.cause().map(cause -> CauseLines.effect(cause, now, ShownNames.STORED)).orElse("");
    return new HealthRow(
        problem.kind(),
        problem.name(),
        problem.scope(),
        problem.message() + effect,
        problem.kind() == Kind.AGENT && Programs.standsForProgram(problem.id()));
  }

  /** Returns what is wrong with which sync point or agent. */
  public String sentence() {
    return noun() + " " + id + ": " + reason;
  }

  /** Does the same for people, who know a job's program, but not the agent that stands for it. */
  public String sentence(ShownNames names) {
    return program ? "job %s: %s".formatted(shownId(), shownReason()) : names.inText(sentence());
  }

  String shownNoun() {
    return program ? "job" : noun();
  }

  String shownId() {
    return program ? scope.id() : id;
  }

  String shownReason() {
    return program ? "its program " + reason : reason;
  }

  private String noun() {
    return kind == Kind.AGENT ? "agent" : "sync point";
  }

  String plain() {
    return PlainLine.of("unhealthy", label(), id, reason);
  }

  JsonFields json() {
    return new JsonFields()
        .put("kind", label())
        .put("id", id)
        .put("reason", reason)
        .all(ModelFields.job(scope));
  }

  private String label() {
    return kind == Kind.AGENT ? "agent" : "syncPoint";
  }
}
