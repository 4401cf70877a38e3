package io.agentsync.cli.render;

import io.agentsync.cli.text.ScopeOption;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.ShellWord;
import java.util.Optional;

/** What the shell and the MCP tools tell an agent about its job. */
public final class JobText {
  private JobText() {}

  /** Returns whether a wait ended with its job. The cause of any other abort is an error. */
  public static boolean isCancellation(SyncOutcome outcome, Optional<Cause> cause) {
    return outcome == SyncOutcome.ABORTED
        && cause
            .filter(it -> it.kind() == CauseKind.ABORTED && it.severity() == Severity.INFO)
            .isPresent();
  }

  public static String canceled(Cancellation of) {
    return "Job %s was canceled by %s%s."
        .formatted(of.job(), of.actor(), of.reason().map(text -> " (" + text + ")").orElse(""));
  }

  /** Returns the command that reopens one gather, even if that gather has succeeded in part. */
  public static String reopen(String job, String gatherId) {
    return "sync-diag reopen " + ShellWord.of(gatherId) + ScopeOption.of(Scope.ofJob(job));
  }
}
