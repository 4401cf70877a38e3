package io.agentsync.internal.inspect.cleanup;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.NamesInUse;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.state.JournalState.JournalHead;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Life;
import io.agentsync.journal.JournalStore.SessionInfo;
import io.agentsync.journal.JournalStore.StoreLock;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Decides which tombstones the running sessions need (J-7). A first pass deletes those that are
 * older than every session. The sessions are then asked about the rest, without the removal lock,
 * and a second pass deletes what they have released.
 */
final class TombstoneNeeds {

  private final JournalStore store;
  private final SessionInquiry inquiry;

  /** The sessions that have not answered. One cleanup waits for each only once. */
  private final Set<String> silent = new HashSet<>();

  /** One pass over the tombstones, under the removal lock. */
  static final class Pass {
    private final List<SessionInfo> running;
    private final Map<JournalName, JournalHead> released;
    private final Map<JournalName, JournalHead> kept = new HashMap<>();

    private Pass(List<SessionInfo> running, Map<JournalName, JournalHead> released) {
      this.running = running;
      this.released = released;
    }

    /** Returns a pass for a dry run, which asks no session, and so keeps nothing for one. */
    static Pass asIfNoneRan() {
      return new Pass(List.of(), Map.of());
    }

    boolean anyRunning() {
      return !running.isEmpty();
    }

    /** Returns whether a running session may have been alive when a tombstone was written. */
    boolean isWitnessed(JournalHead tombstone) {
      return running.stream().anyMatch(it -> beganBefore(it, tombstone));
    }

    /** Returns whether the tombstone of a name without a journal or history has to stay. */
    boolean keeps(JournalName name, JournalHead tombstone) {
      if (tombstone.equals(released.get(name)) || !isWitnessed(tombstone)) {
        return false;
      }
      kept.put(name, tombstone);
      return true;
    }
  }

  TombstoneNeeds(JournalStore store, Supplier<StoreSession> session) {
    this.store = store;
    this.inquiry = new SessionInquiry(store, session);
  }

  /**
   * Runs a deletion once, and again if the sessions release any tombstone that it has kept.
   *
   * @throws io.agentsync.model.StoreBusyException if the removal lock is busy for longer than
   *     {@code maxWait}
   */
  void delete(Duration maxWait, Consumer<Pass> deletion) {
    Map<JournalName, JournalHead> released = released(pass(maxWait, Map.of(), deletion));
    if (!released.isEmpty()) {
      pass(JournalFollower.LOCK_TIMEOUT, released, deletion);
    }
  }

  private Pass pass(
      Duration maxWait, Map<JournalName, JournalHead> released, Consumer<Pass> deletion) {
    // The lock keeps removals from leaving new tombstones, so a later session has seen them all.
    try (StoreLock lock = store.lock(JournalFollower.REMOVAL, maxWait)) {
      Pass pass =
          new Pass(
              store.sessions().stream().filter(it -> it.life() != Life.DEAD).toList(), released);
      deletion.accept(pass);
      return pass;
    }
  }

  private Map<JournalName, JournalHead> released(Pass first) {
    Map<JournalName, JournalHead> left = first.kept;
    if (left.isEmpty()) {
      return left;
    }
    Optional<StoreSession> own = StoreHandle.sessionIn(store);
    List<SessionInfo> others = new ArrayList<>();
    for (SessionInfo session : first.running) {
      if (own.isPresent() && own.get().id().equals(session.id())) {
        keep(left, session, own.get().releaseUnused()::contains);
      } else if (silent.contains(session.id())) {
        keep(left, session, any -> true);
      } else {
        others.add(session);
      }
    }
    others.removeIf(session -> left.values().stream().noneMatch(it -> beganBefore(session, it)));
    if (!others.isEmpty()) {
      ask(others, left);
    }
    return left;
  }

  private void ask(List<SessionInfo> sessions, Map<JournalName, JournalHead> left) {
    Map<String, NamesInUse> answers =
        inquiry.ask(sessions.stream().map(SessionInfo::id).collect(Collectors.toSet()));
    for (SessionInfo session : sessions) {
      NamesInUse answer = answers.get(session.id());
      if (answer == null) {
        silent.add(session.id());
      }
      keep(left, session, name -> answer == null || answer.mayHold(name));
    }
  }

  private static void keep(
      Map<JournalName, JournalHead> left, SessionInfo session, Predicate<JournalName> held) {
    left.entrySet().removeIf(it -> beganBefore(session, it.getValue()) && held.test(it.getKey()));
  }

  private static boolean beganBefore(SessionInfo session, JournalHead tombstone) {
    Moment began = session.began().orElse(null);
    Moment removal = tombstone.at().orElse(null);
    return began == null
        || removal == null
        || !began.comparableWith(removal)
        || began.nanos() - removal.nanos() <= 0;
  }
}
