package io.agentsync.cli.coding.mcp;

import io.agentsync.cli.text.JsonFields;
import io.agentsync.cli.text.JsonText;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request, a notification or a response from a client.
 *
 * @param id the request ID, a string or an integer; empty for a notification
 * @param method empty for a response
 * @param params the result, if it is a response
 */
record McpMessage(Optional<Object> id, String method, Map<?, ?> params) {

  private static final String PREFIX = "io.modelcontextprotocol/";

  /** Parses one line: a message, or a list of messages. */
  static Object json(String line) throws McpException {
    try {
      return JsonText.read(line);
    } catch (IllegalArgumentException e) {
      throw McpException.notJson(String.valueOf(e.getMessage()));
    }
  }

  static McpMessage of(@Nullable Object value) throws McpException {
    if (!(value instanceof Map<?, ?> fields)) {
      throw McpException.invalidRequest(
          Optional.empty(), "Each message must be a JSON object on a single line");
    }
    Optional<Object> id = field(fields, "id").filter(McpMessage::isId);
    if (fields.containsKey("id") && id.isEmpty()) {
      throw McpException.invalidRequest(id, "The \"id\" field must be a string or an integer");
    }
    Optional<String> method = text(fields, "method");
    if (method.isEmpty() && !fields.containsKey("result") && !fields.containsKey("error")) {
      throw McpException.invalidRequest(id, "The message has no \"method\" field");
    }
    return new McpMessage(
        id, method.orElse(""), object(fields, method.isEmpty() ? "result" : "params"));
  }

  /**
   * Returns whether the client speaks the protocol without {@code initialize}.
   *
   * @throws McpException if the version is not supported, or required metadata is missing
   */
  boolean modern() throws McpException {
    Optional<String> version = field(meta(), PREFIX + "protocolVersion").map(Object::toString);
    if (version.isEmpty()) {
      return false;
    }
    if (!version.get().equals(McpProtocol.MODERN)) {
      throw McpException.unsupportedVersion(this, version.get());
    }
    if (!meta().containsKey(PREFIX + "clientCapabilities")) {
      throw McpException.invalidParameters(
          this, PREFIX + "clientCapabilities is missing from _meta");
    }
    return true;
  }

  /** Returns the name and the version of the client, if this message has them. */
  Optional<String> client() {
    Map<?, ?> info =
        object(
            method.equals("initialize") ? params : meta(),
            method.equals("initialize") ? "clientInfo" : PREFIX + "clientInfo");
    return Optional.of(
            Stream.of(text(info, "name"), text(info, "version"))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(" ")))
        .filter(name -> !name.isBlank());
  }

  /** Returns the name of the tool that this request calls. */
  String tool() {
    return text(params, "name").orElse("");
  }

  /** Returns whether this request declares that its client supports tasks. */
  boolean knowsTasks() {
    return declares(MeetTask.EXTENSION);
  }

  boolean declares(String extension) {
    return object(capabilities(), "extensions").containsKey(extension);
  }

  /** Returns whether this message declares that its client shows forms to a person. */
  boolean showsForms() {
    return capabilities().get("elicitation") instanceof Map<?, ?> modes
        && (modes.isEmpty() || modes.containsKey("form"));
  }

  /** Returns the answer to a form, if this request repeats one that led to the form. */
  Optional<Map<?, ?>> inputResponse(String key) {
    Map<?, ?> responses = object(params, "inputResponses");
    return responses.containsKey(key) ? Optional.of(object(responses, key)) : Optional.empty();
  }

  /** Returns this request as a modern client repeats it after a form. */
  McpMessage withInputResponse(String key, Map<?, ?> response) {
    Map<Object, Object> more = new HashMap<>(params);
    more.put("inputResponses", Map.of(key, response));
    return new McpMessage(id, method, more);
  }

  /** Returns the ID of the calling conversation, which Codex also passes to its hooks. */
  Optional<String> conversation() {
    return text(meta(), "sessionId").or(() -> text(meta(), "threadId")).filter(id -> !id.isBlank());
  }

  /** Returns the connection of the caller, if the client shares this server among several. */
  Optional<String> lease() {
    return text(meta(), "codex/connectionLease");
  }

  /** Returns the token for messages about the progress of this request, if it asks for them. */
  Optional<Object> progressToken() {
    return field(meta(), "progressToken").filter(McpMessage::isId);
  }

  /** Returns a response to this request. */
  JsonFields response(JsonFields result) {
    return new JsonFields().put("jsonrpc", "2.0").put("id", id.orElseThrow()).put("result", result);
  }

  static Optional<Object> field(Map<?, ?> fields, String name) {
    return Optional.ofNullable(fields.get(name));
  }

  static Optional<String> text(Map<?, ?> fields, String name) {
    return field(fields, name).filter(String.class::isInstance).map(String.class::cast);
  }

  static Map<?, ?> object(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof Map<?, ?> object ? object : Map.of();
  }

  private Map<?, ?> capabilities() {
    return method.equals("initialize")
        ? object(params, "capabilities")
        : object(meta(), PREFIX + "clientCapabilities");
  }

  private Map<?, ?> meta() {
    return object(params, "_meta");
  }

  private static boolean isId(Object value) {
    return value instanceof String
        || value instanceof Integer
        || value instanceof Long
        || value instanceof BigInteger;
  }
}
