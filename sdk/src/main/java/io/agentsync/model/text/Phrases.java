package io.agentsync.model.text;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the lists, counts, durations and sizes in messages. Names are listed as {@link
 * NameOrder#shown} orders them.
 */
public final class Phrases {

  // These limits keep a sentence about a large team readable.
  private static final int MOST_NAMES = 10;
  private static final int FEW = 6;

  private Phrases() {}

  /** Returns {@code a, b, c}. */
  public static String list(Collection<String> names) {
    return String.join(", ", NameOrder.shown(names));
  }

  /** Returns {@code a, b, c}, or {@code none} if the list is empty. */
  public static String listOr(String none, Collection<String> names) {
    return names.isEmpty() ? none : list(names);
  }

  /** Returns the first names and the number of the others, as in {@code a, b, +3}, or a dash. */
  public static String first(Collection<String> names, int most) {
    return names.size() <= most
        ? listOr("-", names)
        : list(NameOrder.shown(names).stream().limit(most).toList())
            + ", +"
            + (names.size() - most);
  }

  /** Returns {@code a, b and c}. */
  public static String and(Collection<String> names) {
    List<String> all = NameOrder.shown(names);
    int last = all.size() - 1;
    return last < 1 ? list(all) : list(all.subList(0, last)) + " and " + all.get(last);
  }

  /** Returns {@code a, b and c}, shortened to five names and a count if there are more than six. */
  public static String some(Collection<String> names) {
    return some(names, 0);
  }

  /** Returns the same for a list that has {@code more} names than the ones that are known. */
  public static String some(Collection<String> names, long more) {
    if (names.size() <= FEW && more == 0) {
      return and(names);
    }
    List<String> first = NameOrder.shown(names).stream().limit(FEW - 1).toList();
    return "%s and %d more".formatted(list(first), more + names.size() - first.size());
  }

  /** Returns a list with its verb, such as {@code a is} or {@code a and b are}. */
  public static String list(Collection<String> names, String singular, String plural) {
    return and(names) + " " + (names.size() == 1 ? singular : plural);
  }

  /** Returns a phrase such as {@code 2 other agents: a, b}, shortened if the list is long. */
  public static String others(Collection<String> names) {
    String shown = list(NameOrder.shown(names).stream().limit(MOST_NAMES).toList());
    return count(names.size(), "other agent")
        + ": "
        + shown
        + (names.size() > MOST_NAMES ? ", …" : "");
  }

  /** Describes each item, and joins the distinct descriptions with semicolons. */
  public static <T> String each(Collection<T> things, Function<T, String> words) {
    return things.stream().map(words).distinct().collect(Collectors.joining("; "));
  }

  /** Returns a count with its noun, such as {@code 1 record} or {@code 2 records}. */
  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  /** Returns two numbers of things, such as {@code 2 errors, 1 warning}, omitting any that is 0. */
  public static String counts(long first, String ofFirst, long second, String ofSecond) {
    return Stream.of(
            first == 0 ? "" : count(first, ofFirst), second == 0 ? "" : count(second, ofSecond))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  /** Returns the reason that an operator gave, or says that there is none. */
  public static String reason(Optional<String> reason) {
    return reason.orElse("no reason was given");
  }

  /** Returns the time since an event, or zero if clock skew puts the event in the future. */
  public static String since(Instant then, Instant now) {
    return time(then.isAfter(now) ? Duration.ZERO : Duration.between(then, now));
  }

  /**
   * Returns a duration without its sign, in its two largest units: {@code 1m20s}, {@code 500ms}.
   */
  public static String time(Duration time) {
    Duration shown = time.abs();
    if (shown.toDays() > 0) {
      return two(shown.toDays(), "d", shown.toHoursPart(), "h");
    }
    if (shown.toHours() > 0) {
      return two(shown.toHours(), "h", shown.toMinutesPart(), "m");
    }
    if (shown.toMinutes() > 0) {
      return two(shown.toMinutes(), "m", shown.toSecondsPart(), "s");
    }
    return shown.toSeconds() > 0 || shown.toMillis() == 0
        ? shown.toSeconds() + "s"
        : shown.toMillis() + "ms";
  }

  private static String two(long large, String largeUnit, int small, String smallUnit) {
    return small == 0 ? large + largeUnit : large + largeUnit + small + smallUnit;
  }

  /** Returns the size of stored data in the units of its limits, such as {@code 1.5 MiB}. */
  public static String size(long bytes) {
    if (bytes < 1024) {
      return count(bytes, "byte");
    }
    long kib = bytes / 1024;
    return kib < 1024 ? kib + " KiB" : "%d.%d MiB".formatted(kib / 1024, kib % 1024 * 10 / 1024);
  }

  /** States the limit on a large result. Diagnoses recognize a stored failure by these words. */
  public static String resultLimit(int bytes) {
    return "one result is limited to %d MiB".formatted(bytes >> 20);
  }

  /** Returns an amount of input or output in decimal units, such as {@code 48 MB}. */
  public static String traffic(long bytes) {
    if (bytes < 1_000) {
      return count(bytes, "byte");
    }
    double amount = bytes / 1_000.0;
    int unit = 0;
    for (; amount >= 999.5; unit++) {
      amount /= 1_000;
    }
    return String.format(
        Locale.ROOT, amount < 9.95 ? "%.1f %cB" : "%.0f %cB", amount, "kMGTPE".charAt(unit));
  }

  /** Returns a clause that names the difference between two long lists, or else an empty string. */
  public static String difference(Set<String> one, Set<String> other) {
    Set<String> names = new TreeSet<>(one);
    names.addAll(other);
    names.removeIf(name -> one.contains(name) && other.contains(name));
    return names.isEmpty()
            || Math.min(one.size(), other.size()) == 0
            || Math.max(one.size(), other.size()) <= FEW
        ? ""
        : "the lists differ in " + some(names) + ": ";
  }

  /** Lists a few names, or the first of many with the number of the others. */
  public static String few(Collection<String> names) {
    return names.size() <= FEW
        ? list(names)
        : some(NameOrder.shown(names).stream().limit(2).toList(), names.size() - 2L);
  }
}
