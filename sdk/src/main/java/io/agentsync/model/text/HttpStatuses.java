package io.agentsync.model.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells an HTTP status in an error from any other number. */
final class HttpStatuses {

  /** Rules out a match that is the beginning of a longer word, a number or a file name. */
  static final String ENDS = "(?![\\w/\\\\]|[.-]\\w)";

  /** The word before the number that makes it a status, unlike in "line 429" or "KeyError: 429". */
  private static final String BEFORE_STATUS =
      "\\b(?:http(?:/[\\d.]+)?|(?:http|status|response|error)[ _]?(?:code|status)|status|code"
          + "|response|returned|responded with|failed with|got|received)"
          + "|(?<!key|index|value|bounds|found|file|assertion)(?:error|exception)"
          + "|^|\\bcode \\d+:";

  /** Rules out a count, as in "got 429 bytes". */
  private static final String NO_UNIT = "(?! [a-z]+s\\b)";

  private static final String ANY = "[45]\\d\\d";

  private static final String PHRASES =
      "bad (?:request|gateway)|unauthorized|payment required|forbidden|not found|conflict"
          + "|(?:request|gateway) time-?out|(?:payload|content|request entity) too large"
          + "|unprocessable|too many requests|(?:internal )?server error|service unavailable";

  private static final Pattern CERTAIN =
      Pattern.compile(
          "\\bhttp(?:/[\\d.]+| ?error| status)?[ :=]{1,2}[1-5]\\d\\d%s|\\b%s(?=:? \\(?(?:%s)\\b)"
              .formatted(ENDS, ANY, PHRASES),
          Pattern.CASE_INSENSITIVE);

  private static final Pattern LIKELY = Pattern.compile(pattern(ANY), Pattern.CASE_INSENSITIVE);

  private static final Pattern LAST_NUMBER = Pattern.compile("(\\d{3})\\D*$");

  private HttpStatuses() {}

  /** Returns a case-insensitive pattern for the places where a number is a status. */
  static String pattern(String number) {
    return String.join(
        "|",
        "(?:" + BEFORE_STATUS + ")[ :=\"'(\\[]{0,4}" + number + ENDS + NO_UNIT,
        " [(\\[]" + number + "[)\\]]",
        "\\b" + number + " (?:client )?(?:error|status|response)\\b");
  }

  /** Returns the status that an error reports. */
  static Optional<String> in(String error) {
    return find(CERTAIN, error).or(() -> find(LIKELY, error));
  }

  private static Optional<String> find(Pattern pattern, String error) {
    Matcher found = pattern.matcher(error);
    return found.find()
        ? LAST_NUMBER.matcher(found.group()).results().findFirst().map(it -> it.group(1))
        : Optional.empty();
  }
}
