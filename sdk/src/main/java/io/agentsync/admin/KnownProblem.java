package io.agentsync.admin;

import io.agentsync.admin.KnownProblems.Current;
import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is remembered about the problem at one place. {@code stats --changes} saves this record, so
 * the component names are part of a file format.
 *
 * @param severity how serious the problem was when it was reported
 * @param agents the agents that have caused it
 * @param causes the keys of each {@link AgentFingerprint} that it has had, or what an older version
 *     has saved
 * @param told when it was reported or has come back or, for a failure, when the reported failure
 *     occurred
 * @param seen when it was last seen
 * @param ended whether its end has been reported
 * @param relapsed whether it has come back after ending
 * @param message its description when it was reported
 */
public record KnownProblem(
    Severity severity,
    Set<String> agents,
    Set<String> causes,
    Instant told,
    Instant seen,
    boolean ended,
    boolean relapsed,
    String message) {

  /**
   * Why a report is being held back. It is saved among the causes, so that the format stays the
   * same.
   */
  enum Hold {
    /** The problem is gone, but its end has not been reported yet. */
    PAUSED("paused"),
    /** The problem has come back from such a pause, and has not lasted long enough for a report. */
    RETURNED("returned");

    private final String key;

    Hold(String key) {
      this.key = key;
    }
  }

  public KnownProblem {
    agents = Names.sorted(agents);
    causes = Names.sorted(causes);
  }

  KnownProblem at(Instant now) {
    return new KnownProblem(severity, agents, causes, told, now, ended, relapsed, message);
  }

  KnownProblem with(Current problem) {
    Set<String> all = new HashSet<>(causes);
    all.addAll(problem.keys());
    return new KnownProblem(severity, agents, all, told, seen, ended, relapsed, message);
  }

  boolean is(Hold hold) {
    return causes.contains(hold.key);
  }

  boolean isHeldBack() {
    return is(Hold.PAUSED) || is(Hold.RETURNED);
  }

  boolean awaitsAllClear() {
    return !ended && !message.isEmpty();
  }

  KnownProblem heldBack(Hold hold, Instant since) {
    Set<String> marked = new HashSet<>(causes);
    marked.removeAll(Set.of(Hold.PAUSED.key, Hold.RETURNED.key));
    marked.add(hold.key);
    return new KnownProblem(severity, agents, marked, since, seen, ended, relapsed, message);
  }

  boolean covers(AgentFingerprint agent, Severity now) {
    return awaitsAllClear()
        && severity.compareTo(now) >= 0
        && causes.contains(agent.agent())
        && !agent.addsTo(causes)
        && (!isHeldBack() || causes.contains(agent.key(agent.condition().name())));
  }

  boolean isAboutOnly(Set<String> others) {
    List<String> own = causes.stream().filter(it -> it.startsWith(AgentFingerprint.AGENT)).toList();
    return !ended && !own.isEmpty() && others.containsAll(own);
  }

  /** Returns this problem as one whose end is not reported. */
  public KnownProblem withoutMessage() {
    return withMessage("");
  }

  KnownProblem withMessage(String text) {
    return new KnownProblem(severity, agents, causes, told, seen, ended, relapsed, text);
  }

  KnownProblem withoutAgents(Predicate<String> places) {
    Set<String> rest = new HashSet<>(causes);
    rest.removeIf(
        it ->
            it.startsWith(AgentFingerprint.AGENT)
                && places.test(it.substring(AgentFingerprint.AGENT.length())));
    return new KnownProblem(severity, agents, rest, told, seen, ended, relapsed, message);
  }

  KnownProblem noMilderThan(KnownProblem other) {
    return severity.compareTo(other.severity) >= 0
        ? this
        : new KnownProblem(
            other.severity,
            agents,
            causes,
            told,
            seen,
            ended,
            relapsed,
            other.message.isEmpty() ? message : other.message);
  }

  KnownProblem end() {
    return new KnownProblem(severity, agents, causes, told, seen, true, relapsed, message);
  }
}
