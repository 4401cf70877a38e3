package io.agentsync.cli.diagnosis;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** A cause as a user gets it, from the library or from the tool. */
record ShownCause(CauseKind kind, List<String> agents, String message, List<String> advice) {

  static ShownCause of(Cause cause) {
    return new ShownCause(
        cause.kind(),
        List.copyOf(cause.agents()),
        cause.message(),
        cause.remedies().stream().map(Remedy::advice).toList());
  }

  static ShownCause of(JsonNode json) {
    return new ShownCause(
        CauseKind.valueOf(json.get("kind").asString()),
        json.get("agents").valueStream().map(JsonNode::asString).toList(),
        json.get("message").asString(),
        json.get("remedies").findValuesAsString("advice"));
  }

  /** A screen adds how the wait has ended, and words the advice for its own reader. */
  boolean isShownAs(ShownCause other) {
    return kind == other.kind && agents.equals(other.agents) && other.message.startsWith(message);
  }
}
