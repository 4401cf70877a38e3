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
        " \"sync-diag diagnose %1$s%2$s\", run on its store, or diagnoseSyncIssues(\"%1$s\") explains it."
            .formatted(
                result.syncId(),
                result.cause().flatMap(Cause::run).map(run -> " --run " + run).orElse("")));
  }

  /** Creates the exception with a way out, which ends its message. */
  public SyncFailedException(SyncResult result, String advice) {
    super(message(result) + (endsWithCommand(result) ? "\n" + advice.strip() : advice));
    this.result = result;
  }

  /** Returns the result, with the missing agents and the payloads of the others. */
  public SyncResult result() {
    return result;
  }

  /** A command has to end its line, so that it can be pasted. */
  private static boolean endsWithCommand(SyncResult result) {
    return result
        .cause()
        .flatMap(cause -> cause.remedies().stream().findFirst())
        .filter(remedy -> !remedy.command().isEmpty())
        .isPresent();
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
