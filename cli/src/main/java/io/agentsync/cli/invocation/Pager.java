package io.agentsync.cli.invocation;

import io.agentsync.cli.live.UserEnvironment;
import io.agentsync.internal.machine.UserShell;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.Charset;
import java.util.Map;

/** Shows text that is longer than the terminal in {@code $PAGER}, or {@code less}, as git does. */
final class Pager {

  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;

  private Pager() {}

  /** Returns whether a text fits a terminal, or its height is not known. */
  static boolean fits(String text, Map<String, String> environment) {
    String rows = environment.getOrDefault("LINES", "");
    return !rows.matches("[1-9][0-9]{0,4}") || text.lines().count() < Integer.parseInt(rows);
  }

  /** Shows the text; returns false if there is no pager, or {@code PAGER} is empty. */
  static boolean show(String text, Charset charset, Map<String, String> environment) {
    UserShell user = UserShell.ofPlatform();
    String pager = environment.getOrDefault("PAGER", user == UserShell.POSIX ? "less" : "");
    if (pager.isBlank()) {
      return false;
    }
    ProcessBuilder shell = new ProcessBuilder(user.running(pager));
    UserEnvironment.restore(shell.environment());
    // Without R, less shows the codes of colors instead of colors.
    String own = environment.get("LESS");
    shell.environment().put("LESS", own == null ? "FRX" : "R " + own);
    try {
      Process process =
          shell.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT).start();
      write(text, charset, process);
      int code = process.waitFor();
      // cmd.exe has no exit code of its own for a missing program.
      return user == UserShell.POSIX ? code != NOT_FOUND && code != NOT_EXECUTABLE : code == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private static void write(String text, Charset charset, Process process) {
    try (OutputStream out = process.getOutputStream()) {
      out.write(text.getBytes(charset));
    } catch (IOException e) {
      // The user has left the pager before the end of the text.
    }
  }
}
