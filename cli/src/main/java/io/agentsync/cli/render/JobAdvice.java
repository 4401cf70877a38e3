package io.agentsync.cli.render;

import io.agentsync.cli.text.ScopeOption;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.ShellWord;

/** What the shell and the MCP tools tell an agent about its job. */
public final class JobAdvice {
  private JobAdvice() {}

  public static String canceled(Cancellation of) {
    return "Job %s was canceled by %s%s."
        .formatted(of.job(), of.actor(), of.reason().map(text -> " (" + text + ")").orElse(""));
  }

  /** Returns the command that gives a gather a new attempt after its end. */
  public static String nextAttempt(String job, GatherStatus ended) {
    return Audience.ANYONE.line(Action.nextAttempt(Scope.ofJob(job), ended, false));
  }

  /** Returns the command that reopens one gather, even if that gather has succeeded in part. */
  public static String reopen(String job, String gatherId) {
    return "sync-diag reopen " + ShellWord.of(gatherId) + ScopeOption.of(Scope.ofJob(job));
  }

  /** Returns the command that saves the results of a gather in files. */
  public static String saveResults(Scope scope, String gatherId) {
    return "sync-diag wait %s%s --results-dir results"
        .formatted(ShellWord.of(gatherId), ScopeOption.of(scope));
  }
}
