package io.agentsync.model.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reduces an error to the facts that cannot be private: the exit code, the exception's class and an
 * HTTP status. It reads the error as it is stored, because a stored cause has nothing but that
 * text.
 */
public final class ErrorSummary {

  private static final Pattern EXIT =
      Pattern.compile("(?:exited with|exit) code (-?\\d{1,9})\\b(?: \\([^)]*\\))?(?:: )?");

  private static final String PACKAGE = "(?:[a-z_]\\w*+\\.){0,12}";
  private static final String END_OF_CLASS = "(?=:|, caused by |$| \\[)";

  private static final Pattern THROWN =
      Pattern.compile("threw (" + PACKAGE + "[A-Z][\\w$]*+)" + END_OF_CLASS);

  /** In other text, only its ending tells a class from any other word. */
  private static final String CLASS =
      "(%s[A-Z][\\w$]*(?:Error|Exception|Timeout|Interrupt|Exhausted))%s"
          .formatted(PACKAGE, END_OF_CLASS);

  private static final Pattern PRINTED =
      Pattern.compile("(?:Exception in thread \"[^\"]*\" |Uncaught |Caused by: )?" + CLASS);

  private static final Pattern ROOT = Pattern.compile(", caused by (?=[a-z]\\w*\\.)" + CLASS);

  private ErrorSummary() {}

  /** Quotes an error, with its summary. */
  public static Text.Quote quote(String error) {
    return new Text.Quote(error, of(error));
  }

  /**
   * Returns words such as {@code exited with code 1: ValueError, HTTP 422}, or an empty string if
   * the error has no such fact.
   */
  public static String of(String error) {
    List<String> facts = new ArrayList<>();
    String ending = "";
    String rest = error;
    Matcher exit = EXIT.matcher(error);
    Matcher thrown = THROWN.matcher(error);
    if (exit.lookingAt()) {
      ending = ExitCodes.describe(Integer.parseInt(exit.group(1)));
      rest = error.substring(exit.end());
    } else if (thrown.lookingAt()) {
      ending = thrown.group() + root(error).map(", caused by "::concat).orElse("");
    }
    Matcher printed = PRINTED.matcher(rest);
    if (printed.lookingAt()) {
      facts.add(printed.group(1));
    }
    HttpStatuses.in(rest).ifPresent(status -> facts.add("HTTP " + status));
    return ending + (ending.isEmpty() || facts.isEmpty() ? "" : ": ") + String.join(", ", facts);
  }

  /** Does the same for a command that has printed an error. */
  public static String of(long exitCode, String printed) {
    String facts = of(printed);
    return ExitCodes.describe((int) exitCode) + (facts.isEmpty() ? "" : ": " + facts);
  }

  private static Optional<String> root(String error) {
    return ROOT.matcher(error).results().findFirst().map(it -> it.group(1));
  }
}
