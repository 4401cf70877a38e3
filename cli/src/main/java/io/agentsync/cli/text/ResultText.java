package io.agentsync.cli.text;

import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.StoredPayload;

/** Turns a result into text, without holding a large one in memory. */
public final class ResultText {

  /** A result up to this size can be parsed in any heap that the tool runs in. */
  public static final int SMALL = 256 * 1024;

  private ResultText() {}

  /** Returns the size of a stored result, and 0 for any other value. */
  public static int size(Object result) {
    return result instanceof StoredPayload stored ? stored.size() : 0;
  }

  public static boolean isText(Object result) {
    return result instanceof StoredPayload stored ? stored.isText() : result instanceof String;
  }

  /** Returns a string as it is, and any other result as JSON. */
  public static Pieces of(Object result) {
    if (!isText(result)) {
      return json(result);
    }
    return result instanceof StoredPayload stored
        ? stored::passInPieces
        : Pieces.of((String) result);
  }

  /** Returns a result as JSON on one line. */
  public static Pieces json(Object result) {
    if (!(result instanceof StoredPayload stored)) {
      return Pieces.of(JsonText.write(result));
    }
    if (stored.size() <= SMALL) {
      return out -> out.accept(JsonText.write(stored.parse()));
    }
    Pieces content = stored::passInPieces;
    return stored.isText()
        ? Pieces.of("\"").then(content.map(ResultText::escaped)).then("\"")
        : content.map(TextEscaper::text);
  }

  private static String escaped(String piece) {
    String quoted = JsonText.write(piece);
    return quoted.substring(1, quoted.length() - 1);
  }

  /** Returns a result as JSON or, if a report has only its beginning, its size and that. */
  public static String inReport(StoredPayload result) {
    String beginning = result.beginning().orElse(null);
    if (beginning == null) {
      return JsonText.write(result);
    }
    return "(%s) %s"
        .formatted(
            Phrases.size(result.size()), result.isText() ? JsonText.write(beginning) : beginning);
  }
}
