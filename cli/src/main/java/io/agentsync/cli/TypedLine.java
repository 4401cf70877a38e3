package io.agentsync.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The words of a command line, sorted by role even where the parser rejects them. */
final class TypedLine {

  final List<String> words;
  final CommandSpec root;

  /** The subcommand, or the root if there is none. */
  final CommandSpec command;

  /** The position of the subcommand; -1 if there is none. */
  final int subcommand;

  /** The position of {@code --}, or the number of words. */
  final int end;

  /** The positions of the words that are not the subcommand, options or their values. */
  final List<Integer> arguments = new ArrayList<>();

  /** The positions of the options that the command does not have. */
  final List<Integer> unknownOptions = new ArrayList<>();

  TypedLine(CommandSpec root, List<String> words) {
    this.root = root;
    this.words = List.copyOf(words);
    this.end = words.contains("--") ? words.indexOf("--") : words.size();
    CommandSpec current = root;
    int named = -1;
    for (int i = 0; i < end; i++) {
      String word = words.get(i);
      OptionSpec option = current.optionsMap().get(name(i));
      if (option != null) {
        i += takesNext(option, i) ? 1 : 0;
      } else if (word.startsWith("-") && word.length() > 1) {
        boolean lacksADash = current.optionsMap().containsKey("-" + name(i));
        if (lacksADash || !current.posixOptionsMap().containsKey(word.charAt(1))) {
          unknownOptions.add(i);
        } else if (word.matches("-[qv]+o")) {
          i++;
        }
      } else if (current.subcommands().containsKey(word) && onlyValuesSoFar()) {
        current = current.subcommands().get(word).getCommandSpec();
        named = i;
      } else {
        arguments.add(i);
      }
    }
    this.command = current;
    this.subcommand = named;
  }

  private boolean takesNext(OptionSpec option, int at) {
    return option.arity().max() > 0
        && !words.get(at).contains("=")
        && at + 1 < end
        && (option.arity().min() > 0 || !words.get(at + 1).startsWith("-"));
  }

  private boolean onlyValuesSoFar() {
    return arguments.stream().allMatch(at -> unknownOptions.contains(at - 1));
  }

  /** Returns a word without the value that follows its {@code =}. */
  String name(int at) {
    return words.get(at).replaceFirst("(?s)=.*", "");
  }

  /** Returns the option whose value is the word at a position. */
  Optional<OptionSpec> optionOfValue(int at) {
    Optional<OptionSpec> attached = option(name(at)).filter(any -> words.get(at).contains("="));
    return attached.isPresent() || at == 0
        ? attached
        : option(words.get(at - 1)).filter(option -> takesNext(option, at - 1));
  }

  Optional<OptionSpec> option(String name) {
    return Optional.ofNullable(command.optionsMap().get(name));
  }

  boolean has(String option) {
    return words.subList(0, end).stream()
        .anyMatch(word -> word.equals(option) || word.startsWith(option + "="));
  }

  /** Returns the words with those from {@code from} up to {@code to} replaced. */
  List<String> replace(int from, int to, String... replacement) {
    List<String> changed = new ArrayList<>(words.subList(0, from));
    changed.addAll(List.of(replacement));
    changed.addAll(words.subList(to, words.size()));
    return changed;
  }

  /** Returns the line with other words. */
  TypedLine with(List<String> others) {
    return new TypedLine(root, others);
  }

  /** Returns the words with another subcommand, which comes first. */
  List<String> under(String other) {
    List<String> changed =
        subcommand < 0 ? new ArrayList<>(words) : replace(subcommand, subcommand + 1);
    changed.add(0, other);
    return changed;
  }
}
