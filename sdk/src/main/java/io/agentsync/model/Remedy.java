package io.agentsync.model;

import io.agentsync.model.text.Passwords;
import io.agentsync.model.text.ShellWord;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A way to end the trouble that a cause makes.
 *
 * @param advice what to do, as a sentence
 * @param command the words of the command that does it; empty if no command can
 */
public record Remedy(String advice, List<String> command) {

  public Remedy {
    command = List.copyOf(command);
  }

  /** Returns the same for a command that names its store. */
  public Remedy in(String store) {
    List<String> words = new ArrayList<>(command);
    words.addAll(1, List.of("--store", Passwords.mask(store)));
    return new Remedy(advice, words);
  }

  /** Returns the command as a line to paste into a shell; empty if there is none. */
  public String line() {
    return command.stream().map(ShellWord::of).collect(Collectors.joining(" "));
  }
}
