package io.agentsync.internal.sampling;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * Rations {@link FullDump}s, so that their cost does not grow with the application's threads.
 *
 * <p>The JVM does not count its virtual threads, and a dump cannot be stopped. But there cannot be
 * more threads than the last dump has shown, plus the IDs that have been drawn since.
 */
final class FullDumps {

  /** A dump of this many threads holds up the virtual ones for a tenth of a second. */
  static final int MOST_THREADS = 2_000;

  private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

  /** Allows one attempt in each round. */
  private static final Duration WHILE_BUSY = Duration.ofMillis(500);

  interface Source {
    Optional<FullDump> take(Set<Long> wanted) throws IOException;
  }

  private final Duration pausePerThread;
  private final Source source;
  private final LongSupplier nanos;
  private final LongSupplier ids;
  private long threads;
  private long idAtDump;
  private long due;

  /**
   * @param pausePerThread how long to rest after a dump, for each thread in it
   */
  FullDumps(Duration pausePerThread) {
    this(pausePerThread, FullDump::take, System::nanoTime, ThreadRef::drawId);
  }

  FullDumps(Duration pausePerThread, Source source, LongSupplier nanos, LongSupplier ids) {
    this.pausePerThread = pausePerThread;
    this.source = source;
    this.nanos = nanos;
    this.ids = ids;
    this.due = nanos.getAsLong();
  }

  /** Takes a dump if one is due, and is certain to be small. */
  Optional<FullDump> ifSmall(Set<Long> wanted) {
    return take(wanted, false);
  }

  /** Takes a dump if one is due, and cannot fill the disk. */
  Optional<FullDump> atAnySize() {
    return take(Set.of(), true);
  }

  private Optional<FullDump> take(Set<Long> wanted, boolean anySize) {
    if (nanos.getAsLong() - due < 0) {
      return Optional.empty();
    }
    long id = ids.getAsLong();
    try {
      if (threads + id - idAtDump > MOST_THREADS && !(anySize && FullDump.fitsOnDisk())) {
        return Optional.empty();
      }
      // An OutOfMemoryError leaves this pause too.
      due = nanos.getAsLong() + AFTER_FAILURE.toNanos();
      Optional<FullDump> dump = source.take(wanted);
      if (dump.isPresent()) {
        threads = dump.get().threads();
        idAtDump = id;
      }
      Duration pause = dump.isPresent() ? pausePerThread.multipliedBy(threads) : WHILE_BUSY;
      due = nanos.getAsLong() + pause.toNanos();
      return dump;
    } catch (IOException | RuntimeException | LinkageError e) {
      LoggerFactory.getLogger(FullDumps.class)
          .debug("The virtual threads of this process could not be listed.", e);
      return Optional.empty();
    }
  }
}
