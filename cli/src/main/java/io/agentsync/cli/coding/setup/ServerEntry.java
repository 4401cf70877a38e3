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

  /** The values of {@code env_vars} in earlier versions. */
  private static final List<List<String>> EARLIER_VARIABLES =
      List.of(
          List.of("AGENT_SYNC_STORE", "AGENT_SYNC_RUN", "XDG_STATE_HOME", "JAVA_HOME"),
          List.of(
              "AGENT_SYNC_STORE",
              "AGENT_SYNC_RUN",
              "AGENT_SYNC_AGENT",
              "XDG_STATE_HOME",
              "JAVA_HOME"),
          List.of(
              "AGENT_SYNC_STORE",
              "AGENT_SYNC_JOB",
              "AGENT_SYNC_RUN",
              "AGENT_SYNC_AGENT",
              "XDG_STATE_HOME",
              "JAVA_HOME"));

  private static final String ENV = "env";
  private static final String ENV_VARS = "env_vars";

  private final Client client;
  private final FileChange file;
  private final SettingsEditor editor;
  private final KeyPath path;
  private final ObjectNode wanted = JsonOutline.JSON.createObjectNode();

  ServerEntry(Client client, FileChange file, String launcher) {
    this.client = client;
    this.file = file;
    this.editor = SettingsEditor.of(file);
    this.path = path(client);
    wanted.put("command", launcher).putArray("args").add("mcp");
    if (client == Client.CODEX) {
      PassedVariables.ofServer(client).forEach(wanted.putArray(ENV_VARS)::add);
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

  /** Adds the entry, or updates all of it but its variables. */
  void install() {
    if (!exists()) {
      editor.put(path, wanted);
      return;
    }
    if (Stream.of("command", "url", "httpUrl").allMatch(key -> value(key).isMissingNode())) {
      throw file.damaged(editor.offset(path), path + " has no command");
    }
    List<String> keys =
        wanted.propertyNames().stream().filter(key -> !key.equals(ENV_VARS)).toList();
    for (String key : keys) {
      if (updates(key)) {
        editor.put(path.then(key), wanted.get(key));
      }
    }
    keys.stream().filter(key -> !isCurrent(key)).forEach(this::noteUnchanged);
  }

  /** Adds the variables that an earlier version did not list for Codex, and keeps the user's. */
  void addVariables() {
    List<String> ours = PassedVariables.ofServer(client);
    if (ours.stream().allMatch(this::names)) {
      return;
    }
    if (updatesVariables()) {
      List<String> all = Stream.concat(ours.stream(), listed().stream()).distinct().toList();
      editor.put(path.then(ENV_VARS), JsonOutline.JSON.valueToTree(all));
    } else {
      noteUnchanged(ENV_VARS);
    }
  }

  /**
   * Returns whether {@link #addVariables} may add to the entry. If the entry already passes on some
   * of the newer variables, the user may have removed the others.
   */
  boolean updatesVariables() {
    List<String> latest = EARLIER_VARIABLES.getLast();
    // Any other selection means that the user has removed a name.
    return isFromSetup()
        && EARLIER_VARIABLES.contains(latest.stream().filter(listed()::contains).toList())
        && listed().size() == value(ENV_VARS).size()
        && PassedVariables.LOGIN.stream().noneMatch(listed()::contains)
        && !editor.isHandwritten(path.then(ENV_VARS));
  }

  /** Returns whether the entry passes a variable on, or gives it a value. */
  boolean names(String variable) {
    return value(ENV).has(variable) || (client == Client.CODEX && listed().contains(variable));
  }

  private List<String> listed() {
    return value(ENV_VARS).valueStream().flatMap(each -> each.stringValueOpt().stream()).toList();
  }

  private void noteUnchanged(String key) {
    file.note(
        editor.offset(value(key).isMissingNode() ? path : path.then(key)),
        "left %s unchanged. The standard value is %s."
            .formatted(path.then(key), ValueLayout.inline(wanted.get(key))));
  }

  /** Returns whether {@link #install} writes a key of the existing entry. */
  boolean updates(String key) {
    // A missing key can be added if the entry is in our notation, which its command shows.
    KeyPath present = path.then(value(key).isMissingNode() ? "command" : key);
    return isFromSetup() && !isCurrent(key) && isEarlier(key) && !editor.isHandwritten(present);
  }

  private boolean isFromSetup() {
    return wanted.propertyNames().stream()
        .allMatch(key -> editor.get(path).has(key) || isEarlier(key));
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
      case ENV_VARS -> EARLIER_VARIABLES.contains(listed()) && listed().size() == value(key).size();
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
