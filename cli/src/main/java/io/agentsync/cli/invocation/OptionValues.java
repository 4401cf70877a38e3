package io.agentsync.cli.invocation;

import io.agentsync.model.text.ShellWord;
import java.util.Map;
import java.util.Set;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Normalizes option values before the parser reads them.
 *
 * <p>After {@code =}, any text is a value, as in {@code --reason=-v}. Without {@code =}, an option
 * is never taken as the value of the option before it, because the user probably forgot the value.
 * Spaces around the commas in a list are ignored, and so are spaces around a number, which BSD's
 * {@code wc -l} prints.
 */
public final class OptionValues implements IParameterPreprocessor {

  private static final Set<Class<?>> NUMBERS =
      Set.of(Integer.class, Long.class, int.class, long.class);

  @Override
  @SuppressWarnings("JdkObsolete") // The parser uses this stack, with the first argument on top.
  public boolean preprocess(
      Stack<String> arguments,
      CommandSpec command,
      @Nullable ArgSpec ofCommand,
      Map<String, Object> info) {
    for (int i = arguments.size() - 1; i >= 0; i--) {
      String argument = arguments.get(i);
      if (argument.equals("--") || command.subcommands().containsKey(argument)) {
        return false;
      }
      String name = nameIn(argument);
      OptionSpec option = command.optionsMap().get(name);
      if (option == null || option.arity().max() == 0) {
        continue;
      }
      if (!name.equals(argument)) {
        arguments.set(i, name + "=" + tidy(option, argument.substring(name.length() + 1)));
      } else if (i > 0 && !isOption(command, arguments.get(i - 1))) {
        i--;
        arguments.set(i, tidy(option, arguments.get(i)));
      } else if (i > 0 && option.arity().min() > 0) {
        throw new MissingParameterException(
            command.commandLine(),
            option,
            "%s needs a value, but is followed by %s; if that is the value, use %s=%s"
                .formatted(name, arguments.get(i - 1), name, ShellWord.of(arguments.get(i - 1))));
      } else if (option.arity().min() == 0) {
        arguments.set(i, name + "=" + option.fallbackValue());
      }
    }
    return false;
  }

  private static String nameIn(String argument) {
    int equals = argument.indexOf('=');
    return equals < 0 ? argument : argument.substring(0, equals);
  }

  private static boolean isOption(CommandSpec command, String argument) {
    return argument.equals("--")
        || command.optionsMap().containsKey(nameIn(argument))
        || (argument.length() > 2
            && argument.startsWith("-")
            && command.posixOptionsMap().containsKey(argument.charAt(1)));
  }

  private static String tidy(OptionSpec option, String value) {
    if (option.splitRegex().isEmpty()) {
      return NUMBERS.contains(option.auxiliaryTypes()[0]) ? value.strip() : value;
    }
    String list = value.replaceAll("\\s*,\\s*", ",");
    // The parser would treat a list of empty items as if the option were absent.
    return list.matches(",+") ? "" : list;
  }
}
