package io.agentsync.cli.stats;

import io.agentsync.cli.render.CauseLines;
import io.agentsync.cli.render.ModelFields;
import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.PlainLine;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.HealthProblem.Kind;
import io.agentsync.model.text.Scope;
import java.time.Instant;

/** The words for a health problem, or for several that share a row. */
public record HealthRow(Kind kind, String id, Scope scope, String reason) {

  /** Describes one problem, with the time that agents have waited because of it. */
  public static HealthRow of(HealthProblem problem, Instant now) {
    String effect = problem.cause().map(cause -> CauseLines.effect(cause, now)).orElse("");
    return new HealthRow(
        problem.kind(), problem.name(), problem.scope(), problem.message() + effect);
  }

  /** Returns what is wrong with which sync point or agent. */
  public String sentence() {
    return noun() + " " + id + ": " + reason;
  }

  String noun() {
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
