package io.agentsync.cli.coding.mcp;

import io.agentsync.cli.text.JsonFields;
import java.util.List;
import java.util.Optional;

/** A protocol error, which the client receives as a JSON-RPC error code and message. */
final class McpException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Optional<Object> id;
  private final int code;
  private final transient Optional<JsonFields> data;

  private McpException(Optional<Object> id, int code, String message, Optional<JsonFields> data) {
    super(message);
    this.id = id;
    this.code = code;
    this.data = data;
  }

  static McpException notJson(String reason) {
    return new McpException(
        Optional.empty(), -32700, "The message is not valid JSON: " + reason, Optional.empty());
  }

  static McpException invalidRequest(Optional<Object> id, String reason) {
    return new McpException(id, -32600, reason, Optional.empty());
  }

  static McpException unknownMethod(McpMessage request) {
    String reason = "Unknown method \"" + request.method() + "\"";
    return new McpException(request.id(), -32601, reason, Optional.empty());
  }

  static McpException invalidParameters(McpMessage request, String reason) {
    return new McpException(request.id(), -32602, reason, Optional.empty());
  }

  static McpException internal(McpMessage request, RuntimeException failure) {
    String reason = "Internal error in sync-diag. Please report it as a bug: " + failure;
    return new McpException(request.id(), -32603, reason, Optional.empty());
  }

  /** Returns the error for a valid request that could not be served, as when the store is down. */
  static McpException unavailable(McpMessage request, String reason) {
    return new McpException(request.id(), -32603, reason, Optional.empty());
  }

  static McpException unsupportedVersion(McpMessage request, String requested) {
    JsonFields data =
        new JsonFields().put("supported", List.of(McpProtocol.MODERN)).put("requested", requested);
    return new McpException(
        request.id(), -32022, "Unsupported protocol version", Optional.of(data));
  }

  static McpException tasksNotDeclared(McpMessage request) {
    JsonFields data =
        new JsonFields()
            .put("requiredCapabilities", new JsonFields().put("extensions", McpProtocol.tasks()));
    String reason =
        request.method() + " requires the client to declare " + MeetTask.EXTENSION + " in _meta";
    return new McpException(request.id(), -32021, reason, Optional.of(data));
  }

  /** Returns the error response. It has no ID if the request's ID could not be read. */
  JsonFields response() {
    JsonFields error =
        new JsonFields().put("code", code).put("message", String.valueOf(getMessage()));
    data.ifPresent(known -> error.put("data", known));
    JsonFields response = new JsonFields().put("jsonrpc", "2.0");
    id.ifPresent(known -> response.put("id", known));
    return response.put("error", error);
  }
}
