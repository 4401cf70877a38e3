package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines, for one process, whether deadlines have passed. Uses monotonic time, so a wall clock
 * that is set changes nothing (SP-11). If the clock of a record cannot be compared, or the record
 * lies in the future, its deadline counts from the first later arrival by a clock that can be
 * compared. Without one, it counts from when this process first saw it, which a short call has only
 * just done.
 *
 * <p>This class is not thread-safe.
 */
public final class DeadlineClock {

  private static final Duration UNKNOWN = Duration.ofNanos(-1);

  private final Map<String, Moment> knownSince = new HashMap<>();
  private String nonce = "";

  /**
   * Returns the time until the next deadline of a generation; zero or negative if it has passed.
   *
   * @return empty if no deadline runs
   */
  public Optional<Duration> untilNext(Generation generation, Moment now) {
    Due next = next(generation, now);
    return next == null ? Optional.empty() : Optional.of(next.in());
  }

  /** Returns the deadline that has passed; empty if the generation is not overdue. */
  public Optional<Deadline> judge(Generation generation, Moment now) {
    Due next = next(generation, now);
    return next == null || next.in().compareTo(Duration.ZERO) > 0
        ? Optional.empty()
        : Optional.of(next.deadline());
  }

  /** Returns the deadline that passes next; null if none runs. */
  @Nullable Due next(Generation generation, Moment now) {
    if (!generation.nonce().equals(nonce)) {
      nonce = generation.nonce();
      knownSince.clear();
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
    Duration passed = deadline.from().until(now).orElse(UNKNOWN);
    if (passed.isNegative() || knownSince.containsKey(deadline.id())) {
      Moment known =
          knownSince.computeIfAbsent(
              deadline.id(), id -> laterArrival(generation, deadline, now).orElse(now));
      Duration since = known.until(now).orElse(Duration.ZERO);
      passed = passed.compareTo(since) > 0 ? passed : since;
    }
    return deadline.after().minus(passed);
  }

  /** Returns when an agent first arrived after the deadline began, by the clock of {@code now}. */
  private static Optional<Moment> laterArrival(
      Generation generation, Deadline deadline, Moment now) {
    Stream<Moment> arrivals = generation.claims().stream().map(Arrive::at);
    // The first arrival may have been withdrawn since. All others are later.
    if (generation.first().filter(first -> first.at().equals(deadline.from())).isEmpty()) {
      arrivals = arrivals.dropWhile(at -> !at.equals(deadline.from()));
    }
    return arrivals
        .filter(at -> at.until(now).filter(passed -> !passed.isNegative()).isPresent())
        .findFirst();
  }

  /** The next deadline, and the time until it passes. */
  record Due(Deadline deadline, Duration in) {}
}
