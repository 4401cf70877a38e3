package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.Cause;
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
  public Optional<CauseFacts> ofTimeout(
      Optional<CauseFacts> found, Set<String> paused, Set<String> missing, Duration waited) {
    if (paused.isEmpty()
        || length.multipliedBy(SMALLEST_SHARE).compareTo(waited) < 0
        || found.filter(cause -> !WEAKER.contains(cause.kind())).isPresent()) {
      return found;
    }
    return Optional.of(
        CauseFacts.of(CauseKind.STOPPED, paused)
            .with(Fact.PAUSED, length.toMillis())
            .with(Fact.NAMES, missing)
            .shortened());
  }

  /** Returns a cause as this process's agents get it, whichever process stored it. */
  public Cause forItsAgents(Cause cause) {
    String note = "this process did not run for " + Phrases.time(length);
    return new Cause(
        cause.kind(),
        cause.severity(),
        cause.run(),
        cause.agents(),
        cause.blocked(),
        cause.syncIds(),
        cause.syncId(),
        cause.since(),
        cause.over(),
        cause.message(),
        cause.message().endsWith(didNotRun(Phrases.time(length)))
            ? cause.evidence().replaceFirst("^(its|their) process", "this process")
            : "%s; also, %s, during which the deadline passed".formatted(cause.evidence(), note),
        cause.waits(),
        cause.remedies());
  }

  static Wording wording(CauseText text) {
    String message = text.agents() + didNotRun(text.length(Fact.PAUSED));
    String evidence =
        "%s process was suspended or paused, for example by Ctrl-Z or a long garbage collection, and the deadline passed meanwhile%s"
            .formatted(text.agree("its", "their"), text.say("; still missing: %s", Fact.NAMES));
    String advice = "Find out what paused " + text.agents();
    return new Wording(message, evidence, advice);
  }

  private static String didNotRun(String length) {
    return " did not run for " + length;
  }
}
