package io.agentsync.cli.command.agent;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The command of a batch.
 *
 * @param words the words as they were typed
 * @param placeholder the text that stands for an input
 */
record CommandTemplate(List<String> words, String placeholder) {

  static final String DEFAULT_PLACEHOLDER = "{}";

  /** GNU parallel's other placeholders, but not a shell's variable or the count in a regex. */
  private static final Pattern OF_PARALLEL =
      Pattern.compile(
          "(?<!\\$)\\{(?:\\d*(?:\\.|//?|/\\.)|#|%|=.+=)\\}|(?<![^\\s\"'/=])\\{\\d+\\}|^::::?\\+?$");

  private static final Pattern IN_A_PATH =
      Pattern.compile("\\{(?:\\d*|[a-z_]+)\\}|" + OF_PARALLEL.pattern());

  /** Returns the words with an input in place of each placeholder. */
  List<String> with(String input) {
    List<String> replaced = new ArrayList<>(words);
    replaced.replaceAll(word -> word.replace(placeholder, input));
    return replaced;
  }

  boolean hasPlaceholder() {
    return words.stream().anyMatch(word -> word.contains(placeholder));
  }

  /** Returns whether the placeholder is a whole argument, and also occurs within a sentence. */
  boolean hasPlaceholderInText() {
    return words.contains(placeholder)
        && words.stream()
            .anyMatch(
                it -> it.contains(placeholder) && it.chars().anyMatch(Character::isWhitespace));
  }

  /** Returns the first text that only GNU parallel would replace. */
  Optional<String> syntaxOfParallel() {
    return words.stream()
        .flatMap(it -> OF_PARALLEL.matcher(it).results())
        .map(MatchResult::group)
        .findFirst();
  }

  /** Returns the first placeholder in a path that is not this command's own. */
  Optional<String> otherPlaceholderIn(String path) {
    return IN_A_PATH
        .matcher(path)
        .results()
        .map(MatchResult::group)
        .filter(it -> !it.equals(placeholder))
        .findFirst();
  }

  /** Returns a path with this command's placeholder instead of any other. */
  String withOwnPlaceholder(String path) {
    return IN_A_PATH.matcher(path).replaceAll(Matcher.quoteReplacement(placeholder));
  }

  /** Returns whether the program is the same for all inputs. */
  boolean sharesProgram() {
    return !words.get(0).contains(placeholder);
  }
}
