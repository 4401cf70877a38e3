package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Shortens each of some names to the words in which it differs from the others, such as {@code
 * ..request-103..}. The inputs of a batch often share almost all of their text, at either end.
 */
final class Excerpts {

  /** A table cuts the middle out of a name that is wider than this. */
  private static final int NARROW = 24;

  private static final int WIDE = 40;
  private static final String GAP = "..";

  /** How far to follow a word in each direction, in the order of preference. */
  private static final int[] REACHES = {8, 3};

  /** From here on, most characters are East Asian or emoji, and take two columns. */
  private static final int FIRST_WIDE_CHARACTER = 0x2e80;

  private final NavigableSet<String> keys = new TreeSet<>();

  Excerpts(Collection<String> names) {
    names.forEach(it -> keys.add(key(it)));
  }

  /** Names that have lost their middle line up at their ends, so those are compared backward. */
  private static String key(String name) {
    int tail = FreeText.tailOf(name);
    return name.substring(0, tail) + new StringBuilder(name.substring(tail)).reverse();
  }

  /** Returns a short form of one of the names. */
  String of(String name) {
    if (width(name) <= NARROW) {
      return name;
    }
    int[] text = name.codePoints().toArray();
    List<Integer> forks = forks(name, text);
    int head = head(text, NARROW);
    int tail = tail(text, NARROW);
    return forks.stream().allMatch(at -> at < head || at >= tail)
        ? ends(text, WIDE)
        : around(text, forks, NARROW);
  }

  /** Returns a form for a place that is too narrow for the usual one. */
  String of(String name, int columns) {
    int[] text = name.codePoints().toArray();
    List<Integer> forks = forks(name, text);
    return forks.isEmpty() ? ends(text, columns) : around(text, forks, columns);
  }

  static int width(String text) {
    int width = 0;
    for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
      width += width(text.codePointAt(at));
    }
    return width;
  }

  private static int width(int character) {
    return character < FIRST_WIDE_CHARACTER ? 1 : 2;
  }

  /** Returns how many chars two texts share at their beginning. */
  static int shared(String one, String other) {
    int most = Math.min(one.length(), other.length());
    int length = 0;
    while (length < most && one.charAt(length) == other.charAt(length)) {
      length++;
    }
    return length;
  }

  /** Returns the code points at which other names part from this one, the most similar last. */
  private List<Integer> forks(String name, int[] text) {
    String key = key(name);
    int tail = name.codePointCount(0, FreeText.tailOf(name));
    List<Integer> forks = new ArrayList<>();
    for (int known = 0; known <= key.length(); ) {
      String prefix = key.substring(0, known);
      String first = Objects.requireNonNullElse(keys.ceiling(prefix), key);
      String last = Objects.requireNonNullElse(keys.floor(prefix + Character.MAX_VALUE), key);
      int shared = Math.min(shared(key, first), shared(key, last));
      if (first.equals(last) || shared < known) {
        break;
      }
      known = shared + 1;
      int at = key.codePointCount(0, Math.min(known, key.length())) - 1;
      if (at >= tail) {
        at = text.length - 1 - (at - tail);
        // Read backward, a word that ends at the fork is on its right.
        at += at + 1 < text.length && !Character.isLetterOrDigit(text[at]) ? 1 : 0;
      }
      forks.add(at);
    }
    return forks;
  }

  private static int head(int[] text, int columns) {
    int end = 0;
    for (int room = (columns - GAP.length()) / 2;
        end < text.length && room >= width(text[end]);
        end++) {
      room -= width(text[end]);
    }
    return end;
  }

  private static int tail(int[] text, int columns) {
    int start = text.length;
    for (int room = (columns - GAP.length()) / 2;
        start > 0 && room >= width(text[start - 1]);
        start--) {
      room -= width(text[start - 1]);
    }
    return start;
  }

  private static String ends(int[] text, int columns) {
    BitSet kept = new BitSet();
    kept.set(0, head(text, columns));
    kept.set(tail(text, columns), text.length);
    return show(text, kept);
  }

  /** The last fork comes first, because it tells the name from its nearest neighbor. */
  private static String around(int[] text, List<Integer> forks, int columns) {
    int last = forks.getLast();
    BitSet kept = new BitSet();
    addWord(text, kept, last, columns);
    if (kept.isEmpty()) {
      kept.set(last);
    }
    int start = kept.nextSetBit(0);
    int end = kept.length();
    forks.forEach(at -> addWord(text, kept, at, columns));

    // Context goes on one side, so that the difference survives if a table cuts out the middle.
    boolean number = new String(text, start, end - start).chars().allMatch(Character::isDigit);
    int step = number && start > 0 ? -1 : 1;
    boolean inWord = false;
    for (int at = step < 0 ? start - 1 : end; ; at += step) {
      boolean over = at < 0 || at == text.length || text[at] == '"' || text[at] == '…';
      boolean letter = !over && Character.isLetterOrDigit(text[at]);
      if (inWord && !letter) {
        keepIfItFits(text, kept, Math.min(at + 1, start), Math.max(at, end), columns);
      }
      if (over || Math.abs(at - last) > columns) {
        return show(text, kept);
      }
      inWord = letter;
    }
  }

  private static void addWord(int[] text, BitSet kept, int at, int columns) {
    for (int reach : REACHES) {
      int start = at;
      while (start > Math.max(0, at - reach) && Character.isLetterOrDigit(text[start - 1])) {
        start--;
      }
      // A word that ends at the fork, as 10 does beside 103, is complete.
      int end = start < at && !Character.isLetterOrDigit(text[at]) ? at : at + 1;
      while (end < Math.min(text.length, at + 1 + reach) && Character.isLetterOrDigit(text[end])) {
        end++;
      }
      if (kept.nextClearBit(start) >= end || keepIfItFits(text, kept, start, end, columns)) {
        return;
      }
    }
  }

  private static boolean keepIfItFits(int[] text, BitSet kept, int start, int end, int columns) {
    BitSet more = (BitSet) kept.clone();
    more.set(start, end);
    boolean fits = width(show(text, more)) <= columns;
    if (fits) {
      kept.or(more);
    }
    return fits;
  }

  private static String show(int[] text, BitSet kept) {
    StringBuilder shown = new StringBuilder();
    for (int at = 0; at < text.length; ) {
      int next = kept.get(at) ? kept.nextClearBit(at) : kept.nextSetBit(at);
      int end = next < 0 ? text.length : next;
      // A gap must save room.
      boolean whole = kept.get(at) || (end - at <= 2 && width(new String(text, at, end - at)) <= 2);
      shown.append(whole ? new String(text, at, end - at) : GAP);
      at = end;
    }
    return shown.toString();
  }
}
