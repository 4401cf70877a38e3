package io.agentsync.internal.session.context;

import io.agentsync.internal.engine.ExpiringSessions;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.SessionState;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Finds out whether any of some sessions still has its process, or else waits until all of them
 * have expired (SP-26). It asks the question of {@link ClockInquiries}, which every release answers
 * with a note. Any note that has changed since the first read is a sign of life, so no clocks are
 * compared.
 */
public final class LifeInquiry {

  /** The pauses double from the first to the longest. */
  private static final Duration FIRST_PAUSE = Duration.ofMillis(20);

  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

  /** One answer is enough, so a large team is asked in groups that double in size. */
  private static final int FIRST_GROUP = 4;

  private final SessionContext context;
  private final Peers peers;
  private final ScheduledExecutorService thread;
  private final Set<String> sessions;
  private final Duration limit;
  private final CompletableFuture<Void> answer = new CompletableFuture<>();
  private final Set<String> expired = ConcurrentHashMap.newKeySet();
  private volatile long countsFrom;
  private volatile boolean unreachable;

  // These belong to the thread.
  private final Map<String, List<byte[]>> firstNotes = new HashMap<>();
  private Duration pause = FIRST_PAUSE;
  private int group = FIRST_GROUP;

  LifeInquiry(
      SessionContext context,
      Peers peers,
      ScheduledExecutorService thread,
      Set<String> sessions,
      Duration limit) {
    this.context = context;
    this.peers = peers;
    this.thread = thread;
    this.sessions = Set.copyOf(sessions);
    this.limit = limit;
    this.countsFrom = context.ticker().nanos();
  }

  /** Returns whether a session has shown a sign of life, or all have expired. */
  public boolean isAnswered() {
    return answer.isDone();
  }

  /** Runs an action, which must not block, once {@link #isAnswered} holds. */
  public void whenAnswered(Runnable action) {
    var unused = answer.thenRun(action);
  }

  /** Returns whether a session was found dead or gone during this inquiry. */
  public boolean hasExpired(String session) {
    return expired.contains(session);
  }

  /** Returns the time until this inquiry gives up, which a restart of the server postpones. */
  public Duration timeLeft() {
    Duration left = limit.minusNanos(context.ticker().nanos() - countsFrom);
    // Only a server that is back can say whether it was restarted.
    return unreachable ? Collections.max(List.of(left, LONGEST_PAUSE)) : left;
  }

  void round() {
    try {
      if (isSettledBy(context.store().readSessions(sessions))) {
        answer.complete(null);
        return;
      }
      Set<String> silent =
          sessions.stream().filter(it -> !hasExpired(it)).limit(group).collect(Collectors.toSet());
      peers.notifySessions(silent, ClockInquiries.QUESTION);
      group = Math.min(2 * group, sessions.size());
      if (context.store() instanceof ExpiringSessions engine && engine.anyHasExtraTime(sessions)) {
        countsFrom = context.ticker().nanos();
      }
      unreachable = false;
    } catch (StoreException e) {
      // The next round tries again.
      unreachable = e instanceof StoreUnreachableException;
    }
    if (!timeLeft().isNegative()) {
      var unused = thread.schedule(this::round, pause.toNanos(), TimeUnit.NANOSECONDS);
      pause = Collections.min(List.of(pause.multipliedBy(2), LONGEST_PAUSE));
    }
  }

  private boolean isSettledBy(Map<String, SessionState> found) {
    for (String session : sessions) {
      SessionState state = found.get(session);
      // A session that was closed or cleaned up leaves no trace, and says nothing about the others.
      if (state == null || state.info().life() == Life.DEAD) {
        expired.add(session);
      } else if (hasNewNote(session, state.notes())) {
        return true;
      }
    }
    return expired.size() == sessions.size();
  }

  private boolean hasNewNote(String session, List<byte[]> notes) {
    List<byte[]> first = firstNotes.putIfAbsent(session, notes);
    return first != null && !Arrays.deepEquals(first.toArray(), notes.toArray());
  }
}
