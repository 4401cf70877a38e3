package io.agentsync.cli.coding.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Locates a value in a JSON text. The text may have comments.
 *
 * @param key its name in an object, or its index in an array
 * @param keyStart where it begins, with its name
 * @param start where the value begins
 * @param end where it ends
 * @param items members of an object, or elements of an array
 */
record JsonOutline(Object key, int keyStart, int start, int end, List<JsonOutline> items) {

  static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_JAVA_COMMENTS).build();

  /**
   * Reads a file that holds one value.
   *
   * @throws SetupException if it is not JSON
   */
  static JsonOutline of(FileChange file) {
    try (JsonParser parser = JSON.createParser(file.parsable().toCharArray())) {
      // The messages of the parser quote the text, so they are not passed on.
      try {
        if (parser.nextToken() == null) {
          throw file.damaged(0, "expected a value");
        }
        JsonOutline root = read(parser, 0);
        if (parser.nextToken() != null) {
          throw file.damaged(tokenStart(parser), "expected the end of the file");
        }
        return root;
      } catch (StreamConstraintsException e) {
        throw file.damaged(position(parser), "a value is nested too deeply or is too long");
      } catch (JacksonException e) {
        int line =
            Objects.requireNonNullElse(e.getLocation(), parser.currentLocation()).getLineNr();
        throw SetupException.damaged(file.path(), line, "expected valid JSON");
      }
    }
  }

  private static JsonOutline read(JsonParser parser, int index) {
    int keyStart = tokenStart(parser);
    Object key = index;
    if (parser.hasToken(JsonToken.PROPERTY_NAME)) {
      key = parser.currentName();
      parser.nextToken();
    }
    int start = tokenStart(parser);
    List<JsonOutline> items = new ArrayList<>();
    if (parser.currentToken().isStructStart()) {
      while (!parser.nextToken().isStructEnd()) {
        items.add(read(parser, items.size()));
      }
    }
    parser.finishToken();
    return new JsonOutline(key, keyStart, start, position(parser), items);
  }

  private static int tokenStart(JsonParser parser) {
    return (int) parser.currentTokenLocation().getCharOffset();
  }

  private static int position(JsonParser parser) {
    return (int) parser.currentLocation().getCharOffset();
  }
}
