package io.agentsync.model;

import io.agentsync.model.text.Text;
import java.util.List;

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
    return new Remedy(advice, new Text.Command(command).withStore(store).words());
  }

  /** Returns the command, quoted for pasting into a shell, or an empty string if there is none. */
  public String line() {
    return Text.command(command).toString();
  }
}
