package io.agentsync.cli.testing;

import io.agentsync.cli.command.CommandTree;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.ProgressLine;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine;

/** The subcommands of the tool, taken from its parser. */
public final class Modes {

  private Modes() {}

  /** Returns the tool itself, which has the global options. */
  public static CommandLine tool() {
    OutputStream nowhere = OutputStream.nullOutputStream();
    Console console =
        new Console(
            InputStream.nullInputStream(),
            nowhere,
            nowhere,
            false,
            false,
            StandardCharsets.UTF_8,
            Map.of(),
            Path.of(""),
            Optional.empty(),
            new ProgressLine(nowhere, _ -> {}));
    return CommandTree.of(console, new GlobalOptions());
  }

  /** Returns all subcommands but {@code help} and the hidden ones, by name. */
  public static Map<String, CommandLine> all() {
    Map<String, CommandLine> subcommands = new TreeMap<>();
    tool()
        .getSubcommands()
        .values()
        .forEach(subcommand -> {
          boolean hidden = subcommand.getCommandSpec().usageMessage().hidden();
          if (!hidden && !subcommand.getCommandName().equals("help")) {
            subcommands.put(subcommand.getCommandName(), subcommand);
          }
        });
    return subcommands;
  }
}
