package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Outage;
import io.agentsync.model.CauseKind;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * An outage of the store during which a deadline passed. Only a process that was cut off can know
 * this, so it applies the rule itself.
 *
 * @param length how long the process is known to have been cut off
 * @param calling the agents of the process that were trying to arrive
 */
public record InterruptedStore(Duration length, Set<String> calling) {

  /** The causes that fit an agent that cannot reach the store just as well. */
  private static final Set<CauseKind> WEAKER =
      EnumSet.of(
          CauseKind.DEADLINE_PASSED,
          CauseKind.DEADLINE_NEAR,
          CauseKind.NEVER_STARTED,
          CauseKind.TIMEOUT_TOO_SHORT,
          CauseKind.SILENT,
          CauseKind.BUSY);

  /**
   * Returns the cause to store with the timeout: the outage, unless something is known to be wrong
   * with an agent that was not calling.
   *
   * @param found the cause that the store suggests
   */
  public RootCause ofTimeout(Optional<RootCause> found, Set<String> missing) {
    return found
        .filter(cause -> !WEAKER.contains(cause.kind()))
        .filter(cause -> Collections.disjoint(cause.agents(), calling))
        .orElseGet(() -> outage(missing));
  }

  private RootCause outage(Set<String> missing) {
    return RootCause.of(
        new Outage(length, NameList.of(missing.stream().filter(calling::contains).toList())),
        missing);
  }
}
