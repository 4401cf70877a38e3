package io.agentsync.internal.session.agents;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentOperation;
import io.agentsync.internal.registry.AgentOperation.Step;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies one change to an agent's registration. It asks the operation for its next step, appends
 * the resulting record, reads the journal back, and repeats until the operation is done. It also
 * rotates the agent's journal when that has grown too long.
 *
 * <p>Each transaction opens the journal separately, so several threads and processes can change the
 * same agent concurrently. The order of the records decides who wins.
 */
public final class AgentTransaction {

  private static final Logger LOG = LoggerFactory.getLogger(AgentTransaction.class);

  private final JournalStore store;
  private final JournalName agent;
  private final TimeSource time;
  private final OperationIds ids;
  private final long longest;
  private final Map<String, Boolean> deadSessions;
  private final JournalFollower<AgentRecord, AgentState> journal;
  private Consumer<AgentState> observer = any -> {};
  private int appends;
  private @Nullable AgentSyncException appendFailure;

  /**
   * Creates a transaction that shares what it learns about sessions. Death is final, so taking over
   * the thousands of agents of one session needs only one check.
   */
  public AgentTransaction(
      JournalStore store,
      JournalName name,
      TimeSource time,
      OperationIds ids,
      long longest,
      Map<String, Boolean> deadSessions) {
    this.deadSessions = deadSessions;
    this.store = store;
    this.agent = name;
    this.time = time;
    this.ids = ids;
    this.longest = longest;
    this.journal = new JournalFollower<>(AgentJournals.KIND, store, name);
  }

  /** Passes on the state with which each operation ends. */
  void observe(Consumer<AgentState> observer) {
    this.observer = observer;
  }

  /**
   * Runs an operation until it is done.
   *
   * @throws AgentSyncException if it is refused, or the store fails
   */
  public <T> T run(AgentOperation<T> operation) {
    try {
      journal.readOn();
      rotateIfDue();
      AgentOperation<T> current = operation;
      while (true) {
        boolean over = journal.over();
        if (over) {
          // It may have been closed since it was read.
          journal.readOn();
        }
        Step<T> step = current.next(journal.state(), time.now(), ids.next());
        if (step instanceof Step.Done<T> done) {
          observer.accept(journal.state());
          return done.result();
        }
        if (over) {
          journal.reopen();
          current = current.restarted();
        } else {
          current = take(step);
        }
      }
    } finally {
      journal.close();
    }
  }

  /** Returns the agent's state. After a removal, that is what its tombstone has kept. */
  AgentState read() {
    try {
      journal.readOn();
      return journal.state();
    } finally {
      journal.close();
    }
  }

  /**
   * Removes the agent if it is wanted.
   *
   * @return whether this call did
   */
  boolean remove(Predicate<AgentState> wanted, Duration maxWait) {
    try {
      journal.readOn();
      return journal.archive(maxWait, () -> close(false, wanted));
    } finally {
      journal.close();
    }
  }

  /** The next journal could not say that the agent has deregistered, so it has to be registered. */
  private void rotateIfDue() {
    Predicate<AgentState> registered = state -> state.registration().isPresent();
    if (journal.bytes() < longest || !registered.test(journal.state())) {
      return;
    }
    try {
      journal.archive(Duration.ZERO, () -> close(true, registered));
    } catch (StoreBusyException e) {
      LOG.debug("The store is locked, so the journal will be rotated later.", e);
    }
  }

  /** Returns whether this transaction has closed the journal. */
  private boolean close(boolean rotated, Predicate<AgentState> wanted) {
    return journal.appendClosingRecord(
        ids::next, op -> journal.state().closing(rotated, wanted, op, time.now()));
  }

  private <T> AgentOperation<T> take(Step<T> step) {
    if (step instanceof Step.CheckLiveness<T> check) {
      return check.then().apply(signsOf(check.held()));
    }
    Step.Append<T> append = (Step.Append<T>) step;
    append(append.record());
    return append.then();
  }

  private SignsOfLife signsOf(Registration held) {
    String session = held.session().orElse("");
    if (deadSessions.containsKey(session)) {
      return SignsOfLife.DEAD_SESSION;
    }
    SignsOfLife signs = new SignsOfLifeReader(store).of(agent.id(), held);
    if (signs.life().equals(Optional.of(SessionLife.DEAD))) {
      deadSessions.put(session, true);
    }
    // An earlier version may have deleted the dead sessions that only jobs refer to. So in
    // a job, a session of which nothing is left does not keep its agents (JOB-1).
    boolean deleted =
        agent.space().inJob()
            && signs.life().equals(Optional.of(SessionLife.UNKNOWN))
            && isDeleted(session);
    return deleted ? SignsOfLife.DEAD_SESSION : signs;
  }

  private boolean isDeleted(String session) {
    return store.readSessions(Set.of(session), Set.of()).isEmpty()
        && store.notes(session).isEmpty();
  }

  /** After a failure the record may have been written anyway; if not, the operation asks again. */
  private void append(AgentRecord record) {
    if (appendFailure != null) {
      throw appendFailure;
    }
    if (++appends > JournalFollower.MOST_APPENDS) {
      throw journal.losesRecords();
    }
    try {
      journal.appendAndRead(List.of(record));
    } catch (StoreException e) {
      appendFailure = e;
      journal.readOn();
    }
  }
}
