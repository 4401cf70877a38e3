package io.agentsync.cli.render.stats;

import io.agentsync.model.Problem;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.Tally;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The result of a health check in the plugin format of Nagios and compatible systems.
 *
 * @param code 0 for OK, 1 for WARNING, 2 for CRITICAL, 3 for UNKNOWN
 * @param text the state, the worst problem, and the performance data
 */
public record NagiosLine(int code, String text) {

  private static final List<String> STATES = List.of("OK", "WARNING", "CRITICAL", "UNKNOWN");

  /**
   * Returns the result for a store that could be opened.
   *
   * @param wording removes what is private from the text about a problem
   */
  public static NagiosLine of(
      StoreReport report, BiFunction<HealthProblem, Text, Text> wording, Instant now) {
    Tally tally = report.tally();
    int code =
        switch (tally.worstKnown()) {
          case INFO -> 0;
          case WARNING -> 1;
          case ERROR -> 2;
        };
    // An agent that cannot be read must not hide a known problem.
    List<Problem> unread =
        report.unreadable().isEmpty() && code == 0 ? report.hidden() : report.unreadable();
    if (!unread.isEmpty()) {
      return unknown(unread.getFirst().path() + " cannot be read");
    }
    long count = tally.problems();
    String worst =
        ProblemLines.worst(report.counting())
            .map(it -> wording.apply(it, HealthRow.ofLine(List.of(it), now).sentence()).toString())
            .orElse("no problems found");
    String more = count > 1 ? " (and %d more)".formatted(count - 1) : "";
    return line(
        code,
        "%s%s | problems=%d waiting=%d"
            .formatted(worst.replace('|', '/'), more, count, waiting(report.all().causes())));
  }

  /** Returns the result if the server is down, which has to page someone. */
  public static NagiosLine outage(String reason) {
    return line(2, reason.replace('|', '/'));
  }

  /** Returns the result if the check is misused, or cannot read the store. */
  public static NagiosLine unknown(String reason) {
    return line(3, reason.replace('|', '/'));
  }

  /** Counts each waiting agent once, even if several causes hold it up. */
  private static int waiting(List<Explanation> causes) {
    Set<ScopedName> waiting = new HashSet<>();
    for (Explanation found : causes) {
      if (!found.over()) {
        Stream.concat(
                found.blocked().stream(),
                found.circular() ? found.agents().stream() : Stream.empty())
            .forEach(agent -> waiting.add(new ScopedName(agent, found.scope())));
      }
    }
    return waiting.size();
  }

  private static NagiosLine line(int code, String text) {
    return new NagiosLine(code, "AGENT-SYNC %s: %s".formatted(STATES.get(code), text));
  }
}
