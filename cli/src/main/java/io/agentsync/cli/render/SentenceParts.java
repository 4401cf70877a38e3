package io.agentsync.cli.render;

import io.agentsync.model.SyncOutcome;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats numbers, names and outcomes within sentences. */
public final class SentenceParts {

  private SentenceParts() {}

  /** Returns a number of things, such as {@code 2 agents}. */
  public static String count(long number, String one) {
    return number + " " + one + (number == 1 ? "" : "s");
  }

  /** Returns two numbers of things, such as {@code 2 errors, 1 warning}, omitting any that is 0. */
  static String counts(long first, String ofFirst, long second, String ofSecond) {
    return Stream.of(
            first == 0 ? "" : count(first, ofFirst), second == 0 ? "" : count(second, ofSecond))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  static String list(Collection<String> names) {
    return names.isEmpty() ? "none" : String.join(", ", names);
  }

  /** Returns the first names, and how many more there are. */
  public static String list(Collection<String> names, int most) {
    if (names.isEmpty()) {
      return "-";
    }
    if (names.size() <= most) {
      return String.join(", ", names);
    }
    String first = String.join(", ", names.stream().limit(most).toList());
    String rest = "+" + (names.size() - most);
    return most == 0 ? names.size() + " agents" : first + ", " + rest;
  }

  /** Returns the names that fit a number of columns, and how many more there are. */
  static String fitting(List<String> names, int columns) {
    // Each name takes at least one column, which bounds the search in a long list.
    for (int shown = Math.min(names.size(), columns); shown > 1; shown--) {
      String text = list(names, shown);
      if (TextWidth.of(text) <= columns) {
        return text;
      }
    }
    if (names.size() < 2) {
      return TextWidth.withoutMiddle(list(names, 1), columns);
    }
    String rest = ", +" + (names.size() - 1);
    return TextWidth.withoutMiddle(names.get(0), Math.max(1, columns - rest.length())) + rest;
  }

  /** Returns an outcome as it is spelled everywhere, such as {@code TIMED_OUT}. */
  public static String outcome(SyncOutcome outcome) {
    return outcome.name();
  }
}
