package io.agentsync.cli.render;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.text.FanOutNames;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Makes room for the message of an exception where there is only one line for it. */
public final class BriefErrors {
  private static final Pattern PACKAGE =
      Pattern.compile("\\b(?:[a-z]\\w*\\.){1,12}(?=(?:[A-Z][\\w$]*)?(?:Exception|Error)\\b)");

  private static final Pattern CLASS =
      Pattern.compile("^(?:[\\w$]*(?:Exception|Error): (?=\\S)){1,5}");

  private static final String BETWEEN = ": ";

  private BriefErrors() {}

  /** Returns the fullest form of a reason that fits. The error's own message is the last to go. */
  static String fitting(JobSummary.Why why, Scope scope, int columns) {
    String text = withoutPackages(ShortScopes.inText(why.message(), scope, why.agents()));
    if (TextWidth.of(text) > columns && why.agents().equals(Set.of(Programs.AGENT))) {
      text = why.error().isEmpty() ? text : withoutPackages(why.error());
    } else if (TextWidth.of(text) > columns && !why.agents().isEmpty()) {
      List<String> agents = why.agents().stream().map(scope::shortName).toList();
      text =
          why.error().isEmpty()
              ? ShortNames.inText(text, agents, columns)
              : withError(agents, why.error(), columns);
    }
    return TextWidth.withoutEnd(text, Math.max(1, columns));
  }

  /** Gives up a digest, then the class of the exception, and then the rest of the name. */
  private static String withError(List<String> agents, String whole, int columns) {
    String error = withoutPackages(whole).replaceFirst("^threw ", "");
    String label = FanOutNames.withoutDigest(agents.get(0));
    int room = columns - BETWEEN.length();
    int wanted =
        TextWidth.of(ShortNames.first(agents, Integer.MAX_VALUE).replace(agents.get(0), label));
    boolean worker = FanOutNames.hasDigest(agents.get(0));
    if (wanted + TextWidth.of(error) > room) {
      error = CLASS.matcher(error).replaceFirst("");
    }
    int left = room - TextWidth.of(error);
    int least = ShortNames.least(agents, columns);
    String names = ShortNames.first(agents, Math.max(left, least));
    // The workers of a fan-out all run the same code, so their error matters more than any name.
    return worker && TextWidth.of(names) > left ? error : names + BETWEEN + error;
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
