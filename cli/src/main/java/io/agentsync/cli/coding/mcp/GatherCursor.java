package io.agentsync.cli.coding.mcp;

import io.agentsync.model.InvalidRequestException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code cursor} argument, with which a {@code gather} call shows that it continues an earlier
 * call. A server outlives {@code /clear} and cannot always tell conversations apart, but a new job
 * has no cursor. Unlike a flag or a page number, it is not a value that a model would make up.
 *
 * @param page 1 to resume the wait, a later page of the outcome, or 0 to get the outcome again
 * @param attempt the attempt whose outcome is being paged through; 0 to resume, and outside a job
 */
record GatherCursor(Optional<String> job, String gatherId, String lead, int page, long attempt) {

  private static final Pattern FORMAT =
      Pattern.compile("p(0|[1-9][0-9]{0,8})(?:a([1-9][0-9]{0,8}))?-.*");

  /**
   * Reads a cursor.
   *
   * @throws InvalidRequestException if it was not made for this gather and lead
   */
  static GatherCursor parse(String text, Optional<String> job, String gatherId, String lead) {
    Matcher parts = FORMAT.matcher(text);
    boolean valid = parts.matches();
    GatherCursor cursor =
        new GatherCursor(
            job,
            gatherId,
            lead,
            valid ? Integer.parseInt(parts.group(1)) : 1,
            valid && job.isPresent() && parts.group(2) != null
                ? Long.parseLong(parts.group(2))
                : 0);
    if (!cursor.text().equals(text)) {
      throw new InvalidRequestException(
          "Nothing was done: \"%s\" is not a cursor of %s at %s. Copy `cursor` from your last result for this gather, or omit it in your first call. Pass the same `job` in every call."
              .formatted(text, lead, gatherId));
    }
    return cursor;
  }

  /** Returns the cursor that gets an outcome which the client may have dropped. */
  GatherCursor again() {
    return new GatherCursor(job, gatherId, lead, 0, 0);
  }

  GatherCursor next(long ofAttempt) {
    return new GatherCursor(job, gatherId, lead, page + 1, job.isPresent() ? ofAttempt : 0);
  }

  String text() {
    return "p%d%s-%08x"
        .formatted(
            page,
            attempt == 0 ? "" : "a" + attempt,
            (gatherId + "#" + lead + job.map("#"::concat).orElse("")).hashCode());
  }
}
