package io.agentsync.internal.session.watch;

import io.agentsync.internal.session.context.ClockInquiries;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Double-checks a deadline of one sync point that has passed only by the server's clock (SP-11).
 * After a forward jump of that clock, a running wait looks overdue to a newcomer, and only the
 * processes that were already waiting know better.
 *
 * <p>This class is not thread-safe.
 */
final class ForeignDeadlines {

  /** Bounds the notifications in a large team, where the first arrivals know the most. */
  private static final int MOST_WITNESSES = 4;

  /** How often a waiting process checks for the answer, each time with a read of the journal. */
  private static final Duration PAUSE = Duration.ofMillis(200);

  /** Leaves a waiting process a second to end the generation within the limit of SP-12. */
  private static final Duration LONGEST_DELAY = Duration.ofMillis(900);

  private final SessionContext context;
  private final ClockInquiries inquiries;
  private final DeadlineClock deadlines;
  private final LongSupplier spareNanos;

  private final Set<String> checked = new HashSet<>();
  private String nonce = "";
  private @Nullable Check pending;

  private record Check(String deadline, long began, CompletableFuture<Duration> jump) {}

  ForeignDeadlines(
      SessionContext context,
      ClockInquiries inquiries,
      DeadlineClock deadlines,
      LongSupplier spareNanos) {
    this.spareNanos = spareNanos;
    this.context = context;
    this.inquiries = inquiries;
    this.deadlines = deadlines;
  }

  /**
   * Corrects the deadlines that look overdue, so that {@link DeadlineClock#untilNext} is zero or
   * negative only if the generation may be ended.
   *
   * @param urgent whether a call is about to act on the generation. That call needs the answer
   *     first, whereas calls that are waiting anyway hold up no thread for it.
   */
  void check(Generation open, boolean urgent, Moment now) {
    if (!open.nonce().equals(nonce)) {
      nonce = open.nonce();
      checked.clear();
    }
    Deadline passed = deadlines.judge(open, now).orElse(null);
    while (passed != null
        && !checked.contains(passed.id())
        && deadlines.restsOnServerClock(open, passed, now)) {
      if (!decide(open, passed, urgent)) {
        deadlines.postpone(PAUSE, now);
        return;
      }
      checked.add(passed.id());
      passed = deadlines.judge(open, now).orElse(null);
    }
    if (passed != null) {
      deadlines.postpone(Duration.ZERO, now);
    }
  }

  /** Returns false if the answer is still to come. */
  private boolean decide(Generation open, Deadline passed, boolean urgent) {
    Check check = pending;
    if (check == null || !check.deadline().equals(passed.id())) {
      List<Arrive> witnesses = witnesses(open);
      if (witnesses.isEmpty() && !deadlines.wasOverdueAtFirstSight(passed)) {
        return true;
      }
      check = new Check(passed.id(), context.ticker().nanos(), inquiries.ask(witnesses));
      pending = check;
    }
    long waited = context.ticker().nanos() - check.began();
    // A call without spare time has passed its own timeout, whatever the server's clock did.
    long spare = spareNanos.getAsLong();
    if (urgent) {
      Threads.await(Math.min(ClockInquiries.TIMEOUT.toNanos() - waited, spare), check.jump());
    } else if (!check.jump().isDone() && waited < LONGEST_DELAY.toNanos() && spare > 0) {
      return false;
    }
    deadlines.correct(passed, check.jump().getNow(Duration.ZERO), context.time().now());
    return true;
  }

  /** Returns the first arrivals of the sessions that arrived before this one. */
  private List<Arrive> witnesses(Generation open) {
    Map<String, Arrive> bySession = new LinkedHashMap<>();
    for (Arrive claim : open.claims()) {
      String other = claim.session().orElse(null);
      if (context.session().id().equals(other) || bySession.size() == MOST_WITNESSES) {
        break;
      }
      if (other != null && claim.at().hasServerTime()) {
        bySession.putIfAbsent(other, claim);
      }
    }
    return List.copyOf(bySession.values());
  }
}
