package io.agentsync.cli.origin;

import io.agentsync.cli.invocation.Invocation;
import io.agentsync.cli.invocation.SuggestedCommand;
import io.agentsync.cli.origin.OnChange.Mode;
import io.agentsync.model.text.Secrets;
import io.agentsync.model.text.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The command line of a stage or of {@code resume}, to be run again with another {@code --changed}.
 *
 * @param words the arguments of the tool, without any mode; none if the line cannot be shown
 */
public record CallLine(List<String> words) {

  /** A longer line would bury the message. */
  private static final int LONGEST = 4_000;

  /** Returns the line of the subcommand that is running, with the job that it has inherited. */
  public static CallLine of(Invocation call, CommandSpec running) {
    List<String> typed = SuggestedCommand.typed(running);
    int end = typed.contains("--") ? typed.indexOf("--") : typed.size();
    List<String> words = new ArrayList<>();
    for (int at = 0; at < end; at++) {
      String word = typed.get(at);
      if (word.equals(OnChange.OPTION) && Mode.named(typed.get(at + 1)).isPresent()) {
        at++;
      } else if (word.startsWith("--file=")) {
        words.add(word.substring("--file=".length()));
      } else if (!word.startsWith(OnChange.OPTION + "=")
          || Mode.named(word.substring(OnChange.OPTION.length() + 1)).isEmpty()) {
        words.add(word);
      }
    }
    if (!call.hasJobOption()) {
      words.addAll(call.scope().arguments());
    }
    words.addAll(typed.subList(end, typed.size()));
    return new CallLine(words);
  }

  /** Returns whether the line does not work without its standard input. */
  boolean readsInput() {
    List<String> options = words.stream().takeWhile(it -> !it.equals("--")).toList();
    return options.contains("--files")
        ? options.contains("-")
        : options.contains("fanout") || options.contains("--stdin");
  }

  /** Returns this line, unless it is too long, or would not be the same line when it is copied. */
  CallLine ifShowable() {
    String line = String.join(" ", words);
    return line.length() <= LONGEST
            && !Mentions.DESCRIPTOR.matcher(line).find()
            && line.indexOf('\uFFFD') < 0
            && Secrets.mask(line).equals(line)
        ? this
        : new CallLine(List.of());
  }

  /** Returns the whole command with a mode, if it can be shown. */
  Optional<Text> with(Mode mode) {
    List<String> all = new ArrayList<>(ifShowable().words());
    if (!all.contains("--")) {
      return Optional.empty();
    }
    all.addAll(all.indexOf("--"), List.of(OnChange.OPTION, mode.toString()));
    all.addFirst("sync-diag");
    return Optional.of(Text.command(all));
  }
}
