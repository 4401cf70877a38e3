package io.agentsync.cli.coding.setup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The locations of a client's server settings, its hook settings and our skill.
 *
 * @param root the directory that contains them, which is never deleted
 */
public record ClientFiles(Path root, Path servers, Path hooks, Path skill) {

  /** Returns the files in a project. */
  public static ClientFiles ofProject(Client client, Path root) {
    return switch (client) {
      case CLAUDE -> below(root, ".mcp.json", ".claude/settings.json", ".claude/skills");
      case CODEX -> below(root, ".codex/config.toml", ".codex/hooks.json", ".agents/skills");
      case GEMINI ->
          below(root, ".gemini/settings.json", ".gemini/settings.json", ".agents/skills");
    };
  }

  /**
   * Returns the files for all projects of a user.
   *
   * @param variables gives the directory that an environment variable names
   */
  public static ClientFiles ofUser(
      Client client, Path home, Function<String, Optional<Path>> variables) {
    return switch (client) {
      case CLAUDE ->
          variables
              .apply("CLAUDE_CONFIG_DIR")
              .map(root -> below(root, ".claude.json", "settings.json", "skills"))
              .orElseGet(
                  () -> below(home, ".claude.json", ".claude/settings.json", ".claude/skills"));
      case CODEX ->
          variables
              .apply("CODEX_HOME")
              .filter(root -> !root.equals(home.resolve(".codex")))
              .map(root -> below(root, "config.toml", "hooks.json", "skills"))
              .orElseGet(() -> ofProject(client, home));
      case GEMINI -> ofProject(client, variables.apply("GEMINI_CLI_HOME").orElse(home));
    };
  }

  private static ClientFiles below(Path root, String servers, String hooks, String skills) {
    return new ClientFiles(
        root,
        root.resolve(servers),
        root.resolve(hooks),
        root.resolve(skills).resolve(ServerEntry.NAME));
  }

  Path instructions() {
    return skill.resolve("SKILL.md");
  }

  Path script() {
    return skill.resolve(HookCommand.SCRIPT);
  }
}
