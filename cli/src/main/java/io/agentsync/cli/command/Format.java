package io.agentsync.cli.command;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The output formats, and the modes that offer them. */
public enum Format {
  TABLE,
  PLAIN,
  JSON,
  /** One JSON object per line, for modes with several items. */
  JSONL,
  /** Metrics. */
  PROMETHEUS,
  /** One line for Nagios, and its exit codes. */
  NAGIOS,
  /** A page for browsers. */
  HTML;

  /** Returns the formats of a mode. */
  public static Set<Format> offeredBy(CommandLine mode) {
    return switch (mode.getCommandName()) {
      case "list" -> EnumSet.of(TABLE, PLAIN, JSON, JSONL, PROMETHEUS);
      case "monitor", "registry" -> EnumSet.of(TABLE, PLAIN, JSON, JSONL);
      case "stats" -> EnumSet.of(TABLE, PLAIN, JSON, PROMETHEUS, NAGIOS);
      case "explain" -> EnumSet.of(TABLE, PLAIN, JSON, JSONL, HTML);
      // Their output is that of another command, a protocol, or for people only.
      case "exec", "mcp", "setup" -> EnumSet.of(TABLE);
      default -> EnumSet.of(TABLE, PLAIN, JSON);
    };
  }

  /**
   * Refuses a format that the mode does not have, before the mode does anything.
   *
   * @throws ParameterException that names the formats of the mode
   */
  public static void check(GlobalOptions options, ParseResult parsed) {
    ParseResult leaf = parsed;
    while (leaf.hasSubcommand()) {
      leaf = leaf.subcommand();
    }
    CommandLine mode = leaf.commandSpec().commandLine();
    if (!offeredBy(mode).contains(options.format())) {
      throw new ParameterException(
          mode,
          "-o %s is not available for %s; use one of: %s"
              .formatted(
                  options.format(),
                  leaf == parsed ? "the overview" : mode.getCommandName(),
                  offeredBy(mode).stream()
                      .map(Format::toString)
                      .collect(Collectors.joining(", "))));
    }
  }

  /** Returns whether the answer itself contains its problems. */
  boolean forPrograms() {
    return this == JSON || this == JSONL;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
