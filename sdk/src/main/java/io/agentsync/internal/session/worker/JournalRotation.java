package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.NotDurableException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a sync point's journal is archived: when it has grown too long, when it can no
 * longer be made durable, or when the sync point is removed (J-7, J-8). A journal with an open
 * generation is never archived. A long journal is rotated only when the next generation opens. That
 * keeps the newest generation in the current journal, where pruning the history cannot delete it.
 *
 * <p>This class appends the closing record. {@link JournalFollower#archive} then has the engine
 * move the journal into the history ({@code JournalArchive} for a directory). If the process dies
 * in between, the next process that uses the journal finishes the job. {@link
 * io.agentsync.internal.session.agents.AgentTransaction} does the same for an agent's journal.
 */
final class JournalRotation {

  private static final Logger LOG = LoggerFactory.getLogger(JournalRotation.class);

  /**
   * Spaces out the retries of a postponed rotation, so that not every arrival pays for the lock.
   */
  private static final int TRIES_PER_LENGTH = 64;

  /** Keeps what a restart reads of a phase independent of the number of rounds. */
  private static final int GENERATIONS_OF_PHASE = 128;

  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final TimeSource time;
  private final OperationIds ids;
  private final long usualLength;
  private final long full;
  private volatile boolean phase;

  /** The length at which a postponed rotation is tried again. */
  private long rotateAtBytes;

  JournalRotation(SessionContext context, JournalFollower<SyncRecord, SyncPoint> journal) {
    this.journal = journal;
    this.time = context.time();
    this.ids = context.ids();
    this.usualLength = context.limits().longestJournal();

    this.full = context.limits().fullJournal();
  }

  void usedAsPhase() {
    phase = true;
  }

  /** Keeps the journal of a phase short, because an agent that restarts reads several of them. */
  private long longest() {
    return phase ? usualLength / 4 : usualLength;
  }

  boolean isDue() {
    return journal.bytes() >= rotateAtBytes
        && (journal.bytes() >= longest()
            || (phase && journal.state().kept().count() >= GENERATIONS_OF_PHASE));
  }

  /**
   * Archives the journal before the next generation opens. Postpones that if another process is
   * removing journals, or opens the generation first.
   */
  void rotate() {
    try {
      archive(true, generation -> true, Duration.ZERO);
    } catch (StoreBusyException e) {
      LOG.debug("The store is locked, so the journal will be rotated later.", e);
    }
    // All processes try again at the same length. One that tries alone is too slow: the others
    // arrive while it takes the lock.
    long step = Math.max(1, longest() / TRIES_PER_LENGTH);
    rotateAtBytes = (journal.bytes() / step + 1) * step;
  }

  /** Starts over with a new journal. */
  void reset() {
    rotateAtBytes = 0;
  }

  /**
   * Keeps room in a full journal for agents that have yet to arrive, and for repairs.
   *
   * @throws StoreException if the agent has been in the open generation before, and has to wait for
   *     the next one
   */
  void requireRoomFor(Arrive arrival) {
    if (journal.bytes() < full) {
      return;
    }
    Generation open = journal.state().open().orElse(null);
    if (open != null && open.hasSeen(arrival.agent())) {
      throw new StoreException(
          journal.place(),
          "is full (%d MiB), because agents keep arriving in generation %d. Force or abort that generation, then retry."
              .formatted(journal.bytes() >> 20, open.number()),
          null);
    }
  }

  /**
   * Begins a new journal, as this one can no longer be made durable.
   *
   * @throws NotDurableException if a generation is open in it, which has to end first
   */
  void replace(NotDurableException reason) {
    journal.archive(
        journal.maxWait(),
        () -> {
          close(true, generation -> true);
          if (journal.state().removed().isEmpty()) {
            throw reason;
          }
          // Another process may have closed it, and then failed to archive it.
          return true;
        });
  }

  /**
   * Removes the sync point if its newest generation has ended and is wanted.
   *
   * @param rotated finds the newest generation if it is in a rotated journal
   * @return whether this call did
   */
  boolean remove(
      Predicate<Generation> wanted, Supplier<Optional<Generation>> rotated, Duration maxWait) {
    SyncPoint point = journal.state();
    if (journal.inUse() || point.newest().isPresent() || !point.followsRotation()) {
      return archive(false, wanted, maxWait);
    }
    Head head = point.head().orElseThrow();
    Head withoutSpec =
        new Head(
            head.epoch(),
            head.after(),
            head.completed(),
            Optional.empty(),
            false,
            Optional.of(time.now()),
            Optional.empty(),
            head.phase());
    return rotated
            .get()
            .filter(newest -> newest.number() == head.after())
            .filter(wanted)
            .isPresent()
        && journal.replaceTombstone(head, withoutSpec, maxWait);
  }

  /**
   * Closes and archives the journal if its newest generation has ended and is wanted.
   *
   * @param rotated whether the sync point continues in a new journal
   * @return whether this call did
   */
  private boolean archive(boolean rotated, Predicate<Generation> wanted, Duration maxWait) {
    Generation newest = journal.state().newest().orElse(null);
    return newest != null
        && !newest.open()
        && journal.archive(maxWait, () -> close(rotated, wanted));
  }

  /** Returns whether this call has closed the journal. */
  private boolean close(boolean rotated, Predicate<Generation> wanted) {
    return journal.appendClosingRecord(
        ids::next, op -> journal.state().closing(rotated, wanted, op, time.now()));
  }
}
