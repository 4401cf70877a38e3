package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Masks and truncates the actions and reasons that agents and operators report. Such text often
 * quotes a log or an exception, and reporting a problem must not fail because the text is too long.
 * The limits ensure that the text fits in its record even if every character has to be escaped.
 */
public final class FreeText {

  private static final int LONGEST_ACTION = 4_000;
  private static final int LONGEST_REASON = 16_000;
  private static final int LONGEST_DISPLAY_NAME = 200;
  private static final int DISPLAYED_HEAD = LONGEST_DISPLAY_NAME / 2 - 1;

  /** A display name has room for this many passages from its middle, each with a difference. */
  private static final int MOST_PASSAGES = 2;

  private static final int PASSAGE = 36;

  private FreeText() {}

  /** Returns an agent's action in the form in which it is stored. */
  public static String action(@Nullable String text) {
    return text == null ? "" : toStore(text, LONGEST_ACTION);
  }

  /** Returns the reason for a failure or a repair in the form in which it is stored. */
  public static String reason(String text) {
    return toStore(text, LONGEST_REASON);
  }

  /**
   * Returns a worker's display name in the form in which it is stored. A long name loses its
   * middle, because paths and URLs often differ only at the end.
   */
  public static String displayName(String text) {
    return shortened(showable(text), List.of());
  }

  /**
   * Returns the display names of a fan-out's inputs. Those that would differ only in their lost
   * middle keep the passages in which they differ.
   */
  public static List<String> displayNames(List<String> texts) {
    List<String> names = texts.stream().map(FreeText::showable).toList();
    Map<String, List<Integer>> passages = new HashMap<>();
    names.stream().filter(FreeText::isLong).forEach(it -> passages.put(it, new ArrayList<>()));
    for (int round = 0; round < MOST_PASSAGES; round++) {
      Map<String, List<String>> alike = new HashMap<>();
      passages.forEach((name, starts) ->
          alike.computeIfAbsent(shortened(name, starts), any -> new ArrayList<>()).add(name));
      alike.values().removeIf(same -> same.size() == 1);
      for (List<String> same : alike.values()) {
        String first = same.get(0);
        int shared = same.stream().mapToInt(it -> Excerpts.shared(first, it)).min().orElseThrow();
        int start = Math.max(0, first.codePointCount(0, shared) - PASSAGE / 2);
        same.forEach(it -> Objects.requireNonNull(passages.get(it)).add(start));
      }
    }
    return names.stream().map(it -> shortened(it, passages.getOrDefault(it, List.of()))).toList();
  }

  /** Returns a test for the display names that may have been made from a text. */
  public static Predicate<String> displaying(String text) {
    String name = showable(text);
    if (!isLong(name)) {
      return name::equals;
    }
    String head = truncate(name, DISPLAYED_HEAD);
    return stored -> {
      if (!stored.startsWith(head)) {
        return false;
      }
      List<String> parts = List.of(stored.substring(head.length()).split("…", -1));
      return name.endsWith(parts.getLast()) && parts.stream().allMatch(name::contains);
    };
  }

  /** Returns the index of the end that a display name has kept, or its length if it is whole. */
  static int tailOf(String displayName) {
    int tail = displayName.length();
    if (displayName.codePointCount(0, tail) == LONGEST_DISPLAY_NAME) {
      for (int gap = DISPLAYED_HEAD; gap < LONGEST_DISPLAY_NAME; gap += PASSAGE + 1) {
        int at = displayName.offsetByCodePoints(0, gap);
        if (displayName.charAt(at) != '…') {
          break;
        }
        tail = at + 1;
      }
    }
    return tail;
  }

  private static String showable(String text) {
    String name = SafeText.of(Secrets.maskName(text).strip());
    // A batch may have many large inputs, which need no second copy.
    return name.equals(text) ? text : name;
  }

  private static boolean isLong(String name) {
    return name.codePointCount(0, name.length()) > LONGEST_DISPLAY_NAME;
  }

  private static String shortened(String name, List<Integer> passages) {
    if (!isLong(name)) {
      return name;
    }
    StringBuilder kept = new StringBuilder(truncate(name, DISPLAYED_HEAD));
    for (int start : passages) {
      int from = name.offsetByCodePoints(0, start);
      name.substring(from).codePoints().limit(PASSAGE).forEach(kept::appendCodePoint);
      kept.append('…');
    }
    int tail = LONGEST_DISPLAY_NAME - kept.codePointCount(0, kept.length());
    return kept + name.substring(name.offsetByCodePoints(name.length(), -tail));
  }

  /** Returns whether a text may be the beginning of what a {@link #displayName} was made from. */
  public static boolean begins(String text, String displayName) {
    String beginning = SafeText.of(Secrets.maskName(text).stripLeading());
    boolean shortened = displayName.codePointCount(0, displayName.length()) >= LONGEST_DISPLAY_NAME;
    return !beginning.isEmpty()
        && (displayName.startsWith(beginning)
            || (shortened && displayName.startsWith(truncate(beginning, DISPLAYED_HEAD))));
  }

  /** Returns the text with its {@linkplain Secrets secrets} masked, and then truncated. */
  public static String toStore(String text, int limit) {
    return text.isEmpty() ? text : truncate(Secrets.mask(text), limit);
  }

  /** Replaces each line break and its indentation with a space. */
  public static String inOneLine(String text) {
    return text.indexOf('\n') < 0 ? text : text.replaceAll("\\r?\\n\\s*", " ");
  }

  /** Returns the text, or its first {@code limit} code points followed by an ellipsis. */
  public static String truncate(String text, int limit) {
    return text.codePointCount(0, text.length()) <= limit
        ? text
        : text.substring(0, text.offsetByCodePoints(0, limit)) + "…";
  }
}
