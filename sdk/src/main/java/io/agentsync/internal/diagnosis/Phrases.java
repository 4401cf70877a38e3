package io.agentsync.internal.diagnosis;

import io.agentsync.model.Durations;
import io.agentsync.model.SyncStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Wording shared by causes, findings and explanations: lists, durations and commands. */
final class Phrases {

  // These limits keep a sentence about a large team readable.
  private static final int MOST_NAMES = 10;
  private static final int FEW = 6;

  private Phrases() {}

  /** Returns {@code a, b, c}. */
  static String list(Collection<String> names) {
    return String.join(", ", names);
  }

  /** Returns {@code a, b, c}, or {@code none} if the list is empty. */
  static String listOr(String none, Collection<String> names) {
    return names.isEmpty() ? none : list(names);
  }

  /** Returns {@code a, b and c}. */
  static String and(Collection<String> names) {
    List<String> all = List.copyOf(names);
    int last = all.size() - 1;
    return last < 1 ? list(all) : list(all.subList(0, last)) + " and " + all.get(last);
  }

  /** Returns {@code a, b and c}, shortened to five names and a count if there are more than six. */
  static String some(Collection<String> names) {
    return some(names, 0);
  }

  /** Returns the same for a list that has {@code more} names than the ones that are known. */
  static String some(Collection<String> names, long more) {
    if (names.size() <= FEW && more == 0) {
      return and(names);
    }
    List<String> first = names.stream().limit(FEW - 1).toList();
    return "%s and %d more".formatted(list(first), more + names.size() - first.size());
  }

  /** Returns a list with its verb, such as {@code a is} or {@code a and b are}. */
  static String list(Collection<String> names, String singular, String plural) {
    return and(names) + " " + (names.size() == 1 ? singular : plural);
  }

  /** Returns a phrase such as {@code 2 other agents: a, b}, shortened if the list is long. */
  static String others(Collection<String> names) {
    String shown = names.stream().limit(MOST_NAMES).collect(Collectors.joining(", "));
    return "%d other agent%s: %s%s"
        .formatted(
            names.size(),
            names.size() == 1 ? "" : "s",
            shown,
            names.size() > MOST_NAMES ? ", …" : "");
  }

  /** Describes each item, and joins the distinct descriptions with semicolons. */
  static <T> String each(Collection<T> things, Function<T, String> words) {
    return things.stream().map(words).distinct().collect(Collectors.joining("; "));
  }

  /** Returns a count with its noun, such as {@code 1 record} or {@code 2 records}. */
  static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  static String reason(Optional<String> reason) {
    return reason.orElse("no reason was given");
  }

  /** Returns the option that names the run; empty if there is none. */
  static String run(SyncStatus status) {
    return status.run().map(run -> " --run " + run).orElse("");
  }

  /** Returns the time since an event, or zero if clock skew puts the event in the future. */
  static String since(Instant then, Instant now) {
    return time(then.isAfter(now) ? Duration.ZERO : Duration.between(then, now));
  }

  /** Returns a duration in its two largest units, such as {@code 1m20s} or {@code 500ms}. */
  static String time(Duration time) {
    Duration shown = time.abs();
    ChronoUnit smallest;
    if (shown.toDays() > 0) {
      smallest = ChronoUnit.HOURS;
    } else if (shown.toHours() > 0) {
      smallest = ChronoUnit.MINUTES;
    } else {
      smallest = shown.toSeconds() > 0 ? ChronoUnit.SECONDS : ChronoUnit.MILLIS;
    }
    return Durations.format(shown.truncatedTo(smallest));
  }
}
