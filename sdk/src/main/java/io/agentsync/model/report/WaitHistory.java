package io.agentsync.model.report;

import io.agentsync.model.FailedGeneration;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The generations of a store, a run or a job, including archived ones.
 *
 * @param statistics the numbers, which leave out canceled and abandoned generations
 * @param since when the oldest generation in the statistics began
 * @param partial the completed gathers that have only met their minimum
 * @param byWait the generations of each sync point, including those that the timeline omits
 * @param failures the failures in the statistics, with their scopes
 * @param costs where the waiting time has gone; empty unless that was asked for
 * @param members what the phases say about their members, whatever the period
 * @param timeline the generations that have arrivals, oldest first; empty unless they were asked
 *     for. If there are very many, only the open, failed and newest ones are included.
 */
public record WaitHistory(
    SyncStatistics statistics,
    Optional<Instant> since,
    long canceled,
    long abandoned,
    long partial,
    List<Drop> drops,
    AgentFigures agents,
    Map<ScopedName, Count> byWait,
    List<Failed> failures,
    WaitCosts costs,
    Members members,
    List<Timed> timeline) {

  /** A phase that has completed without some guests, which had not left (SP-27). */
  public record Drop(Set<String> guests, Instant at) {}

  /** A number of generations, and how many of them have failed. */
  public record Count(long all, long failed) {
    public Count plus(Count other) {
      return new Count(all + other.all, failed + other.failed);
    }
  }

  /**
   * The present and former members of teams.
   *
   * @param byPhase the agents that each phase has ever required
   * @param lastArrivals the time of the last arrival of each of their sessions
   */
  public record Members(Map<ScopedName, Set<String>> byPhase, Map<String, Instant> lastArrivals) {}

  /**
   * A failed generation.
   *
   * @param ended when the wait was over
   * @param charged the agents of its cause, and those that failed there for other reasons
   * @param keptOpen for a gather, see {@link StageRun#keptOpen}
   */
  public record Failed(
      FailedGeneration generation,
      Optional<Instant> ended,
      Explanation explanation,
      Set<String> charged,
      Map<String, Duration> keptOpen) {

    public Scope scope() {
      return explanation.scope();
    }

    public Duration equalShare() {
      return generation.cost().dividedBy(charged.size());
    }

    /** Returns the time that an agent has cost. A worker that fails early costs none. */
    public Duration costOf(String agent) {
      return keptOpen.isEmpty() ? equalShare() : keptOpen.getOrDefault(agent, Duration.ZERO);
    }
  }

  /** A generation on the timeline, with its round if it is an attempt at a phase. */
  public record Timed(
      GenerationTimes times,
      Scope scope,
      Standing standing,
      boolean partial,
      Optional<Long> round,
      List<MemberChange> changes) {}
}
