package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.DeadlineClock;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a repeated attempt at a phase open after its deadline while a member is waiting there,
 * because another attempt would store every payload again (SP-23). The deadline in the journal
 * stays as it is, so a team that has died leaves nothing behind that lasts longer than its timeout.
 */
public final class Overtime {

  private final JournalStore store;
  private final JournalName name;

  public Overtime(JournalStore store, JournalName name) {
    this.store = store;
    this.name = name;
  }

  /** Returns the deadline at which a call from outside the team would end a generation now. */
  public Optional<Deadline> judge(Generation open, Moment now) {
    DeadlineClock clock = new DeadlineClock();
    grantIfDue(clock, open, Optional.empty(), now);
    return clock.judge(open, now);
  }

  /**
   * Grants one timeout at a time, so that a member still notices within its timeout that it has
   * been replaced, or that the store is failing.
   *
   * @param session the session of this process, if it is to decide by its own arrivals first
   */
  void grantIfDue(DeadlineClock clock, Generation open, Optional<String> session, Moment now) {
    if (open.overtime().isZero()) {
      clock.revokeOvertime();
    } else if (clock.judge(open, now).isPresent() && isAwaited(open, session, now)) {
      clock.grantOvertime(open, Collections.max(List.of(open.spec().timeout(), Ticker.TICK)), now);
    }
  }

  private boolean isAwaited(Generation open, Optional<String> session, Moment now) {
    List<Arrive> calls = open.claims().stream().filter(it -> it.session().isPresent()).toList();
    List<Arrive> own = calls.stream().filter(it -> it.session().equals(session)).toList();
    try {
      return own.isEmpty()
          ? calls.stream().anyMatch(it -> isWaiting(it, now))
          : own.stream().allMatch(it -> isWaiting(it, now));
    } catch (StoreException e) {
      // Ending the attempt is always safe. The check for lost agents logs an unreadable registry.
      return false;
    }
  }

  /** An arrival outlasts its process, so the agent that is running may be a successor. */
  private boolean isWaiting(Arrive arrival, Moment now) {
    return new AgentReader(store, () -> now, SyncSpaces.scopeOf(name.space()))
        .running(arrival.agent())
        .filter(it -> it.session().equals(arrival.session()))
        .isPresent();
  }
}
