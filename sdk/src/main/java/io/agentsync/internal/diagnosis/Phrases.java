package io.agentsync.internal.diagnosis;

import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The wording that findings and explanations share: lists, times and commands. */
final class Phrases {

  private static final int MOST_NAMES = 10;
  private static final int FEW = 6;

  private Phrases() {}

  /** Returns {@code a, b, c}. */
  static String list(Collection<String> names) {
    return String.join(", ", names);
  }

  /** Returns {@code a, b, c}, or other words if there are none. */
  static String listOr(String none, Collection<String> names) {
    return names.isEmpty() ? none : list(names);
  }

  /** Returns {@code a, b and c}. */
  static String and(Collection<String> names) {
    List<String> all = List.copyOf(names);
    int last = all.size() - 1;
    return last < 1 ? list(all) : list(all.subList(0, last)) + " and " + all.get(last);
  }

  /** Returns {@code a, b and c}; of more than six only the first five, and how many there are. */
  static String some(Collection<String> names) {
    return some(names, 0);
  }

  /** Returns the same for a list of which some names are not known. */
  static String some(Collection<String> names, long more) {
    if (names.size() <= FEW && more == 0) {
      return and(names);
    }
    List<String> first = names.stream().limit(FEW - 1).toList();
    return "%s and %d more".formatted(list(first), more + names.size() - first.size());
  }

  /** Returns a list with its verb, such as {@code a is} or {@code a, b are}. */
  static String list(Collection<String> names, String singular, String plural) {
    return list(names) + " " + (names.size() == 1 ? singular : plural);
  }

  /** Returns such as {@code 2 others: a, b}; of many only the first names. */
  static String others(Collection<String> names) {
    String shown = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
    return "%d other%s: %s%s"
        .formatted(
            names.size(),
            names.size() == 1 ? "" : "s",
            shown,
            names.size() > MOST_NAMES ? ", …" : "");
  }

  /** Returns what is said of each, separated by semicolons. */
  static <T> String each(Collection<T> things, Function<T, String> words) {
    return things.stream().map(words).distinct().collect(Collectors.joining("; "));
  }

  static String reason(Optional<String> reason) {
    return reason.orElse("no reason was given");
  }

  /** Returns the option that names the run; empty if there is none. */
  static String run(SyncStatus status) {
    return status.run().map(run -> " --run " + run).orElse("");
  }

  /** Returns the time since an event; zero if the clocks of two machines differ. */
  static String since(Instant then, Instant now) {
    return time(then.isAfter(now) ? Duration.ZERO : Duration.between(then, now));
  }

  /** Returns a time in its two largest units, such as {@code 1 min 20 s}. */
  static String time(Duration time) {
    Duration shown = time.abs();
    if (shown.toDays() > 0) {
      return "%d d %d h".formatted(shown.toDays(), shown.toHoursPart());
    }
    if (shown.toHours() > 0) {
      return "%d h %d min".formatted(shown.toHours(), shown.toMinutesPart());
    }
    if (shown.toMinutes() > 0) {
      return "%d min %d s".formatted(shown.toMinutes(), shown.toSecondsPart());
    }
    return shown.toSeconds() > 0
        ? "%d s".formatted(shown.toSeconds())
        : "%d ms".formatted(shown.toMillis());
  }
}
