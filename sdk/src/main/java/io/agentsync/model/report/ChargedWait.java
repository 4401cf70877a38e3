package io.agentsync.model.report;

import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One wait, and what each agent has cost the others there. The attempts at a phase are one wait.
 *
 * @param charges the time that others have waited for each agent, without zeros
 * @param unattended for how long nobody was waiting, because those that had been were killed
 */
public record ChargedWait(Heading heading, Map<String, Duration> charges, Duration unattended) {

  /** How a wait has ended, as far as its outcome does not say so. */
  public enum Close {
    /** It has succeeded without an operator. */
    PASSED,
    /** It has succeeded after an operator has excused an agent. */
    EXCUSED,
    /** An operator has repaired it in another way. */
    REPAIRED,
    FAILED,
    GIVEN_UP,
    /** Its last arrival was withdrawn because that process had died (SP-26). */
    DIED_OUT,
    OPEN
  }

  /**
   * Everything about a wait that does not depend on who was alive.
   *
   * @param generation the number of its last attempt
   * @param ended when it was over; empty while it is open
   * @param incident whether it has failed, or an operator has repaired it
   * @param reason what an operator has said about a repair
   */
  public record Heading(
      ScopedName name,
      long generation,
      Optional<Long> round,
      Instant began,
      Optional<Instant> ended,
      Duration length,
      Optional<SyncOutcome> outcome,
      Close close,
      boolean incident,
      Optional<CauseKind> cause,
      Optional<String> reason) {

    Heading because(CauseKind kind) {
      return new Heading(
          name,
          generation,
          round,
          began,
          ended,
          length,
          outcome,
          close,
          incident,
          Optional.of(kind),
          reason);
    }
  }

  public ChargedWait with(Map<String, Duration> otherCharges) {
    return new ChargedWait(heading, otherCharges, unattended);
  }

  public ChargedWait because(CauseKind kind) {
    return new ChargedWait(heading.because(kind), charges, unattended);
  }

  /** Returns whether most of its time has passed while all of its waiters were dead. */
  public boolean isOutage() {
    return unattended.multipliedBy(2).compareTo(heading.length) > 0;
  }

  /** Returns the agents that have cost at least half as much as the worst. An outage has none. */
  public Set<String> waitedFor() {
    Set<String> agents = new TreeSet<>();
    if (!charges.isEmpty() && !isOutage()) {
      Duration least = Collections.max(charges.values()).dividedBy(2);
      charges.keySet().stream()
          .filter(it -> charges.getOrDefault(it, Duration.ZERO).compareTo(least) >= 0)
          .forEach(agents::add);
    }
    return agents;
  }
}
