package io.agentsync.cli.coding.setup;

import io.agentsync.model.text.ShellWord;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds hook commands, and recognizes the ones that any version of setup has written.
 *
 * @param portable whether the commands must work in every clone of a repository
 */
record HookCommand(Client client, ClientFiles files, boolean portable) {

  static final String SCRIPT = "agent-sync-hook.sh";

  private static final String SILENT = " 2>/dev/null || ";
  private static final String IN_SKILL = Pattern.quote("/skills/agent-sync/" + SCRIPT);

  /** The script by its absolute path, in any directory: the project may have moved. */
  private static final String ABSOLUTE =
      "/[\\w./:@%+-]*" + IN_SKILL + "|'/(?:[^']*+'\\\\'')*+[^']*" + IN_SKILL + "'";

  /** With another event, a command in the earlier format is a copy made by the user. */
  private static final String EARLIER_EVENTS =
      "PermissionRequest|Notification|PreToolUse|PostToolUse|UserPromptSubmit|Stop|SessionEnd"
          + "|BeforeTool|AfterTool|BeforeAgent|AfterAgent";

  private static final String EARLIER_PORTABLE =
      "(?:\"\\$CLAUDE_PROJECT_DIR\"|\\$GEMINI_PROJECT_DIR|\"\\$\\(git rev-parse --show-toplevel\\)\")/\\.(?:claude|agents)"
          + IN_SKILL;

  /**
   * Returns a command that never fails: without its script sh exits with 2, which means "block".
   */
  String of(String event) {
    return firstOf(
        portable ? inProject() : List.of(ShellWord.of(files.script().toString())), event);
  }

  /** Returns whether this or an earlier version writes exactly that command. */
  boolean isOurs(String command, String event) {
    return command.equals(of(event))
        || command.equals(firstOf(inProject(), event))
        || command
            .replaceFirst("sh (?:%s) ".formatted(ABSOLUTE), "sh PATH ")
            .equals(firstOf(List.of("PATH"), event))
        || isEarlier(command, event);
  }

  /** Returns whether a command is from the versions that wrote no timeouts. */
  static boolean isEarlier(String command, String event) {
    return event.matches(EARLIER_EVENTS)
        && command.matches(
            "sh (?:%s|%s) %s".formatted(ABSOLUTE, EARLIER_PORTABLE, Pattern.quote(event)));
  }

  private String firstOf(List<String> scripts, String event) {
    String command =
        scripts.stream()
            .map(script -> "sh " + script + " " + event + SILENT)
            .collect(Collectors.joining("", "", ":"));
    // On a timeout, Gemini CLI kills only the shell, then waits for whoever holds its pipes.
    return client == Client.GEMINI ? "exec 2>/dev/null; printf %s \"$(" + command + ")\"" : command;
  }

  private List<String> inProject() {
    String script = "/" + files.root().relativize(files.script());
    return switch (client) {
      case CLAUDE -> List.of("\"$CLAUDE_PROJECT_DIR\"" + script);
      // In a worktree Codex takes the hooks of the main checkout, which may have the only script.
      case CODEX ->
          List.of(
              "\"$(git rev-parse --show-toplevel 2>/dev/null)\"" + script,
              "\"$(git rev-parse --git-common-dir 2>/dev/null)\"/.." + script);
      // Gemini CLI replaces the variable with a path in quotes.
      case GEMINI -> List.of("$GEMINI_PROJECT_DIR" + script);
    };
  }
}
