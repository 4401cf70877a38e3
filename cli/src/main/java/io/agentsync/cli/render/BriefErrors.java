package io.agentsync.cli.render;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.util.regex.Pattern;

/** Makes room for the message of an exception where there is only one line for it. */
public final class BriefErrors {
  private static final Pattern PACKAGE =
      Pattern.compile("\\b(?:[a-z]\\w*\\.){1,12}(?=(?:[A-Z][\\w$]*)?(?:Exception|Error)\\b)");

  private static final Pattern CLASS =
      Pattern.compile("^(?:[\\w$]*(?:Exception|Error): (?=\\S)){1,5}");

  private BriefErrors() {}

  /** Returns the fullest form of a reason that fits. The error's own message is the last to go. */
  static String fitting(JobSummary.Why why, Scope scope, int columns) {
    String text = withoutPackages(ShortScopes.inText(why.message(), scope, why.agents()));
    if (TextWidth.of(text) > columns && !why.error().isEmpty() && !why.agents().isEmpty()) {
      String agents = Phrases.first(why.agents().stream().map(scope::shortName).toList(), 1) + ": ";
      String error = withoutPackages(why.error()).replaceFirst("^threw ", "");
      text =
          agents
              + (TextWidth.of(agents + error) > columns
                  ? CLASS.matcher(error).replaceFirst("")
                  : error);
    }
    return TextWidth.withoutEnd(text, Math.max(1, columns));
  }

  /** Returns a text in one line, with the simple names of its exceptions. */
  public static String withoutPackages(String text) {
    return PACKAGE.matcher(inOneLine(text)).replaceAll("");
  }

  /** Replaces each line break and its indentation with a space. */
  static String inOneLine(String text) {
    return text.indexOf('\n') < 0 ? text : text.replaceAll("\\r?\\n\\s*", " ");
  }
}
