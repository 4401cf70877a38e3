package io.agentsync.internal.session.watch;

import io.agentsync.internal.engine.ExpiringSessions;
import io.agentsync.internal.follow.ArrivalProcesses;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.SessionState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether sessions on a server still have their processes (SP-26). It asks them for a
 * note, and any note that has changed since the first read is a sign of life, so no clocks are
 * compared. A suspended process cannot answer, but its session outlives its timeout.
 *
 * <p>This class is not thread-safe.
 */
final class LifeInquiry {

  /** Enough for a process nearby to answer, so that a healthy call reads only twice. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

  /** After the first question, each round asks this many, however large the team is. */
  private static final int GROUP = 4;

  /** For an engine that does not know its sessions' timeouts. */
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(10);

  /** A process that has not answered yet. */
  private static final class Silent {
    /** The session of its arrival. */
    final String session;

    /** The session in which it is running, which differs after a reconnection. */
    String present;

    long since;
    @Nullable List<byte[]> firstNotes;

    Silent(String session) {
      this.session = session;
      this.present = session;
    }
  }

  private final SessionContext context;
  private final Consumer<Set<String>> question;
  private final Set<String> known = new HashSet<>();
  private final Deque<Silent> silent = new ArrayDeque<>();
  private final Set<String> alive = new HashSet<>();
  private final Set<String> untraceable = new HashSet<>();
  private Duration pause = FIRST_PAUSE;
  private long nextRound;

  /**
   * Creates an inquiry that has asked no session yet.
   *
   * @param question asks sessions for a note, without waiting for it
   */
  LifeInquiry(SessionContext context, Consumer<Set<String>> question) {
    this.context = context;
    this.question = question;
  }

  /**
   * Adds sessions, of which the last is asked first, and takes the next round if that is due.
   *
   * @return the sessions that were found dead, and which this inquiry has forgotten
   */
  Set<String> advance(List<String> sessions) {
    Set<String> dead = new HashSet<>();
    if (add(sessions)) {
      planRound(FIRST_PAUSE.multipliedBy(3));
      read(dead);
      if (ask(1)) {
        Threads.pause(FIRST_PAUSE.toNanos());
        read(dead);
      }
    } else if (untilNextRound().isZero()) {
      planRound(Collections.min(List.of(pause.multipliedBy(2), Ticker.TICK)));
      read(dead);
      if (pause.equals(Ticker.TICK)) {
        findOutlived();
      }
      ask(GROUP);
    }
    return dead;
  }

  private boolean add(List<String> sessions) {
    int before = known.size();
    for (String session : sessions) {
      if (known.add(session)) {
        silent.addFirst(new Silent(session));
      }
    }
    return known.size() > before;
  }

  private void planRound(Duration after) {
    pause = after;
    nextRound = context.ticker().nanos() + after.toNanos();
  }

  Duration untilNextRound() {
    return Duration.ofNanos(Math.max(0, nextRound - context.ticker().nanos()));
  }

  boolean isAlive(String session) {
    return alive.contains(session);
  }

  /** Returns whether any process is alive, or the store has no trace of some sessions to ask. */
  boolean isSettledFor(List<String> sessions) {
    return !alive.isEmpty() || untraceable.containsAll(sessions);
  }

  /** Returns whether there was anyone to ask. */
  private boolean ask(int most) {
    Set<String> group = new HashSet<>();
    for (int left = Math.min(most, silent.size()); left > 0; left--) {
      Silent next = silent.removeFirst();
      silent.addLast(next);
      group.add(next.present);
    }
    if (!group.isEmpty()) {
      question.accept(group);
    }
    return !group.isEmpty();
  }

  private void read(Set<String> dead) {
    Map<String, SessionState> found = context.store().readSessions(presentSessions(silent));
    SignsOfLifeReader expired = new SignsOfLifeReader(context.store());
    expired.prefetch(
        found.values().stream()
            .map(SessionState::info)
            .filter(it -> it.life() == Life.DEAD)
            .map(SessionInfo::id)
            .toList());
    ArrivalProcesses processes = expired.ofArrivals();
    for (Silent process : silent) {
      SessionState state = found.get(process.present);
      if (state == null) {
        untraceable.add(process.session);
      } else if (state.info().life() != Life.DEAD) {
        compareNotes(process, state.notes());
      } else if (processes.isDead(process.present)) {
        dead.add(process.session);
      } else {
        process.present = processes.latest(process.present);
        process.firstNotes = null;
      }
    }
    silent.removeIf(
        it -> isAlive(it.session) || untraceable.contains(it.session) || dead.contains(it.session));
    known.removeAll(dead);
  }

  private void compareNotes(Silent process, List<byte[]> notes) {
    List<byte[]> first = process.firstNotes;
    if (first == null) {
      process.firstNotes = notes;
      process.since = context.ticker().nanos();
    } else if (!Arrays.deepEquals(first.toArray(), notes.toArray())) {
      alive.add(process.session);
    }
  }

  private void findOutlived() {
    long now = context.ticker().nanos();
    List<Silent> read = silent.stream().filter(it -> it.firstNotes != null).toList();
    Duration silence =
        Duration.ofNanos(read.stream().mapToLong(it -> now - it.since).min().orElse(0));
    Set<String> outlived = outlived(presentSessions(read), silence);
    read.stream().filter(it -> outlived.contains(it.present)).forEach(it -> alive.add(it.session));
    silent.removeIf(it -> isAlive(it.session));
  }

  private Set<String> outlived(Set<String> sessions, Duration silence) {
    if (context.store() instanceof ExpiringSessions engine) {
      return engine.outlived(sessions, silence);
    }
    return silence.compareTo(ExpiringSessions.longestLife(USUAL_TIMEOUT)) < 0 ? Set.of() : sessions;
  }

  private static Set<String> presentSessions(Collection<Silent> processes) {
    return processes.stream().map(it -> it.present).collect(Collectors.toSet());
  }
}
