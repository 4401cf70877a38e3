package io.agentsync.cli.coding.setup;

import io.agentsync.cli.live.UserEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds, updates and removes the entry that starts our server.
 *
 * <p>A value is ours if this or an earlier version writes it. An entry with anything else is never
 * removed, not even in part: clients refuse an entry without a command.
 */
final class ServerEntry {

  static final String NAME = "agent-sync";

  private static final String PROGRAM = "sync-diag";

  /** The client's timeout for a tool call, which limits how long one {@code meet} can wait. */
  private static final int TIMEOUT_SECONDS = 3600;

  /** Earlier versions did not write this key. */
  private static final String STARTUP_TIMEOUT = "startup_timeout_sec";

  /** Leaves time to start a JVM on a busy machine. */
  private static final int STARTUP_SECONDS = 60;

  private static final List<JsonNode> EARLIER_VARIABLES =
      List.of(
          JsonOutline.JSON.valueToTree(
              List.of("AGENT_SYNC_STORE", "AGENT_SYNC_RUN", "XDG_STATE_HOME", "JAVA_HOME")),
          JsonOutline.JSON.valueToTree(
              List.of(
                  "AGENT_SYNC_STORE",
                  "AGENT_SYNC_RUN",
                  "AGENT_SYNC_AGENT",
                  "XDG_STATE_HOME",
                  "JAVA_HOME")));

  private final FileChange file;
  private final SettingsEditor editor;
  private final KeyPath path;
  private final ObjectNode wanted = JsonOutline.JSON.createObjectNode();

  ServerEntry(Client client, FileChange file, String launcher) {
    this.file = file;
    this.editor = SettingsEditor.of(file);
    this.path = path(client);
    wanted.put("command", launcher).putArray("args").add("mcp");
    if (client == Client.CODEX) {
      // Codex passes only the listed environment variables to the server.
      List.of(
              "AGENT_SYNC_STORE",
              "AGENT_SYNC_JOB",
              "AGENT_SYNC_RUN",
              "AGENT_SYNC_AGENT",
              "XDG_STATE_HOME",
              "JAVA_HOME")
          .forEach(wanted.putArray("env_vars")::add);
      wanted.put("tool_timeout_sec", TIMEOUT_SECONDS).put(STARTUP_TIMEOUT, STARTUP_SECONDS);
    } else {
      wanted.put("timeout", TIMEOUT_SECONDS * 1000);
    }
  }

  static KeyPath path(Client client) {
    return KeyPath.of(client == Client.CODEX ? "mcp_servers" : "mcpServers", NAME);
  }

  boolean exists() {
    return !editor.get(path).isMissingNode();
  }

  void install() {
    if (!exists()) {
      editor.put(path, wanted);
      return;
    }
    if (Stream.of("command", "url", "httpUrl").allMatch(key -> value(key).isMissingNode())) {
      throw file.damaged(editor.offset(path), path + " has no command");
    }
    for (String key : wanted.propertyNames()) {
      if (updates(key)) {
        editor.put(path.then(key), wanted.get(key));
      }
    }
    for (String key : wanted.propertyNames()) {
      if (!isCurrent(key)) {
        file.note(
            editor.offset(value(key).isMissingNode() ? path : path.then(key)),
            "left %s unchanged. The standard value is %s."
                .formatted(path.then(key), ValueLayout.inline(wanted.get(key))));
      }
    }
  }

  /** Returns whether {@link #install} writes a key of the existing entry. */
  boolean updates(String key) {
    boolean fromSetup =
        wanted.propertyNames().stream()
            .allMatch(each -> editor.get(path).has(each) || isEarlier(each));
    // A missing key can be added if the entry is in our notation, which its command shows.
    KeyPath present = path.then(value(key).isMissingNode() ? "command" : key);
    return fromSetup && !isCurrent(key) && isEarlier(key) && !editor.isHandwritten(present);
  }

  void remove() {
    if (!exists()) {
      return;
    }
    Set<String> edited = new TreeSet<>(editor.get(path).propertyNames());
    edited.addAll(wanted.propertyNames());
    edited.removeIf(key -> isCurrent(key) || isEarlier(key));
    if (edited.isEmpty() && !editor.isHandwritten(path)) {
      editor.remove(path);
    } else {
      file.note(
          editor.offset(path),
          "kept %s because you have edited it (%s). To remove the server, delete the entry by hand."
              .formatted(
                  path, edited.isEmpty() ? "comments or formatting" : String.join(", ", edited)));
    }
  }

  JsonNode value(String key) {
    return editor.get(path.then(key));
  }

  private boolean isCurrent(String key) {
    JsonNode value = value(key);
    JsonNode ours = wanted.path(key);
    // Codex turns 3600 into 3600.0 when it adds another server.
    return (value.isNumber() && ours.isNumber())
        ? value.asDouble(0) == ours.asDouble()
        : value.equals(ours);
  }

  private boolean isEarlier(String key) {
    return switch (key) {
      case "command" -> isLauncher(value(key).stringValueOpt().orElse(""));
      case "env_vars" -> EARLIER_VARIABLES.contains(value(key));
      case STARTUP_TIMEOUT -> wanted.has(key) && value(key).isMissingNode();
      default -> false;
    };
  }

  /**
   * Distinguishes another installation, which may be gone, from a user's wrapper of the same name.
   */
  private static boolean isLauncher(String command) {
    if (!command.matches("(/[^\\p{Cntrl}$]*)?/" + PROGRAM)) {
      return command.equals(PROGRAM);
    }
    try {
      return Files.readString(Path.of(command)).contains(UserEnvironment.LAUNCHER + "=");
    } catch (IOException e) {
      return e instanceof NoSuchFileException;
    }
  }
}
