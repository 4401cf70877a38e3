package io.agentsync.cli.mcp;

import io.agentsync.model.InvalidRequestException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code cursor} argument, with which a {@code gather} call shows that it continues an earlier
 * call. A server outlives {@code /clear} and cannot always tell conversations apart, but a new job
 * has no cursor. Unlike a flag or a page number, it is not a value that a model would make up.
 *
 * @param page 1 to resume the wait, or a later page of the outcome
 */
record GatherCursor(String gatherId, String lead, int page) {

  private static final Pattern FORMAT = Pattern.compile("p([1-9][0-9]{0,8})-.*");

  /**
   * Reads a cursor.
   *
   * @throws InvalidRequestException if it was not made for this gather and lead
   */
  static GatherCursor parse(String text, String gatherId, String lead) {
    Matcher parts = FORMAT.matcher(text);
    GatherCursor cursor =
        new GatherCursor(gatherId, lead, parts.matches() ? Integer.parseInt(parts.group(1)) : 1);
    if (!cursor.text().equals(text)) {
      throw new InvalidRequestException(
          "Nothing was done: \"%s\" is not a cursor of %s at %s. Copy `cursor` from your last result for this gather, or omit it in your first call."
              .formatted(text, lead, gatherId));
    }
    return cursor;
  }

  GatherCursor next() {
    return new GatherCursor(gatherId, lead, page + 1);
  }

  String text() {
    return "p%d-%08x".formatted(page, (gatherId + "#" + lead).hashCode());
  }
}
