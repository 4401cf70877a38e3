package io.agentsync.journal;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides by age which archived journals are deleted.
 *
 * <p>The age comes from the wall clock, which may have been set since the last cleanup. Signs of
 * that are a clock behind the last cleanup, and a long gap between the dates in the store. In that
 * case no journal is deleted because of its age.
 */
public final class Retention {

  /** A longer gap may mean that the clock was set; shorter steps are not noticed. */
  public static final Duration LONGEST_GAP = Duration.ofDays(10);

  /** The decision about an archived journal. */
  public enum Fate {
    DELETE,
    KEEP,
    /** Keep it and date it from now, since its date may be wrong. */
    DATE_ANEW
  }

  private final Duration age;
  private final Instant now;
  private final Optional<String> doubt;
  private boolean spared;

  /**
   * Checks the clock.
   *
   * @param age the least age of journals to delete; zero needs no clock
   * @param last the time of the last cleanup, or else of the store's creation
   * @param removals the dates of all archived journals
   * @param now the present
   */
  public Retention(Duration age, Instant last, Collection<Instant> removals, Instant now) {
    this.age = age;
    this.now = now;
    this.doubt = now.isBefore(last) ? Optional.of(warning(last, now)) : gap(last, removals, now);
  }

  /**
   * Decides about one journal.
   *
   * @param wanted whether the caller wants it deleted when it is old enough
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

  /** Returns whether the dates in the store may be wrong. */
  public boolean inDoubt() {
    return doubt.isPresent();
  }

  /** Returns why journals were kept that looked old; empty if there were none. */
  public List<String> warnings() {
    return spared ? doubt.stream().toList() : List.of();
  }

  private static Optional<String> gap(Instant last, Collection<Instant> removals, Instant now) {
    Instant before = last;
    for (Instant removed : removals.stream().filter(now::isAfter).sorted().toList()) {
      if (removed.isAfter(before)) {
        if (tooLong(before, removed)) {
          return Optional.of(warning(before, removed));
        }
        before = removed;
      }
    }
    return tooLong(before, now) ? Optional.of(warning(before, now)) : Optional.empty();
  }

  private static boolean tooLong(Instant from, Instant to) {
    return Duration.between(from, to).compareTo(LONGEST_GAP) > 0;
  }

  private static String warning(Instant from, Instant to) {
    return ("Either the clock jumped from %s to %s, or the store was idle in between. To be safe,"
            + " the history was kept, and its age now counts from this cleanup.")
        .formatted(from, to);
  }
}
