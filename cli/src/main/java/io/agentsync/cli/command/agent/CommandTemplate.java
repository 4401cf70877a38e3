package io.agentsync.cli.command.agent;

import java.util.List;

/**
 * The command of a batch.
 *
 * @param words the words as they were typed
 * @param placeholder the text that stands for an input
 */
record CommandTemplate(List<String> words, String placeholder) {

  static final String DEFAULT_PLACEHOLDER = "{}";

  /** Returns the words with an input in place of each placeholder. */
  List<String> with(String input) {
    return words.stream().map(word -> word.replace(placeholder, input)).toList();
  }

  boolean hasPlaceholder() {
    return words.stream().anyMatch(word -> word.contains(placeholder));
  }

  /** Returns whether the program is the same for all inputs. */
  boolean sharesProgram() {
    return !words.get(0).contains(placeholder);
  }
}
