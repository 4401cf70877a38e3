package io.agentsync.cli.health;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One line of a mail from cron, or one notification of the monitor.
 *
 * @param word how the line begins, such as "New", or an empty string for a notification
 * @param at when it was sent, in seconds since the story began
 */
record MailLine(String word, String text, long at) {
  private static final Pattern FORMAT =
      Pattern.compile("(New|Worse|Again|Resolved|No longer counts)(?: \\([^)]*\\))?: (.*)");
  private static final Pattern EARLIER = Pattern.compile("also ends (\\d+) earlier alarm");
  private static final Pattern RETRY =
      Pattern.compile(" \\(the wait is being retried, and .*? still missing\\)");
  private static final Pattern ALSO_HELD_UP =
      Pattern.compile("that did not succeed \\(so did ([^;)]*)");
  private static final Pattern JOB = Pattern.compile("\\bjob ([\\w-]+)[):]");

  static List<MailLine> of(List<String> lines, long at) {
    return lines.stream().filter(it -> !isContext(it)).map(it -> of(it, at)).toList();
  }

  /** Returns whether a line only accompanies the alarms and all-clears. */
  static boolean isContext(String line) {
    return line.matches("(Store|What to do): .*|Team .*: no member is running");
  }

  private static MailLine of(String line, long at) {
    Matcher parts = FORMAT.matcher(line);
    return parts.matches()
        ? new MailLine(parts.group(1), parts.group(2), at)
        : new MailLine("", line, at);
  }

  /** Returns how many alarms no all-clear has named or counted. */
  static long owedAllClears(List<MailLine> lines) {
    long owed = lines.stream().filter(MailLine::opensAnAlarm).mapToLong(MailLine::alarms).sum();
    for (MailLine line : lines.stream().filter(MailLine::isAllClear).toList()) {
      Matcher earlier = EARLIER.matcher(line.text);
      owed -= earlier.find() ? Long.parseLong(earlier.group(1)) + 1 : 1;
    }
    return owed;
  }

  /** The agents that a wait has held up share a line, but each has an alarm of its own. */
  private long alarms() {
    Matcher others = ALSO_HELD_UP.matcher(text);
    return others.find() ? 1 + others.group(1).split(", | and ", -1).length : 1;
  }

  boolean opensAnAlarm() {
    return word.equals("New") && !isAboutThePast();
  }

  boolean isAllClear() {
    return word.equals("Resolved") || word.equals("No longer counts");
  }

  boolean isAlarm() {
    return !isAllClear();
  }

  /** Returns whether the line counts repeats that were held back, and may be long over. */
  boolean isAgain() {
    return word.equals("Again");
  }

  /** Returns whether the line reports a failure that was over before any check saw it. */
  boolean isAboutThePast() {
    return text.contains("which no longer counts") || RETRY.matcher(text).find();
  }

  /** The other lines are about a wait or a team. */
  boolean isAboutAnAgent() {
    return text.startsWith("agent ");
  }

  boolean isAboutAnAbort() {
    return !isAboutAnAgent() && text.contains(" was aborted");
  }

  boolean isAboutAQuietTeam() {
    return text.contains("has been quiet");
  }

  /**
   * Returns whether the line blames an agent. A quiet team lists all its members, and the error of
   * an agent may quote a wait that blames others. An agent that a retry is missing is not blamed
   * either.
   */
  boolean blames(String agent) {
    if (isAboutAnAgent()) {
      return text.matches("agent %1$s\\b.*|.*\\(so did [^;)]*%1$s.*".formatted(agent));
    }
    return !isAboutAQuietTeam() && RETRY.matcher(text).replaceAll("").contains(agent);
  }

  /** Returns the job that the line is about, or an empty string. */
  String job() {
    Matcher job = JOB.matcher(text);
    return job.find() ? job.group(1) : "";
  }

  @Override
  public String toString() {
    return word.isEmpty() ? text : word + ": " + text;
  }
}
