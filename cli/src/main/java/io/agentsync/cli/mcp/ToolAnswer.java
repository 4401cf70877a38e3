package io.agentsync.cli.mcp;

import io.agentsync.cli.render.JsonFields;
import java.util.List;
import java.util.Optional;

/**
 * The answer of a tool.
 *
 * @param type {@code complete}; {@code task} if the client has to ask for the result; {@code
 *     input_required} if it has to ask a person, and call again
 * @param json the result of the request
 */
record ToolAnswer(String type, JsonFields json, Optional<Question> question) {

  /**
   * A form for a person.
   *
   * @param key the name under which the next call brings the answer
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
   * Creates a complete answer. If there are facts, many clients show only those to the model,
   * others only the text: each has to say everything.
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
