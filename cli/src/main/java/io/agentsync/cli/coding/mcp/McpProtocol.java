package io.agentsync.cli.coding.mcp;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Handles the requests that concern only the protocol. In the versions up to 2025, a client begins
 * with {@code initialize}. In later versions, each request states its protocol version.
 *
 * @param version the version of this tool
 * @param tools the list of tools, as clients get it
 */
record McpProtocol(String version, Object tools) {

  /** The version in which each request names its version. */
  static final String MODERN = "2026-07-28";

  /** The versions that begin with {@code initialize}, the newest first. */
  private static final List<String> LEGACY =
      List.of("2025-11-25", "2025-06-18", "2025-03-26", "2024-11-05");

  private static final String INSTRUCTIONS =
      "If your task gives you an agent name or other agents to meet, call `check_in` before you start"
          + " working, so that they can see that you are at work."
          + " Call `meet` when your work depends on agents in other sessions, or when theirs depends on"
          + " yours. The call waits until they arrive, so do not poll or sleep. If the call moves to"
          + " the background or becomes a task, end your turn, even if you are told that you can keep"
          + " working. Continue your work only when the result of `meet` says \"Go on\"."
          + " If a lead collects results from workers, each worker calls `deliver` and the lead calls"
          + " `gather`, instead of `meet`. If your task gives you a job ID, pass it as `job` in every call.";

  /** The extension by which Codex tells a shared server that a conversation has ended. */
  private static final String LEASES = "codex/connection-lease";

  static final String RELEASE = "codex/connection/release";

  private static final int CACHED_MILLIS = 3_600_000;

  static McpProtocol ofVersion(String version) {
    try (InputStream list =
        Objects.requireNonNull(McpProtocol.class.getResourceAsStream("tools.json"))) {
      String text = new String(list.readAllBytes(), StandardCharsets.UTF_8);
      return new McpProtocol(version, JsonText.read(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the result of a request. */
  JsonFields answer(McpMessage request) throws McpException {
    boolean modern = request.modern();
    JsonFields result =
        switch (request.method()) {
          case "initialize" -> initialize(request);
          case "server/discover" -> discover(request);
          case "tools/list" -> new JsonFields().put("tools", tools);
          case "ping", "codex/connection/open", RELEASE -> new JsonFields();
          default -> throw McpException.unknownMethod(request);
        };
    return modern
        ? modern("complete", result).put("ttlMs", CACHED_MILLIS).put("cacheScope", "public")
        : result;
  }

  /** Returns the arguments that the schema of a tool lists. */
  List<String> argumentsOf(String tool) {
    return ((List<?>) tools)
        .stream()
            .map(each -> (Map<?, ?>) each)
            .filter(each -> tool.equals(each.get("name")))
            .map(each -> McpMessage.object(McpMessage.object(each, "inputSchema"), "properties"))
            .flatMap(properties -> properties.keySet().stream().map(Object::toString))
            .toList();
  }

  /** Adds what clients without {@code initialize} find in each result. */
  JsonFields modern(String type, JsonFields result) {
    return result
        .put("resultType", type)
        .put("_meta", new JsonFields().put("io.modelcontextprotocol/serverInfo", serverInfo()));
  }

  /** Some clients disconnect if they do not get the version that they asked for. */
  private JsonFields initialize(McpMessage request) {
    String asked = McpMessage.text(request.params(), "protocolVersion").orElse("");
    return new JsonFields()
        .put("protocolVersion", LEGACY.contains(asked) ? asked : LEGACY.get(0))
        .put("capabilities", capabilities())
        .put("serverInfo", serverInfo())
        .put("instructions", INSTRUCTIONS);
  }

  private static JsonFields discover(McpMessage request) throws McpException {
    requireModern(request);
    JsonFields extensions = tasks();
    if (request.declares(LEASES)) {
      extensions.put(LEASES, new JsonFields());
    }
    return new JsonFields()
        .put("supportedVersions", List.of(MODERN))
        .put("capabilities", capabilities().put("extensions", extensions))
        .put("instructions", INSTRUCTIONS);
  }

  /** Returns a set of extensions that contains only the tasks extension. */
  static JsonFields tasks() {
    return new JsonFields().put(MeetTask.EXTENSION, new JsonFields());
  }

  /** Accepts a subscription. It stays open and empty: the list of tools never changes. */
  static JsonFields acknowledge(McpMessage request) throws McpException {
    requireModern(request);
    if (McpMessage.object(request.params(), "notifications").containsKey("taskIds")
        && !request.knowsTasks()) {
      throw McpException.tasksNotDeclared(request);
    }
    Object subscription = request.id().orElseThrow();
    return notification(
        "notifications/subscriptions/acknowledged",
        new JsonFields()
            .put(
                "_meta",
                new JsonFields().put("io.modelcontextprotocol/subscriptionId", subscription))
            .put("notifications", new JsonFields()));
  }

  private static void requireModern(McpMessage request) throws McpException {
    if (!request.modern()) {
      throw McpException.invalidParameters(
          request, request.method() + " requires a protocol version in _meta");
    }
  }

  static JsonFields notification(String method, JsonFields params) {
    return new JsonFields().put("jsonrpc", "2.0").put("method", method).put("params", params);
  }

  private static JsonFields capabilities() {
    return new JsonFields().put("tools", new JsonFields());
  }

  private JsonFields serverInfo() {
    return new JsonFields().put("name", "agent-sync").put("version", version);
  }
}
