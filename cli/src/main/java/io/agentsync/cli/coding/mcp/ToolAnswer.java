package io.agentsync.cli.coding.mcp;

import io.agentsync.cli.text.JsonFields;
import java.util.List;
import java.util.Optional;

/**
 * The response to a tool call.
 *
 * @param type {@code complete}; {@code task} if the client has to ask for the result; {@code
 *     input_required} if it has to ask the user and repeat the call
 * @param json the result of the request
 */
record ToolAnswer(String type, JsonFields json, Optional<Question> question) {

  /**
   * A form for a person.
   *
   * @param key the name under which the repeated call carries the user's answer
   */
  record Question(String key, JsonFields form) {
    JsonFields request() {
      return new JsonFields().put("method", "elicitation/create").put("params", form);
    }
  }

  ToolAnswer(String type, JsonFields json) {
    this(type, json, Optional.empty());
  }

  /**
   * Creates a complete response. Some clients show the model only the structured {@code facts} and
   * others only the text, so each must make sense on its own.
   *
   * @param failed whether the call was refused, or failed
   */
  ToolAnswer(String text, Optional<JsonFields> facts, boolean failed) {
    this("complete", result(text, facts, failed));
  }

  static ToolAnswer of(String text) {
    return new ToolAnswer(text, Optional.empty(), false);
  }

  static ToolAnswer failure(String text) {
    return new ToolAnswer(text, Optional.empty(), true);
  }

  static ToolAnswer question(String key, JsonFields form) {
    Question question = new Question(key, form);
    JsonFields requests = new JsonFields().put(key, question.request());
    return new ToolAnswer(
        "input_required", new JsonFields().put("inputRequests", requests), Optional.of(question));
  }

  private static JsonFields result(String text, Optional<JsonFields> facts, boolean failed) {
    JsonFields result =
        new JsonFields()
            .put("content", List.of(new JsonFields().put("type", "text").put("text", text)));
    facts.ifPresent(known -> result.put("structuredContent", known));
    return result.put("isError", failed);
  }
}
