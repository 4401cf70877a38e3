package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Paused;
import io.agentsync.model.CauseKind;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * A waiting process that did not run while its deadline passed. Only that process can know this, so
 * it applies the rule itself.
 *
 * @param length how long the process did not run
 */
public record PausedProcess(Duration length) {

  /** A pause shorter than this fraction of the wait does not explain why the wait failed. */
  private static final int SMALLEST_SHARE = 10;

  /** The causes that say little more than that an agent did not arrive in time. */
  private static final Set<CauseKind> WEAKER =
      EnumSet.of(CauseKind.DEADLINE_PASSED, CauseKind.NEVER_STARTED, CauseKind.TIMEOUT_TOO_SHORT);

  /**
   * Returns the cause to store with the timeout: the pause, unless something is known to be wrong
   * with a missing agent.
   *
   * @param found the cause that the store suggests
   * @param paused the agents that waited in this process
   * @param waited the time from the first arrival until now
   */
  public Optional<RootCause> ofTimeout(
      Optional<RootCause> found, Set<String> paused, Set<String> missing, Duration waited) {
    if (paused.isEmpty()
        || length.multipliedBy(SMALLEST_SHARE).compareTo(waited) < 0
        || found.filter(cause -> !WEAKER.contains(cause.kind())).isPresent()) {
      return found;
    }
    return Optional.of(RootCause.of(new Paused(length, NameList.of(missing)), paused));
  }
}
