package io.agentsync.model.report;

import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import io.agentsync.model.SyncFailedException;
import java.util.List;

/**
 * Says whether an agent's exception is its own, or comes from one of its waits. The exception of a
 * wait is stored with its class but without an error line, because the wait has its own cause.
 */
public enum FailureOrigin {
  OWN,
  /** Its wait has ended with an outcome that did not let it continue. */
  FAILED_WAIT,
  /** It has put a timeout of its own on the future of a wait. */
  GAVE_UP,
  /** Its command has exited, and an exit code does not show why. */
  UNKNOWN;

  private static final String TIMEOUT = "java.util.concurrent.TimeoutException";

  /** Reads the origin from what was stored with an agent's failure. */
  public static FailureOrigin of(ErrorDetail detail) {
    String root = detail.rootException().orElse("");
    if (root.equals(SyncFailedException.class.getName())) {
      return FAILED_WAIT;
    }
    return root.equals(TIMEOUT) && detail.errorLine().isEmpty() ? GAVE_UP : OWN;
  }

  /** Returns what to store for {@link #FAILED_WAIT}. */
  public static ErrorDetail failedWait() {
    return InternalModel.errorDetail("", "", false, SyncFailedException.class.getName(), List.of());
  }

  /** Returns what to store for {@link #GAVE_UP}. */
  public static ErrorDetail gaveUp(List<String> frames) {
    return InternalModel.errorDetail("", "", false, TIMEOUT, frames);
  }
}
