package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Barrier.Withdrawal;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.WithdrawalReason.GaveUp;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The waits in one generation that their callers have given up, and the cause that they have left
 * (SP-6, SP-21). This is only for reports, and decides no outcome.
 */
public final class GivenUpWaits {
  /** A caller that polls is back within this time. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

  private final Map<String, Duration> waited = new TreeMap<>();
  private Moment last;
  private @Nullable GaveUp cause;

  /** The agents that were missing when the cause was stored, and have not arrived since. */
  private Set<String> missing = new HashSet<>();

  GivenUpWaits(Moment first) {
    last = first;
  }

  /**
   * Notes a withdrawal.
   *
   * @param earlier the same agent's previous one, with which it may overlap
   */
  void add(String agent, Withdrawal withdrawal, Optional<Withdrawal> earlier) {
    Duration length = withdrawal.arrived().elapsedUntil(withdrawal.at());
    Duration sinceEarlier = earlier.map(it -> it.at().elapsedUntil(withdrawal.at())).orElse(length);
    waited.merge(agent, length.compareTo(sinceEarlier) < 0 ? length : sinceEarlier, Duration::plus);
    last = withdrawal.at();
  }

  /** Keeps the cause that was found last. */
  void explain(GaveUp found, Set<String> missingNow) {
    if (cause == null || !found.foundAt().isBefore(cause.foundAt())) {
      cause = found;
      missing = new HashSet<>(missingNow);
    }
  }

  void noteArrival(String agent) {
    if (cause != null && missing.remove(agent)) {
      cause = cause.afterArrivalOf(Set.of(agent)).orElse(null);
    }
  }

  /**
   * Returns whether an arrival in the empty generation continues these waits. A declared generation
   * can be deserted many times, and only a caller that polls does not begin a new wait.
   *
   * @param earlier the same agent's last withdrawal
   */
  boolean areContinuedBy(Arrive next, Optional<Withdrawal> earlier) {
    return earlier.filter(it -> it.session().equals(next.session())).isPresent()
        && last.elapsedUntil(next.at()).compareTo(LONGEST_PAUSE) <= 0;
  }

  /** Returns how long each agent had waited in all, by name. */
  public Map<String, Duration> waited() {
    return Collections.unmodifiableMap(waited);
  }

  /** Returns the time of the last withdrawal. */
  public Moment last() {
    return last;
  }

  /** Returns the stored cause, unless an arrival has outdated it. */
  public Optional<GaveUp> cause() {
    return Optional.ofNullable(cause);
  }
}
