package io.agentsync.cli.coding.setup;

import java.util.List;
import java.util.Locale;

/** The supported coding clients. {@link ClientFiles} locates their settings. */
public enum Client {
  CLAUDE(
      "Claude Code",
      "PermissionRequest Notification PreToolUse PostToolUse PostToolUseFailure Elicitation"
          + " ElicitationResult UserPromptSubmit Stop StopFailure SessionEnd"),
  CODEX(
      "Codex",
      "PermissionRequest PreToolUse PostToolUse UserPromptSubmit Stop Interrupt SessionEnd"),
  GEMINI("Gemini CLI", "Notification BeforeTool AfterTool BeforeAgent AfterAgent SessionEnd");

  private final String title;
  private final String events;

  Client(String title, String events) {
    this.title = title;
    this.events = events;
  }

  /** Returns the name of the product. */
  public String title() {
    return title;
  }

  /** Returns the events that show whether an agent is working, idle or waiting for a person. */
  public List<String> events() {
    return List.of(events.split(" ", -1));
  }

  /**
   * Returns whether the client asks before it calls our tools. Codex does not, because the tools'
   * annotations declare that they are not destructive and do not reach other systems.
   */
  public boolean needsPermission() {
    return this != CODEX;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
