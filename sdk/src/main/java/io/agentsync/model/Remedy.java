package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A suggested way to resolve a {@link Cause}.
 *
 * @param advice what to do, as a sentence
 * @param command the command that does it, as a program name and arguments, or an empty list if
 *     there is none
 */
public record Remedy(String advice, List<String> command) {

  public Remedy {
    command = List.copyOf(command);
  }

  /** Returns a copy whose command has a {@code --store} option. This remedy must have a command. */
  public Remedy in(String store) {
    List<String> words = new ArrayList<>(command);
    words.addAll(1, List.of("--store", Passwords.mask(store)));
    return new Remedy(advice, words);
  }

  /** Returns the command, quoted for pasting into a shell, or an empty string if there is none. */
  public String line() {
    return command.stream().map(ShellWord::of).collect(Collectors.joining(" "));
  }
}
