package io.agentsync.model;

import java.util.Set;

/** Thrown to an agent that cannot continue, since its generation has failed. */
public class SyncFailedException extends AgentSyncException {
  private static final long serialVersionUID = 1L;

  private final transient SyncResult result;

  /** Creates the exception for a result that is no success. */
  public SyncFailedException(SyncResult result) {
    this(
        result,
        " \"sync-diag diagnose %1$s\", run on its store, or diagnoseSyncIssues(\"%1$s\") explains it."
            .formatted(result.syncId()));
  }

  /** Creates the exception with a way out, which ends its message. */
  public SyncFailedException(SyncResult result, String advice) {
    super(message(result) + advice);
    this.result = result;
  }

  /** Returns the result, with the missing agents and the payloads of the others. */
  public SyncResult result() {
    return result;
  }

  private static String message(SyncResult result) {
    Set<String> missing = result.missing();
    return "%s (generation %d) ended with %s%s%s.%s"
        .formatted(
            result.syncId(),
            result.generation(),
            result.outcome(),
            missing.isEmpty() ? "" : " without " + String.join(", ", missing),
            result
                .reason()
                .filter(reason -> result.cause().isEmpty())
                .map(reason -> ": " + reason)
                .orElse(""),
            result.cause().map(cause -> "\n" + String.join("\n", cause.summary())).orElse(""));
  }
}
