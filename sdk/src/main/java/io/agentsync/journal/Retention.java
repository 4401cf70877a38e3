package io.agentsync.journal;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which archived journals are old enough to delete. An engine creates one instance for each
 * call to {@link JournalStore#prune}.
 *
 * <p>Ages are measured with the wall clock, which may have been changed since the last cleanup. A
 * clock that jumps forward would make the whole history look old. This class therefore distrusts
 * the clock if it is earlier than the last cleanup, or if there is a gap of more than {@link
 * #LONGEST_GAP} between the timestamps in the store. In that case, no journal is deleted because of
 * its age, and all ages start over.
 *
 * <p>A store that is rarely cleaned up has such a gap every time. So after one gap, further gaps of
 * up to half a year are trusted, until the store is in regular use again. The engine remembers that
 * by {@linkplain #recordsCleanup keeping} the time of the last cleanup before the first gap.
 */
public final class Retention {

  /**
   * The longest gap between timestamps that is always trusted. Smaller clock jumps go undetected.
   */
  public static final Duration LONGEST_GAP = Duration.ofDays(10);

  /** The longest gap that is trusted in a store that has had one before. */
  private static final Duration LONGEST_INTERVAL = Duration.ofDays(190);

  /** What to do with an archived journal. */
  public enum Fate {
    /** Delete the journal. */
    DELETE,
    /** Keep the journal unchanged. */
    KEEP,
    /** Keep the journal and reset its timestamp to now, because the timestamp may be wrong. */
    DATE_ANEW
  }

  private final Duration age;
  private final Instant now;
  private final Optional<String> doubt;
  private final boolean recordsCleanup;
  private boolean spared;

  /**
   * Creates a retention policy for one cleanup, and checks whether the clock can be trusted.
   *
   * @param age the minimum age of a journal to delete. An age of zero does not depend on the clock.
   * @param last the time of the last recorded cleanup, or of the store's creation if there has been
   *     none
   * @param removals the times at which all the archived journals were archived
   * @param now the current time
   */
  public Retention(Duration age, Instant last, Collection<Instant> removals, Instant now) {
    this.age = age;
    this.now = now;
    List<Instant> times =
        Stream.concat(removals.stream().filter(now::isAfter).sorted(), Stream.of(now)).toList();
    Instant oldest = times.get(0);
    // All ages count from after this gap, so it can do no harm. It shows that gaps are usual.
    boolean rare = tooLong(last, oldest, LONGEST_GAP);
    Instant from = rare && !removals.isEmpty() ? oldest : last;
    Optional<String> anyGap = gap(from, times, LONGEST_GAP);
    Optional<String> hugeGap = gap(from, times, LONGEST_INTERVAL);
    this.doubt = now.isBefore(last) ? Optional.of(warning(last, now)) : rare ? hugeGap : anyGap;
    boolean staysRare = anyGap.isPresent() || (rare && !tooLong(oldest, now, LONGEST_GAP));
    this.recordsCleanup = removals.isEmpty() || hugeGap.isPresent() || !staysRare;
  }

  /**
   * Decides what to do with one archived journal.
   *
   * @param removed when the journal was archived
   * @param wanted whether the caller wants the journal deleted once it is old enough
   */
  public Fate of(Instant removed, boolean wanted) {
    Duration since = Duration.between(removed, now);
    boolean old = wanted && (age.isZero() || since.compareTo(age) >= 0);
    if (doubt.isPresent() && !(old && age.isZero())) {
      spared |= old;
      return Fate.DATE_ANEW;
    }
    return old ? Fate.DELETE : since.isNegative() ? Fate.DATE_ANEW : Fate.KEEP;
  }

  /** Returns whether the timestamps in the store may be wrong. */
  public boolean inDoubt() {
    return doubt.isPresent();
  }

  /**
   * Returns whether the engine should record the current time as the time of the last cleanup. If
   * it always does, history never expires in a store that is rarely used and cleaned up.
   */
  public boolean recordsCleanup() {
    return recordsCleanup;
  }

  /**
   * Returns a warning if {@link #of} has kept journals that appeared old enough to delete, and an
   * empty list otherwise.
   */
  public List<String> warnings() {
    return spared ? doubt.stream().toList() : List.of();
  }

  private static Optional<String> gap(Instant from, List<Instant> times, Duration longest) {
    Instant before = from;
    for (Instant time : times) {
      if (time.isAfter(before)) {
        if (tooLong(before, time, longest)) {
          return Optional.of(warning(before, time));
        }
        before = time;
      }
    }
    return Optional.empty();
  }

  private static boolean tooLong(Instant from, Instant to, Duration longest) {
    return Duration.between(from, to).compareTo(longest) > 0;
  }

  private static String warning(Instant from, Instant to) {
    return ("Either the clock jumped from %s to %s, or the store was idle in between. To be safe,"
            + " the history was kept, and its age now counts from this cleanup.")
        .formatted(from, to);
  }
}
