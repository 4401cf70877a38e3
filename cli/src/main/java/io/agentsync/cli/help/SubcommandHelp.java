package io.agentsync.cli.help;

import io.agentsync.cli.invocation.Format;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The content of the help for the tool or one subcommand, shared by the terminal help, the manual
 * page and the reference page. Everything but the examples comes from the parser's annotations.
 *
 * @param description a short summary
 * @param synopsis the usage line
 * @param examples example commands and what they do
 * @param arguments arguments and their descriptions
 * @param options options and their descriptions; for a subcommand, without the global options
 * @param notes paragraphs with further details
 */
public record SubcommandHelp(
    String description,
    String synopsis,
    Map<String, String> examples,
    Map<String, String> arguments,
    Map<String, String> options,
    List<String> notes) {

  /** Says what the tool does by itself. */
  static final String WITHOUT_SUBCOMMAND =
      "Without a subcommand, sync-diag lists the sync points and prints statistics.";

  /** Explains the second spelling of subcommands. */
  public static final String FLAG_SPELLING =
      "Every subcommand except `status` and `help` can also be written as an option: --list is"
          + " the same as `list`.";

  /** The formats that the help for {@code -o} promises, and that a subcommand need not list. */
  private static final Set<Format> USUAL_FORMATS = Set.of(Format.TABLE, Format.PLAIN, Format.JSON);

  public static SubcommandHelp of(CommandLine subcommand) {
    CommandSpec spec = subcommand.getCommandSpec();
    boolean tool = spec.parent() == null;
    Map<String, String> arguments = new LinkedHashMap<>();
    StringBuilder synopsis = new StringBuilder(spec.qualifiedName()).append(" [OPTIONS]");
    for (PositionalParamSpec argument : spec.positionalParameters()) {
      String label = argument.paramLabel() + (argument.arity().max() > 1 ? "..." : "");
      synopsis.append(' ').append(argument.arity().min() == 0 ? "[" + label + "]" : label);
      arguments.put(label, meaning(argument));
    }
    Map<String, String> options = new LinkedHashMap<>();
    for (OptionSpec option : spec.options()) {
      if (!option.hidden() && (tool || !isGlobal(option))) {
        options.put(names(option), meaning(option));
      }
    }
    List<String> notes = new ArrayList<>(paragraphs(spec.usageMessage().footer()));
    Set<Format> formats = Format.offeredBy(subcommand);
    if (!USUAL_FORMATS.containsAll(formats)) {
      notes.add(
          formats.stream()
              .map(Format::toString)
              .collect(Collectors.joining(", ", "Output formats (-o): ", ".")));
    }
    return new SubcommandHelp(
        String.join(" ", spec.usageMessage().description()),
        (tool ? synopsis.append(" [SUBCOMMAND]") : synopsis).toString(),
        HelpExamples.of(spec.name()),
        arguments,
        options,
        notes);
  }

  /** Returns the subcommands of a group with their descriptions. */
  public static Map<String, String> subcommands(CommandLine tool, SubcommandGroup group) {
    Map<String, String> subcommands = new LinkedHashMap<>();
    for (CommandLine subcommand : group.in(tool)) {
      CommandSpec spec = subcommand.getCommandSpec();
      subcommands.put(spec.name(), String.join(" ", spec.usageMessage().description()));
    }
    return subcommands;
  }

  /** Returns the subcommands for users, in the order of the help. */
  static List<CommandLine> visible(CommandLine tool) {
    return tool.getSubcommands().values().stream()
        .distinct()
        .filter(subcommand -> !subcommand.getCommandSpec().usageMessage().hidden())
        .toList();
  }

  static boolean takesSyncPoint(CommandSpec subcommand) {
    return subcommand.positionalParameters().stream()
        .anyMatch(parameter -> parameter.paramLabel().equals("ID"));
  }

  static boolean isGlobal(OptionSpec option) {
    return option.inherited() || option.usageHelp() || option.versionHelp();
  }

  private static String names(OptionSpec option) {
    String names =
        Arrays.stream(option.names())
            .sorted(Comparator.comparingInt(String::length))
            .collect(Collectors.joining(", "));
    if (option.arity().max() == 0) {
      return names;
    }
    String label = option.paramLabel();
    String all = option.splitRegex().isEmpty() ? label : label + ",...";
    return option.arity().min() == 0 ? names + "[=" + all + "]" : names + "=" + all;
  }

  static String meaning(ArgSpec argument) {
    String text = String.join(" ", argument.description());
    if (argument.completionCandidates() != null) {
      text = text.replace("${COMPLETION-CANDIDATES}", String.join(", ", candidates(argument)));
    }
    return text.replace("${DEFAULT-VALUE}", String.valueOf(argument.defaultValue()));
  }

  /** Returns the first sentence of a description, which is all that fits in a completion menu. */
  static String summary(ArgSpec argument) {
    return meaning(argument).replaceFirst("\\.( .*)?$", "");
  }

  static List<String> candidates(ArgSpec argument) {
    return argument.completionCandidates() == null
        ? List.of()
        : StreamSupport.stream(argument.completionCandidates().spliterator(), false).toList();
  }

  /** Splits text into paragraphs at empty lines, so that each one can be rewrapped. */
  private static List<String> paragraphs(String... lines) {
    return Arrays.stream(String.join("\n", lines).split("\n\n", -1))
        .map(paragraph -> paragraph.strip().replace('\n', ' '))
        .filter(paragraph -> !paragraph.isEmpty())
        .toList();
  }
}
