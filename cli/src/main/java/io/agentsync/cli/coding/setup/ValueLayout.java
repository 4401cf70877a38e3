package io.agentsync.cli.coding.setup;

import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Formats values to match a file's line endings and indentation.
 *
 * @param newline a line end and the indentation of the value
 * @param unit the indentation of one level
 */
record ValueLayout(String newline, String unit) {

  /** Returns a value in one line. Strings, numbers and arrays of them are valid TOML, too. */
  static String inline(JsonNode value) {
    if (value.isObject()) {
      return value
          .propertyStream()
          .map(member -> label(member.getKey()) + inline(member.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return value.isArray()
        ? value.valueStream().map(ValueLayout::inline).collect(Collectors.joining(", ", "[", "]"))
        : value.toString();
  }

  /** Returns a member or an element: the value, within one new container for each further step. */
  String item(List<Object> steps, JsonNode value) {
    Object key = steps.get(0);
    ValueLayout inner = new ValueLayout(newline + unit, unit);
    if (steps.size() > 1) {
      String content = inner.newline + inner.item(steps.subList(1, steps.size()), value) + newline;
      return label(key)
          + (steps.get(1) instanceof Integer ? "[" + content + "]" : "{" + content + "}");
    }
    if (key instanceof Integer || !value.isObject()) {
      return label(key) + inline(value);
    }
    return value
        .propertyStream()
        .map(member -> inner.newline + label(member.getKey()) + inline(member.getValue()))
        .collect(Collectors.joining(",", label(key) + "{", newline + "}"));
  }

  private static String label(Object key) {
    return key instanceof Integer ? "" : "\"" + key + "\": ";
  }
}
