package io.agentsync.internal.sampling;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Takes a {@link FullDump} during a <em>standstill</em>, in which no virtual thread runs, and keeps
 * it for as long as that lasts.
 *
 * <p>Java 25 can crash if a virtual thread gets or leaves a carrier in the microseconds in which a
 * dump reads it (JDK-8364343). So each dump doubles the standstill that the next one needs. A
 * healthy program gets only a few dumps in its life, whereas a deadlock lasts long enough.
 */
final class FullDumps {

  /** The JVM does not count its virtual threads, but their IDs say how many there have been. */
  static final int LAST_ID = 3_000;

  /** Less than the time between two readings of a stalled thread. */
  private static final Duration FIRST_STANDSTILL = Duration.ofSeconds(4);

  /** A carrier ends 30 seconds after its last work, so a longer gap could hide that work. */
  private static final long LONGEST_GAP_NANOS = Duration.ofSeconds(20).toNanos();

  interface Source {
    FullDump take() throws IOException;
  }

  private final Source source;
  private final Supplier<Map<Long, Long>> carriers;
  private final LongSupplier nanos;
  private final LongSupplier ids;
  private Map<Long, Long> work = Map.of();
  private long checkedAt;
  private long stillSince;
  private long required = FIRST_STANDSTILL.toNanos();
  private boolean tooManyThreads;
  private @Nullable FullDump dump;

  /**
   * Begins without a dump.
   *
   * @param carriers returns a number for each carrier's ID, which grows whenever that carrier runs
   * @param ids draws the next ID of a thread
   */
  FullDumps(
      Source source, Supplier<Map<Long, Long>> carriers, LongSupplier nanos, LongSupplier ids) {
    this.source = source;
    this.carriers = carriers;
    this.nanos = nanos;
    this.ids = ids;
    this.checkedAt = nanos.getAsLong();
    this.stillSince = checkedAt;
  }

  /**
   * Returns a dump since which no virtual thread has run, if there is one or it may be taken now.
   *
   * @param suffices whether a dump that is already there answers the caller's question
   */
  @Nullable FullDump current(Predicate<FullDump> suffices) {
    checkCarriers();
    if ((dump == null || !suffices.test(dump)) && checkedAt - stillSince >= required && isSmall()) {
      required *= 2;
      try {
        dump = source.take();
      } catch (IOException | RuntimeException | LinkageError e) {
        LoggerFactory.getLogger(FullDumps.class)
            .debug("The virtual threads of this process could not be listed.", e);
      }
      checkCarriers();
    }
    return dump;
  }

  private void checkCarriers() {
    long now = nanos.getAsLong();
    Map<Long, Long> latest = carriers.get();
    if (now - checkedAt > LONGEST_GAP_NANOS
        || latest.containsValue(ThreadProbe.UNKNOWN)
        || !work.entrySet().containsAll(latest.entrySet())) {
      stillSince = now;
      dump = null;
    }
    work = latest;
    checkedAt = now;
  }

  private boolean isSmall() {
    tooManyThreads = tooManyThreads || ids.getAsLong() > LAST_ID;
    return !tooManyThreads;
  }
}
