package io.agentsync.model.text;

import java.util.regex.Pattern;

/** Recognizes the error with which a service refuses a call because it has had too many. */
public final class RateLimits {

  private static final String WORDS =
      "rate[ _-]?limit(?:s|ed|ing)?|too[ _]?many[ _]?requests|resource[ _]?exhausted|rate exceeded";

  /** Such as {@code RateLimitError} or {@code rate_limit_exceeded}, in any package. */
  private static final String ERROR_NAME =
      "(?:%s|throttling)_?(?:error|exception|(?:exceeded|reached)(?:error|exception)?)"
          .formatted(WORDS);

  private static final Pattern RATE_LIMIT =
      Pattern.compile(
          String.join(
              "|",
              "(?<![\\w/\\\\-])(?:" + WORDS + ")" + HttpStatuses.ENDS,
              "(?<![/\\\\])" + ERROR_NAME + HttpStatuses.ENDS,
              HttpStatuses.pattern("429")),
          Pattern.CASE_INSENSITIVE);

  /** A limit that lasts for the rest of the day or longer. */
  private static final Pattern LONG_LIMIT =
      Pattern.compile(
          "(?<!\\d )per[ _-]?(?:day|week|month)|(?:daily|weekly|monthly)[ _-](?:\\w+[ _-]){0,2}(?:quota|limit|credit)",
          Pattern.CASE_INSENSITIVE);

  private static final String FUNDS = "(?<!disk )(?:quota|credit|balance|funds|budget)s?";

  private static final Pattern NO_FUNDS =
      Pattern.compile(
          String.join(
              "|",
              "(?:insufficient|out of|not enough|no remaining|exceeded|exhausted(?!:)|used all|used up)[ _](?:[a-z]+[ _]){0,3}"
                  + FUNDS,
              FUNDS
                  + "[ _]?(?:[a-z]+ ){0,3}(?:exceeded|exhausted|depleted|too low|insufficient|not enough|used up)",
              "(?:spend(?:ing)?|billing|credit)[ _](?:hard[ _])?(?:limit|cap)",
              "billing[ _]not[ _]active|payment required"),
          Pattern.CASE_INSENSITIVE);

  /** Some services also call their limit for one minute a quota. */
  private static final Pattern SHORT_LIMIT =
      Pattern.compile(
          "per[ _-]?(?:min|sec)|\\b[rt]pm\\b|concurren|(?:retry|try again) (?:in|after) [\\d.]+ ?m?s",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern LIMIT = Pattern.compile("(?i)quota|limit|credit|\\b429\\b");

  private RateLimits() {}

  /**
   * Returns whether an error message reports the HTTP status 429 or a rate limit. An exhausted
   * quota, credit or balance does not count, because fewer calls at a time would not help.
   */
  public static boolean isReportedIn(String message) {
    return RATE_LIMIT.matcher(message).find() && !isExhausted(message);
  }

  /**
   * Returns whether an error message reports a spent quota, credit or balance, or a daily limit.
   */
  public static boolean isSpentQuota(String message) {
    return isExhausted(message)
        && (NO_FUNDS.matcher(message).find() || LIMIT.matcher(message).find());
  }

  private static boolean isExhausted(String message) {
    return LONG_LIMIT.matcher(message).find()
        || (NO_FUNDS.matcher(message).find() && !SHORT_LIMIT.matcher(message).find());
  }
}
