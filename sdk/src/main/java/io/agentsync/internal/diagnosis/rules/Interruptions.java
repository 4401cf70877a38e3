package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Outage;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Paused;
import io.agentsync.model.CauseKind;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * Rules for a deadline that passed while the waiting process was paused or cut off from the store.
 * Only that process can know this, so it applies them itself to the cause that the store suggests.
 */
public final class Interruptions {

  /** A pause shorter than this fraction of the wait does not explain why the wait failed. */
  private static final int SMALLEST_SHARE = 10;

  private Interruptions() {}

  /**
   * Returns the pause as the cause, unless something is known to be wrong with a missing agent.
   * That cause is {@code STOPPED}, and is about the waiting agents.
   *
   * @param paused the agents that waited in this process
   */
  public static Optional<RootCause> ofPause(
      Duration pause,
      Duration waited,
      Optional<RootCause> found,
      Set<String> paused,
      Set<String> missing) {
    return paused.isEmpty()
            || pause.multipliedBy(SMALLEST_SHARE).compareTo(waited) < 0
            || found.filter(it -> !isOnlyLate(it)).isPresent()
        ? found
        : Optional.of(RootCause.of(new Paused(pause, NameList.of(missing)), paused));
  }

  /**
   * Returns the same for an outage, which also silences heartbeats.
   *
   * @param calling the agents of this process that were trying to arrive
   */
  public static RootCause ofOutage(
      Duration outage, Optional<RootCause> found, Set<String> calling, Set<String> missing) {
    NameList cutOff = NameList.of(missing.stream().filter(calling::contains).toList());
    return found
        .filter(it -> !isOnlyLate(it) && it.kind() != CauseKind.SILENT)
        .filter(it -> Collections.disjoint(it.agents(), calling))
        .orElseGet(() -> RootCause.of(new Outage(outage, cutOff), missing));
  }

  private static boolean isOnlyLate(RootCause cause) {
    return switch (cause.kind()) {
      case BUSY, DEADLINE_NEAR, DEADLINE_PASSED, NEVER_STARTED, TIMEOUT_TOO_SHORT ->
          cause.failures().isEmpty();
      default -> false;
    };
  }
}
