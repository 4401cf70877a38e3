package io.agentsync.internal.session.watch;

import io.agentsync.internal.session.context.ClockInquiries;
import io.agentsync.internal.session.context.LifeInquiry;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Holds the arrivals of restarted callers back while it is in doubt whether the earlier start of
 * their team has ended (SP-26). A process has at most one hold in a generation, and the hold
 * outlasts the calls that give up.
 *
 * <p>This class is not thread-safe.
 */
public final class ArrivalHold {

  /** Leaves the time to arrive before a waiter's deadline. */
  private static final Duration TO_ARRIVE = Duration.ofSeconds(1);

  private final String nonce;
  private final List<Arrive> arrivals;
  private final Set<String> deadSessions;
  private final LifeInquiry inquiry;
  private final Ticker ticker;
  private final long began;
  private boolean over;
  private boolean unproven;

  /**
   * Begins a hold.
   *
   * @param deadSessions the sessions of arrivals that are known to be dead already
   */
  ArrivalHold(Barrier open, Set<String> deadSessions, LifeInquiry inquiry, Ticker ticker) {
    this.nonce = open.nonce();
    this.arrivals = List.copyOf(open.claims());
    this.deadSessions = deadSessions;
    this.inquiry = inquiry;
    this.ticker = ticker;
    this.began = ticker.nanos();
  }

  boolean isIn(Generation generation) {
    return generation.nonce().equals(nonce);
  }

  boolean isOver() {
    return over;
  }

  /** Runs an action, which must not block, once the doubt is settled. */
  public void whenSettled(Runnable action) {
    inquiry.whenAnswered(action);
  }

  /**
   * Returns how much longer this hold lasts at most, or nothing if it is time to {@link #end} it.
   *
   * @param forCallers the time that the held calls can still spare
   */
  public Optional<Duration> timeLeft(
      SyncPoint point,
      Duration forCallers,
      Function<Generation, Optional<Duration>> untilDeadline) {
    if (!over
        && !inquiry.isAnswered()
        && point.open().orElse(null) instanceof Barrier open
        && isIn(open)
        && arrivals.stream().anyMatch(open::counts)) {
      return Optional.of(Collections.min(limits(open, forCallers, untilDeadline.apply(open))))
          .filter(it -> it.compareTo(Duration.ZERO) > 0);
    }
    return Optional.empty();
  }

  /** Ends this hold for good. */
  public void end() {
    over = true;
    unproven |= !inquiry.isAnswered();
  }

  private List<Duration> limits(Barrier open, Duration forCallers, Optional<Duration> deadline) {
    List<Duration> limits = new ArrayList<>(List.of(forCallers, inquiry.timeLeft()));
    // A live waiter would have ended a generation that is overdue.
    if (open.claims().stream().anyMatch(this::mayBeWaiting)) {
      deadline.filter(it -> !it.isNegative()).ifPresent(it -> limits.add(it.minus(TO_ARRIVE)));
    }
    // A later arrival keeps the old ones from being withdrawn, so only an answer is worth the wait.
    if (open.claims().size() > arrivals.size()) {
      limits.add(ClockInquiries.TIMEOUT.minusNanos(ticker.nanos() - began));
    }
    return limits;
  }

  private boolean mayBeWaiting(Arrive arrival) {
    return arrival
        .session()
        .filter(it -> deadSessions.contains(it) || inquiry.hasExpired(it))
        .isEmpty();
  }

  /** Returns the agents whose old arrivals still count, if this hold has ended without proof. */
  Set<String> unprovenIn(Barrier generation) {
    Set<String> agents = new TreeSet<>();
    if (unproven && isIn(generation)) {
      arrivals.stream().filter(generation::counts).forEach(it -> agents.add(it.agent()));
    }
    return agents;
  }
}
