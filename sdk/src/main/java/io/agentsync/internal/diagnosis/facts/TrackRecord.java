package io.agentsync.internal.diagnosis.facts;

import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What the earlier generations of a sync point suggest about the next one.
 *
 * @param failures how many generations have failed in a row without the same agents
 * @param missing the agents that were missing in all of them, sorted; empty if there are none
 * @param usual the median time from the first arrival to the end of the completed generations;
 *     empty if there are fewer than three
 * @param previous the last of them, unless all agents had arrived there and it was completed
 * @param leftOut the agents without which a generation has ended, each with the time of the last
 *     such end
 * @param lag the generations that continued without some agents
 * @param usage how the sync point has been used; known only while a generation is open
 */
public record TrackRecord(
    int failures,
    Set<String> missing,
    Optional<Duration> usual,
    Optional<Generation> previous,
    Map<String, Instant> leftOut,
    Lag lag,
    Usage usage) {

  /** A past of which nothing is known. */
  public static final TrackRecord NONE =
      new TrackRecord(
          0, Set.of(), Optional.empty(), Optional.empty(), Map.of(), Lag.NONE, Usage.NONE);

  /** Fewer generations than this are not a pattern. */
  private static final int ENOUGH = 3;

  /** Bounds the work, and keeps the usual duration current. */
  private static final int MOST = 200;

  /**
   * How a sync point has been used.
   *
   * @param passes the number of completed generations in which each agent had arrived
   * @param since the first generation that was counted; earlier ones are archived
   * @param declared whether a declaration binds its team
   * @param completed how many generations have completed, archived ones included
   * @param latest the last time that each agent has passed, unless that is archived
   * @param lastCompleted the latest generation that has completed, unless it is archived
   * @param phase the open generation, if the sync point is a phase of a team
   * @param round the round of the newest generation at a phase, even if it has ended
   * @param guests the guests of that generation (SP-27)
   */
  public record Usage(
      Map<String, Integer> passes,
      long since,
      boolean declared,
      long completed,
      Map<String, Pass> latest,
      Optional<Generation> lastCompleted,
      Optional<PhaseAttempt> phase,
      Optional<Long> round,
      Set<String> guests) {
    public static final Usage NONE = ended(Optional.empty(), Set.of());

    private static Usage ended(Optional<Long> round, Set<String> guests) {
      return new Usage(
          Map.of(), 1, false, 0, Map.of(), Optional.empty(), Optional.empty(), round, guests);
    }

    /**
     * Returns the members whose payload an open phase would lack. That includes any member of which
     * no earlier round is known.
     */
    public Set<String> sendersAmong(Collection<String> members) {
      Set<String> senders = new TreeSet<>();
      for (String member : members) {
        Pass pass = latest.get(member);
        if (phase.isPresent() && (pass == null || pass.withPayload())) {
          senders.add(member);
        }
      }
      return senders;
    }

    /** Returns about how often it has completed, archived generations included. */
    public long rounds() {
      return since - 1 + passes.values().stream().max(Integer::compare).orElse(0);
    }
  }

  /**
   * An agent's arrival in a generation that has completed.
   *
   * @param earlier the latest time at which the agent may have passed before
   * @param looping whether any one session of the agent has passed twice in a row
   * @param withPayload whether the agent has brought a payload, this time or earlier
   */
  public record Pass(
      Instant at,
      Instant completed,
      Instant earlier,
      Optional<String> session,
      boolean looping,
      boolean withPayload) {

    private Pass after(Pass previous) {
      return new Pass(
          at,
          completed,
          previous.at,
          session,
          previous.looping || (session.isPresent() && session.equals(previous.session)),
          withPayload || previous.withPayload);
    }
  }

  /**
   * The facts that show whether a script has fallen behind its team.
   *
   * @param incomplete the generations that were forced, or had an excuse, the oldest first
   * @param sessions the session of each agent's last arrival, if there are such generations
   */
  public record Lag(List<Generation> incomplete, Map<String, String> sessions) {
    public static final Lag NONE = new Lag(List.of(), Map.of());

    private static Lag of(List<Generation> generations) {
      List<Generation> incomplete =
          generations.stream()
              .filter(it -> it.completed() && it.spec().quorum().isEmpty())
              .filter(it -> it.arrived().size() < it.spec().required().size())
              .toList();
      if (incomplete.isEmpty()) {
        return NONE;
      }
      Map<String, String> sessions = new HashMap<>();
      for (Generation generation : generations) {
        for (Arrive claim : generation.claims()) {
          claim.session().ifPresent(it -> sessions.put(claim.agent(), it));
        }
      }
      return new Lag(incomplete, sessions);
    }

    /** Returns the generations that have ended without an agent since a time. */
    public List<Generation> missedBy(String agent, Instant since) {
      return incomplete.stream()
          .filter(it -> it.end().orElseThrow().at().wall().isAfter(since))
          .filter(it -> it.spec().required().contains(agent) && !it.arrived().contains(agent))
          .toList();
    }
  }

  /** Judges the last of some ended generations, the oldest first. */
  public static TrackRecord of(List<Generation> all) {
    // The attempts of a gather await different workers, so one says nothing about the next.
    if (!all.isEmpty() && all.get(0).asGather().isPresent()) {
      return NONE;
    }
    List<Generation> generations = all.subList(Math.max(0, all.size() - MOST), all.size());
    int failures = 0;
    Set<String> missing = new TreeSet<>();
    for (int i = generations.size() - 1; i >= 0; i--) {
      Generation generation = generations.get(i);
      Set<String> common = new TreeSet<>(generation.missing());
      if (failures > 0) {
        common.retainAll(missing);
      }
      if (generation.completed() || common.isEmpty() || ended(generation, SyncOutcome.ABORTED)) {
        break;
      }
      missing = common;
      failures++;
    }
    Optional<Generation> previous =
        generations.isEmpty() ? Optional.empty() : Optional.of(generations.getLast());
    return new TrackRecord(
        failures,
        missing,
        usual(generations),
        previous.filter(
            last -> !last.completed() || !last.arrived().equals(last.spec().required())),
        leftOut(generations),
        Lag.of(generations),
        Usage.NONE);
  }

  private static Map<String, Instant> leftOut(List<Generation> generations) {
    Map<String, Instant> agents = new HashMap<>();
    for (Generation generation : generations) {
      if (generation instanceof Barrier barrier) {
        agents.keySet().removeAll(barrier.arrived());
        barrier.leftOut().forEach(it -> agents.put(it, barrier.end().orElseThrow().at().wall()));
      }
    }
    return agents;
  }

  /** Adds the round of a generation that has ended, if it is at a phase. */
  public TrackRecord withRoundOf(Generation ended) {
    Optional<Long> round = ended.asPhase().map(PhaseAttempt::round);
    return round.isEmpty()
        ? this
        : new TrackRecord(
            failures,
            missing,
            usual,
            previous,
            leftOut,
            lag,
            Usage.ended(round, ended.asPhase().orElseThrow().guests()));
  }

  /** Adds how a sync point has been used, if it is open. */
  public TrackRecord withUsageOf(SyncPoint point) {
    if (point.open().isEmpty()) {
      return point.newest().map(this::withRoundOf).orElse(this);
    }
    long since = point.generations().get(0).number();
    Instant archived =
        since == 1
            ? Instant.MIN
            : point.head().flatMap(Head::at).map(Moment::wall).orElse(Instant.MAX);
    Map<String, Integer> passes = new HashMap<>();
    Map<String, Pass> latest = new HashMap<>();
    for (Generation generation : point.generations()) {
      if (generation.completed()) {
        Instant end = generation.end().orElseThrow().at().wall();
        for (Arrive claim : generation.claims()) {
          latest.merge(
              claim.agent(),
              new Pass(
                  claim.at().wall(), end, archived, claim.session(), false, claim.hasPayload()),
              (earlier, next) -> next.after(earlier));
        }
        generation.arrived().forEach(agent -> passes.merge(agent, 1, Integer::sum));
      }
    }
    Optional<PhaseAttempt> phase = point.open().flatMap(Generation::asPhase);
    Usage used =
        new Usage(
            passes,
            since,
            point.boundSpec().isPresent(),
            point.completed(),
            latest,
            point.generations().reversed().stream().filter(Generation::completed).findFirst(),
            phase,
            phase.map(PhaseAttempt::round),
            phase.map(PhaseAttempt::guests).orElse(Set.of()));
    // The attempts at a phase are one wait, and a member that has missed one catches up by itself.
    return phase.isPresent()
        ? new TrackRecord(0, Set.of(), usual, Optional.empty(), leftOut, lag, used)
        : new TrackRecord(failures, missing, usual, previous, leftOut, lag, used);
  }

  /** Returns whether an agent is missing repeatedly, counting {@code more} further failures. */
  public boolean repeatedly(String agent, int more) {
    return failures + more >= ENOUGH && missing.contains(agent);
  }

  private static boolean ended(Generation generation, SyncOutcome as) {
    return generation.end().map(End::outcome).filter(as::equals).isPresent();
  }

  private static Optional<Duration> usual(List<Generation> generations) {
    List<Duration> times = new ArrayList<>();
    for (Generation generation : generations) {
      if (ended(generation, SyncOutcome.COMPLETED) && generation.first().isPresent()) {
        times.add(generation.first().get().at().elapsedUntil(generation.end().orElseThrow().at()));
      }
    }
    return times.size() < ENOUGH
        ? Optional.empty()
        : Optional.of(times.stream().sorted().toList().get(times.size() / 2));
  }
}
