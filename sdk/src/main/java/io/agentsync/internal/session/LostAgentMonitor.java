package io.agentsync.internal.session;

import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.session.AgentLives.AgentLife;
import io.agentsync.internal.session.AgentLives.Finding;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the registry to find out whether a generation is waiting for an agent that is gone
 * (SP-13).
 */
final class LostAgentMonitor {

  private static final Logger LOG = LoggerFactory.getLogger(LostAgentMonitor.class);

  /** Limits registry checks to one a second, and spares short waits any check. */
  private static final Duration PAUSE = Duration.ofSeconds(1);

  /** With a grace period this long, skipping a few checks barely delays the detection of a loss. */
  private static final Duration LONG_GRACE = Duration.ofSeconds(10);

  /** Keeps a turn short where very many agents are missing. */
  private static final int MOST_AT_ONCE = 50;

  /** Every waiting process probes up to this many missing agents, however long that takes. */
  private static final int FEW = 4;

  /** How long probing further agents may delay an arrival. */
  private static final Duration LONGEST_DELAY = Duration.ofMillis(200);

  /** With less time to spare, a wait is over before its first check, and so awaits no probe. */
  private static final long TOO_SHORT_NANOS = Duration.ofMillis(1_500).toNanos();

  private final AgentLives lives;
  private final LongSupplier spareNanos;
  private final Set<String> suspects = new TreeSet<>();
  private String nonce = "";
  private String lastAsked = "";
  private @Nullable Moment lastCheck;

  /** The arrival with which this process last began to wait. */
  private @Nullable Arrive beginning;

  private boolean unreadable;
  private boolean anyGone = true;
  private boolean anyRegistered;
  private int rested;

  LostAgentMonitor(AgentLives lives, LongSupplier spareNanos) {
    this.spareNanos = spareNanos;
    this.lives = lives;
  }

  /**
   * Notes which of the agents that an arrival will wait for are alive. This comes after the arrival
   * got its time and before it is appended, so these agents were alive during the wait, however
   * soon they die (SP-13).
   */
  void beforeAppending(List<SyncRecord> records, SyncPoint point) {
    Arrive arrival = null;
    for (SyncRecord record : records) {
      if (arrival == null && record instanceof Arrive it && it.session().isPresent()) {
        arrival = it;
      }
    }
    if (arrival == null || isNoted(arrival)) {
      return;
    }
    beginning = arrival;
    Generation open = point.open().orElse(null);
    Set<String> awaited =
        new HashSet<>(
            open != null
                ? open.missing()
                : arrival.view().spec().or(point::newestSpec).map(Spec::required).orElse(Set.of()));
    for (SyncRecord record : records) {
      if (record instanceof Arrive it) {
        awaited.remove(it.agent());
      }
    }
    // If every process read all of a large team, the reads would grow with the square of its size.
    boolean firstToWait =
        open == null || open.claims().stream().allMatch(claim -> claim.session().isEmpty());
    if (firstToWait || awaited.size() <= FEW) {
      noteAlive(awaited, arrival.at());
    }
  }

  private boolean isNoted(Arrive arrival) {
    return beginning != null
        && beginning.generation() == arrival.generation()
        && !isLongAgo(beginning.at(), arrival.at());
  }

  private void noteAlive(Set<String> agents, Moment now) {
    if (lives.watched.isActive()) {
      lives.noteAllAlive(agents, now, spareNanos.getAsLong() - TOO_SHORT_NANOS);
      return;
    }
    long end = System.nanoTime() + LONGEST_DELAY.toNanos();
    SignsOfLifeReader sessions = lives.sessions();
    int read = 0;
    try {
      for (String agent : agents) {
        if (read++ >= FEW && System.nanoTime() - end >= 0) {
          return;
        }
        lives.noteAlive(agent, sessions, now);
      }
    } catch (StoreException e) {
      // The arrival does not depend on the registry. The first check logs the error if it lasts.
    }
  }

  /** Returns whether it is time to ask: once a second, and not in the first second. */
  boolean isDue(Generation open, Moment now) {
    Moment last = lastCheck;
    boolean due = isLongAgo(open.openedAt(), now) && (last == null || isLongAgo(last, now));
    if (due) {
      lastCheck = now;
    }
    return due;
  }

  /**
   * Returns whether to skip this check. If the grace period is long and no agent is gone, every
   * second check is enough, or every fourth if no agent is registered.
   */
  boolean rests(Duration grace) {
    // The check of a watched agent reads nothing, so skipping it would save nothing.
    boolean calm = !lives.watched.isActive() && !anyGone && grace.compareTo(LONG_GRACE) >= 0;
    rested = calm ? (rested + 1) % (anyRegistered ? 2 : 4) : 0;
    return rested > 0;
  }

  /**
   * Returns the record that ends a generation with lost agents; empty if it can still be complete,
   * or the registry cannot be read.
   *
   * @param grace how long an agent has to be gone
   * @param failFast whether an agent that had died before the generation was opened counts, too
   */
  Optional<Lost> lost(
      Generation open, Duration grace, boolean failFast, OperationIds ids, Moment now) {
    if (!open.nonce().equals(nonce)) {
      nonce = open.nonce();
      suspects.clear();
    }
    try {
      anyGone = false;
      anyRegistered = false;
      Set<String> next = lives.watched.isActive() ? open.missing() : nextMissing(open);
      suspects.removeAll(next);
      suspects.addAll(gone(open, next, grace, failFast, now).keySet());
      suspects.retainAll(open.missing());
      // Suspects of an earlier check may have come back since.
      Map<String, String> gone =
          open.hopelessWithout(suspects) ? gone(open, suspects, grace, failFast, now) : Map.of();
      unreadable = false;
      return open.hopelessWithout(gone.keySet())
          ? Optional.of(record(open, gone, ids.next(), now))
          : Optional.empty();
    } catch (StoreException e) {
      if (!unreadable) {
        LOG.warn(
            "The registry could not be read to check whether the missing agents are alive. Retrying.",
            e);
      }
      unreadable = true;
      return Optional.empty();
    }
  }

  /** Returns the missing agents to check now. The next call continues with the following ones. */
  private Set<String> nextMissing(Generation open) {
    TreeSet<String> missing = new TreeSet<>(open.missing());
    Set<String> next = new TreeSet<>();
    for (String agent : missing.tailSet(lastAsked, false)) {
      if (next.size() == MOST_AT_ONCE) {
        return next;
      }
      next.add(agent);
      lastAsked = agent;
    }
    lastAsked = "";
    return next;
  }

  private Map<String, String> gone(
      Generation open, Set<String> agents, Duration grace, boolean failFast, Moment now) {
    Map<String, String> gone = new TreeMap<>();
    // Another process may have opened the generation a moment later, or by another clock.
    Moment own =
        beginning != null && beginning.generation() == open.number()
            ? beginning.at()
            : open.openedAt();
    for (String agent : agents) {
      AgentLife life;
      // The grace period has to be over when the agent was read: it may have come back since.
      Moment asOf = now;
      if (lives.watched.isActive()) {
        Finding finding = lives.watched.find(agent).orElse(null);
        // A read that began before the wait may have missed that the agent was restarted.
        if (finding == null || isBefore(finding.at(), own)) {
          continue;
        }
        life = finding.during(open.openedAt(), own);
        asOf = finding.at();
      } else {
        life = lives.of(agent, open.openedAt(), own);
      }
      anyRegistered |= life.state() != AgentLife.State.UNREGISTERED;
      anyGone |= life.goneSince().isPresent();
      if ((life.livedAfter() || (failFast && life.state() == AgentLife.State.DEAD))
          && goneFor(life, open.left(agent), asOf).compareTo(grace) >= 0) {
        Moment since = life.goneSince().orElse(now);
        gone.put(agent, "%s, as detected at %s".formatted(life.evidence(), since.wall()));
      }
    }
    return gone;
  }

  private static Lost record(Generation open, Map<String, String> gone, String id, Moment now) {
    String reason =
        gone.entrySet().stream()
            .map(lost -> lost.getKey() + " was lost: " + lost.getValue())
            .collect(Collectors.joining("; "));
    return new Lost(id, open.number(), open.nonce(), gone.keySet(), reason, Optional.empty(), now);
  }

  private static boolean isBefore(Moment one, Moment other) {
    return one.comparableWith(other) && other.until(one).orElseThrow().isNegative();
  }

  private static boolean isLongAgo(Moment then, Moment now) {
    return then.ageAt(now).orElse(PAUSE).compareTo(PAUSE) >= 0;
  }

  /** An agent that has arrived and withdrawn gets a new grace period. */
  private static Duration goneFor(AgentLife life, Optional<Moment> left, Moment now) {
    Duration gone =
        life.goneSince().flatMap(since -> since.until(now)).orElse(Duration.ofSeconds(-1));
    Duration away = left.flatMap(at -> at.ageAt(now)).orElse(gone);
    return away.compareTo(gone) < 0 ? away : gone;
  }
}
