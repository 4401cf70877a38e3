package io.agentsync.internal.history;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The drops that the journals of one team's phases show (SP-27). Journals may be added in any
 * order, and more than once. This class is not thread-safe.
 */
public final class GuestDrops {
  /**
   * The latest drop of a guest.
   *
   * @param inARow how many drops are known to have followed its last whole round
   */
  public record Drop(
      String guest, String phase, long round, Instant at, boolean byTeam, int inARow) {}

  private final String lastPhase;
  private final Map<String, NavigableMap<Instant, Drop>> drops = new TreeMap<>();

  /** A guest joins at the start of a round, so it has done a whole one if it finishes the last. */
  private final Map<String, Instant> lastRounds = new HashMap<>();

  /** For each phase, the time after which all of its completions are known. */
  private final Map<String, Instant> knownSince = new HashMap<>();

  public GuestDrops(List<String> phases) {
    this.lastPhase = phases.getLast();
    phases.forEach(it -> knownSince.put(it, Instant.MAX));
  }

  public void add(String phase, SyncPoint journal) {
    Moment before = journal.head().flatMap(it -> it.phase().completedAt()).orElse(null);
    knownSince.merge(phase, before == null ? Instant.MIN : before.wall(), Instants::earlier);
    for (Generation each : journal.generations()) {
      PhaseAttempt attempt = each.asPhase().orElse(null);
      if (attempt == null || !each.completed()) {
        continue;
      }
      Instant at = each.end().orElseThrow().at().wall();
      for (String guest : attempt.dropped()) {
        drops
            .computeIfAbsent(guest, _ -> new TreeMap<>())
            .put(at, new Drop(guest, phase, attempt.round(), at, attempt.hasExcused(guest), 1));
      }
      if (phase.equals(lastPhase)) {
        each.arrived().forEach(it -> lastRounds.merge(it, at, Instants::later));
      }
    }
  }

  /** Returns the time after which every drop and every round is known. */
  public Instant knownSince() {
    return Collections.max(knownSince.values());
  }

  /** Returns the latest drop of each guest. */
  public List<Drop> latest() {
    return drops.values().stream().map(this::latestOf).toList();
  }

  private Drop latestOf(NavigableMap<Instant, Drop> all) {
    Drop last = all.lastEntry().getValue();
    // The guest may have completed any round whose records have been deleted.
    Instant since =
        Instants.later(
            lastRounds.getOrDefault(last.guest, Instant.MIN),
            knownSince.getOrDefault(lastPhase, Instant.MAX));
    return new Drop(
        last.guest, last.phase, last.round, last.at, last.byTeam, all.tailMap(since).size());
  }

  /** Returns whether older journals could add to the drops in a row of a guest. */
  public boolean mayHaveMore(String guest) {
    return lastRounds.getOrDefault(guest, Instant.MIN).isBefore(knownSince());
  }
}
