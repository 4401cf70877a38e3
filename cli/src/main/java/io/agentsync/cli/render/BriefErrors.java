package io.agentsync.cli.render;

import io.agentsync.cli.text.TextWidth;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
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
  public static String fitting(JobSummary.Why why, Scope scope, int columns) {
    Text message = withoutPackages(ShownNames.STORED.show(why.message(), why.agents()::contains));
    String text = message.toString();
    if (TextWidth.of(text) > columns && why.agents().equals(Set.of(ShownNames.PROGRAM))) {
      text = why.error().isEmpty() ? text : withoutPackages(why.error());
    } else if (TextWidth.of(text) > columns && !why.agents().isEmpty()) {
      List<String> agents =
          NameOrder.shown(why.agents()).stream()
              .map(it -> isLabel(it, why) ? it : scope.shortName(it))
              .toList();
      text =
          why.error().isEmpty()
              ? ShortNames.fitting(message, agents, columns)
              : withError(agents, why.error(), columns);
    }
    return TextWidth.withoutEnd(text, Math.max(1, columns));
  }

  /** An input may contain the ID of its job, which must not be removed from it. */
  private static boolean isLabel(String agent, JobSummary.Why why) {
    return why.message()
        .agents()
        .anyMatch(it -> it.scope().run().isEmpty() && it.names().contains(agent));
  }

  /** Returns an error that fits, without the class of its exception if necessary. */
  public static String fitting(String error, int columns) {
    String bare = CLASS.matcher(error.replaceFirst("^threw ", "")).replaceFirst("");
    return TextWidth.of(error) <= columns ? error : TextWidth.withoutEnd(bare, columns);
  }

  /** Gives up the class of the exception, and then the middle of the name. */
  private static String withError(List<String> agents, String whole, int columns) {
    String error = withoutPackages(whole).replaceFirst("^threw ", "");
    int room = columns - BETWEEN.length();
    int wanted = TextWidth.of(ShortNames.first(agents, Integer.MAX_VALUE, "agent"));
    if (wanted + TextWidth.of(error) > room) {
      error = CLASS.matcher(error).replaceFirst("");
    }
    int left = Math.max(room - TextWidth.of(error), ShortNames.least(columns));
    return ShortNames.first(agents, left, "agent") + BETWEEN + error;
  }

  /** Returns a text in one line, with the simple names of its exceptions. */
  public static String withoutPackages(String text) {
    return PACKAGE.matcher(FreeText.inOneLine(text)).replaceAll("");
  }

  /** Does the same to the errors in a text. */
  public static Text withoutPackages(Text text) {
    return text.mapQuotes(BriefErrors::withoutPackages);
  }
}
