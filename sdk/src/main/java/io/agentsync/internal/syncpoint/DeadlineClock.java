package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines, for one process, whether deadlines have passed. Uses monotonic time, so a wall clock
 * that is set changes nothing (SP-11).
 *
 * <p>For a deadline from another machine, the server's clock says how much of it has passed when
 * this process first sees it. That is the deadline's <em>anchor</em>, from which the monotonic
 * clock counts on, so later jumps of the server's clock change nothing either.
 *
 * <p>If the clock of a record cannot be compared, or the record lies in the future, its deadline
 * counts from the first later arrival by a clock that can be compared. Without one, it counts from
 * when this process first saw it, which a short call has only just done.
 *
 * <p>This class is not thread-safe.
 */
public final class DeadlineClock {

  private static final Duration UNKNOWN = Duration.ofNanos(-1);

  /** Every wait has ended by this time after its deadline (SP-12). */
  private static final Duration TO_END = Duration.ofSeconds(2);

  private final Map<String, Moment> knownSince = new HashMap<>();

  /** By the start of a deadline, which an extension keeps. */
  private final Map<Moment, Anchor> anchors = new HashMap<>();

  private String nonce = "";
  private @Nullable Moment nextCheck;
  private Duration overtime = Duration.ZERO;

  /** How much of a deadline had passed at a moment of this process. */
  private record Anchor(Moment at, Duration passed) {
    Duration passedBy(Moment now) {
      return passed.plusNanos(now.nanos() - at.nanos());
    }
  }

  /**
   * Returns the time until the next deadline of a generation; zero or negative if it has passed,
   * unless the decision has been {@linkplain #postpone postponed}.
   *
   * @return empty if no deadline runs
   */
  public Optional<Duration> untilNext(Generation generation, Moment now) {
    Due next = next(generation, now);
    if (next == null) {
      return Optional.empty();
    }
    Duration pause = nextCheck == null ? Duration.ZERO : now.elapsedUntil(nextCheck);
    Duration left = next.in().plus(overtime);
    return Optional.of(pause.isZero() ? left : longer(pause, left));
  }

  /** Returns the deadline that has passed; empty if the generation is not overdue. */
  public Optional<Deadline> judge(Generation generation, Moment now) {
    Due next = next(generation, now);
    return next == null || next.in().plus(overtime).compareTo(Duration.ZERO) > 0
        ? Optional.empty()
        : Optional.of(next.deadline());
  }

  /**
   * Returns whether a generation is so long overdue that no caller is still waiting there, even if
   * its process is alive and has not been able to withdraw.
   */
  public static boolean hasOutlastedItsWaits(Generation generation, Moment now) {
    return generation.open()
        && new DeadlineClock()
            .untilNext(generation, now)
            .filter(left -> left.plus(generation.overtime()).plus(TO_END).isNegative())
            .isPresent();
  }

  /** Returns whether only the server's clock says that a deadline has passed. */
  public boolean restsOnServerClock(Generation generation, Deadline passed, Moment now) {
    Anchor anchor = anchors.get(passed.from());
    return anchor != null
        && !anchor.passed().isZero()
        && byOwnClock(generation, passed, now).compareTo(passed.after()) < 0;
  }

  /** Returns whether a deadline from another machine had already passed when it was first seen. */
  public boolean wasOverdueAtFirstSight(Deadline deadline) {
    Anchor anchor = anchors.get(deadline.from());
    return anchor != null && anchor.passed().compareTo(deadline.after()) >= 0;
  }

  /**
   * Corrects the anchor of a deadline after the server's clock has been read again.
   *
   * @param jump how far the server's clock has jumped forward since the deadline began
   */
  public void correct(Deadline deadline, Duration jump, Moment now) {
    Anchor anchor = anchors.get(deadline.from());
    if (anchor == null) {
      return;
    }
    Duration passed = deadline.from().until(now).orElse(Duration.ZERO).minus(jump);
    Duration anchored = anchor.passedBy(now);
    if (!wasOverdueAtFirstSight(deadline)) {
      // The clock may also have jumped since the anchor was set, which must not move the anchor.
      passed = longer(passed, anchored.minus(jump));
    }
    if (passed.compareTo(anchored) < 0) {
      anchors.put(deadline.from(), new Anchor(now, longer(passed, Duration.ZERO)));
    }
  }

  /** Makes {@link #untilNext} report at least the time until the end of a pause. */
  public void postpone(Duration pause, Moment now) {
    nextCheck = new Moment(now.wallAfter(pause), now.domain(), now.nanos() + pause.toNanos());
  }

  /**
   * Makes {@link #untilNext} and {@link #judge} give an overdue generation some time from now, as
   * far as its {@link Generation#overtime} reaches.
   */
  public void grantOvertime(Generation overdue, Duration time, Moment now) {
    Due passed = next(overdue, now);
    if (passed != null) {
      overtime = Collections.min(List.of(time.minus(passed.in()), overdue.overtime()));
    }
  }

  public void revokeOvertime() {
    overtime = Duration.ZERO;
  }

  /** Returns the deadline that passes next; null if none runs. */
  @Nullable Due next(Generation generation, Moment now) {
    if (!generation.nonce().equals(nonce)) {
      nonce = generation.nonce();
      knownSince.clear();
      anchors.clear();
      nextCheck = null;
      overtime = Duration.ZERO;
    }
    Due next = null;
    for (Deadline deadline : generation.deadlines()) {
      Duration left = remaining(generation, deadline, now);
      if (next == null || left.compareTo(next.in()) < 0) {
        next = new Due(deadline, left);
      }
    }
    return next;
  }

  private Duration remaining(Generation generation, Deadline deadline, Moment now) {
    Duration passed = byOwnClock(generation, deadline, now);
    Moment from = deadline.from();
    if (from.hasServerTime() && now.hasServerTime() && !from.comparableWith(now)) {
      Anchor anchor = anchors.computeIfAbsent(from, it -> new Anchor(now, it.elapsedUntil(now)));
      passed = longer(passed, anchor.passedBy(now));
    }
    return deadline.after().minus(passed);
  }

  /** Returns how much of a deadline has passed for certain, by the monotonic clock alone. */
  private Duration byOwnClock(Generation generation, Deadline deadline, Moment now) {
    Duration passed = monotonic(deadline.from(), now);
    if (passed.isNegative() || knownSince.containsKey(deadline.id())) {
      Moment known =
          knownSince.computeIfAbsent(
              deadline.id(), id -> laterArrival(generation, deadline, now).orElse(now));
      passed = longer(passed, known.comparableWith(now) ? monotonic(known, now) : Duration.ZERO);
    }
    return passed;
  }

  private static Duration monotonic(Moment then, Moment now) {
    return then.comparableWith(now) ? Duration.ofNanos(now.nanos() - then.nanos()) : UNKNOWN;
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  /** Returns when an agent first arrived after the deadline began, by the clock of {@code now}. */
  private static Optional<Moment> laterArrival(
      Generation generation, Deadline deadline, Moment now) {
    Stream<Moment> arrivals = generation.claims().stream().map(Arrive::at);
    // The first arrival may have been withdrawn since. All others are later.
    if (generation.first().filter(first -> first.at().equals(deadline.from())).isEmpty()) {
      arrivals = arrivals.dropWhile(at -> !at.equals(deadline.from()));
    }
    return arrivals.filter(at -> !monotonic(at, now).isNegative()).findFirst();
  }

  /** The next deadline, and the time until it passes. */
  record Due(Deadline deadline, Duration in) {}
}
