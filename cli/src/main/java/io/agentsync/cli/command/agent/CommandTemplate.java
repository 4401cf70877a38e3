package io.agentsync.cli.command.agent;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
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

  /** Returns the words with an input in place of each placeholder. */
  List<String> with(String input) {
    return words.stream().map(word -> word.replace(placeholder, input)).toList();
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

  /** Returns whether the program is the same for all inputs. */
  boolean sharesProgram() {
    return !words.get(0).contains(placeholder);
  }
}
