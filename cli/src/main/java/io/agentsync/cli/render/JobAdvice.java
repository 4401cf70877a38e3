package io.agentsync.cli.render;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;

/** What the shell and the MCP tools tell an agent about its job. */
public final class JobAdvice {
  private JobAdvice() {}

  public static String canceled(Cancellation of) {
    return "Job %s was canceled by %s%s."
        .formatted(of.job(), of.actor(), of.reason().map(text -> " (" + text + ")").orElse(""));
  }

  /** Returns the command that gives a gather a new attempt after its end. */
  public static Text nextAttempt(String job, GatherStatus ended) {
    return Audience.ANYONE.line(Action.nextAttempt(Scope.ofJob(job), ended, false));
  }

  /** Returns the command that reopens one gather, even if that gather has succeeded in part. */
  public static Text reopen(String job, String gatherId) {
    return Text.syncDiag(Scope.ofJob(job), "reopen", gatherId);
  }

  /** Returns the command that saves the results of a gather in files. */
  public static Text saveResults(Scope scope, String gatherId) {
    return Text.of(Text.syncDiag(scope, "wait", gatherId), " --results-dir results");
  }
}
