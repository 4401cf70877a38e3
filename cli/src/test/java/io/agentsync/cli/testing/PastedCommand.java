package io.agentsync.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Pastes a printed command into a real shell. */
public final class PastedCommand {

  /** Stands in for the tool, so that the tool itself can run with the clock of the test. */
  private static final String PRINT_ARGUMENTS = "printf '%s\\0' ";

  private static final String TOOL = "sync-diag ";

  private PastedCommand() {}

  /** Returns the command in a line: everything from the name of the tool on. */
  public static String in(String line) {
    assertThat(line).contains(TOOL);
    return line.substring(line.indexOf(TOOL));
  }

  /** Runs the command in a line with the arguments that a shell makes of it. */
  public static Tool.Ran run(String line, Tool tool) throws IOException, InterruptedException {
    String arguments = shell(PRINT_ARGUMENTS + in(line).substring(TOOL.length()));
    assertThat(arguments).as(line).endsWith("\0");
    return tool.run(arguments.substring(0, arguments.length() - 1).split("\0", -1));
  }

  /** Runs any command, which has to succeed, and returns its output. */
  public static String shell(String command) throws IOException, InterruptedException {
    Process shell = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as("%s: %s", command, output).isZero();
    return output;
  }
}
