package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the same matches as {@link Matcher#find} would for each of several patterns, in one pass
 * over a text. A pattern takes a hundred times as long as a search for a word, so it is tried only
 * where one of its clues begins. It sees the whole text, so a match can have any length. This class
 * is thread-safe.
 */
public class PatternSearch {

  private static final int ASCII = 128;

  /** Setting this bit makes a letter lowercase. It also merges some signs, which does no harm. */
  private static final int LOWERCASE = 0x20;

  /**
   * A pattern to search for.
   *
   * @param clues ASCII words in any case; every match begins with one of them
   */
  record Form(List<String> clues, Pattern pattern) {
    Form(String clues, String pattern) {
      this(List.of(clues.split("\\|", -1)), Pattern.compile(pattern));
    }
  }

  private record Clue(String word, int form) {}

  private final List<Form> forms;

  /** The clues that begin with each pair of characters. */
  private final Clue[][] clues = new Clue[ASCII * ASCII][];

  PatternSearch(List<Form> forms) {
    this.forms = forms;
    Arrays.fill(clues, new Clue[0]);
    for (int form = 0; form < forms.size(); form++) {
      for (String word : forms.get(form).clues()) {
        add(new Clue(word, form));
      }
    }
  }

  /** Returns a search for one pattern, given the words that a match can begin with, as in a|b. */
  public static PatternSearch of(String clues, String pattern) {
    return new PatternSearch(List.of(new Form(clues, pattern)));
  }

  private void add(Clue clue) {
    String word = clue.word();
    for (char next = 0; next < ASCII; next++) {
      if (next == ((word.length() > 1 ? word.charAt(1) : next) | LOWERCASE)) {
        int pair = pair(word.charAt(0), next);
        clues[pair] = Arrays.copyOf(clues[pair], clues[pair].length + 1);
        clues[pair][clues[pair].length - 1] = clue;
      }
    }
  }

  /** Returns where the first match begins, or -1 if there is none. */
  public int indexIn(String text) {
    List<Integer> starts = new ArrayList<>();
    forEachMatch(text, match -> starts.add(match.start()));
    return starts.isEmpty() ? -1 : starts.get(0);
  }

  public boolean occursIn(String text) {
    return indexIn(text) >= 0;
  }

  /** Passes on each match, which is valid only during that call. */
  void forEachMatch(String text, Consumer<MatchResult> action) {
    if (forms.isEmpty()) {
      return;
    }
    Matcher[] matchers = new Matcher[forms.size()];
    int[] searchedUpTo = new int[forms.size()];
    char[] chars = Arrays.copyOf(text.toCharArray(), text.length() + 1);
    for (int at = 0; at < chars.length - 1; at++) {
      for (Clue clue : clues[pair(chars[at], chars[at + 1])]) {
        int form = clue.form();
        if (at < searchedUpTo[form] || !beginsAt(clue.word(), chars, at)) {
          continue;
        }
        if (matchers[form] == null) {
          matchers[form] =
              forms
                  .get(form)
                  .pattern()
                  .matcher(text)
                  .useTransparentBounds(true)
                  .useAnchoringBounds(false);
        }
        if (matchers[form].region(at, text.length()).lookingAt()) {
          searchedUpTo[form] = matchers[form].end();
          action.accept(matchers[form]);
        }
      }
    }
  }

  /** The first two characters have been compared already. */
  private static boolean beginsAt(String word, char[] text, int at) {
    for (int i = 2; i < word.length(); i++) {
      if (at + i == text.length || (text[at + i] | LOWERCASE) != (word.charAt(i) | LOWERCASE)) {
        return false;
      }
    }
    return true;
  }

  private static int pair(char first, char second) {
    return ((first | LOWERCASE) & (ASCII - 1)) * ASCII + ((second | LOWERCASE) & (ASCII - 1));
  }
}
