package io.agentsync.cli.coding.mcp;

import java.time.Duration;
import java.util.Optional;

/**
 * One call of a tool.
 *
 * @param client the name and the version of the client, if it has reported them
 * @param canAsk whether the client can show a form to a person
 * @param progress receives how long the call has waited, and for what
 */
record ToolCall(
    McpMessage request,
    ToolArguments arguments,
    Optional<String> client,
    boolean canAsk,
    Progress progress) {

  /** Receives messages while a call waits. */
  interface Progress {
    void report(Duration waited, String message);
  }
}
