package io.agentsync.internal.session.worker;

import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.JournalCauses;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.session.context.OperationIds;
import io.agentsync.internal.session.context.Peers;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Ended;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the outcome of a generation. It makes the end durable, appends the {@code ended}
 * record, notifies other processes and completes the local futures, in that order. The order
 * ensures that no agent acts on an outcome that a power failure could undo (W-2). With the
 * durability {@code PROCESS}, there is no fsync, so an outcome survives only the crash of a
 * process.
 *
 * <p>The thread that ends a generation notifies the other processes itself (W-1), because handing
 * that to another thread would cost an extra wake-up.
 *
 * <p>A process that reads {@code ended} knows that the end is already durable, and skips the fsync.
 * With a server, no process waits for its own {@code ended} record to be written. If the connection
 * breaks, the record may be late, but that delays only participants written in other languages.
 */
final class OutcomePublisher {

  private static final Logger LOG = LoggerFactory.getLogger(OutcomePublisher.class);

  /** The names of more workers than this may not fit into the {@code ended} record. */
  private static final int MOST_NAMED = 1_000;

  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final Durability durability;
  private final OperationIds ids;
  private final String session;
  private final Peers peers;
  private final JournalName point;
  private long settled;
  private long durableBytes;
  private @Nullable Publication publication;

  OutcomePublisher(
      SessionContext context,
      Peers peers,
      JournalName point,
      JournalFollower<SyncRecord, SyncPoint> journal) {
    this.point = point;
    this.journal = journal;
    this.durability = context.durability();
    this.ids = context.ids();
    this.session = context.session().id();
    this.peers = peers;
  }

  /**
   * Completes futures when the worker's lock is released. It allocates nothing then, as no other
   * thread would complete them if the heap were full.
   */
  private static final class Publication implements Runnable {
    private final List<PendingOperation<?>> done = new ArrayList<>();
    private final BestEffort all = new BestEffort();
    private int returning;

    @Override
    public void run() {
      for (PendingOperation<?> operation : done) {
        all.insist(operation);
      }
      all.throwLast();
    }
  }

  /** Returns how many agents are about to receive an outcome, and may then arrive again. */
  int returning() {
    return publication == null ? 0 : publication.returning;
  }

  /** Returns what to do when the worker's lock is released; null if nothing. */
  @Nullable Runnable takePublication() {
    Publication taken = publication;
    publication = null;
    return taken;
  }

  boolean nothingToPublish() {
    return publication == null;
  }

  <T> void complete(PendingOperation<T> operation, T result) {
    operation.complete(result);
    publication().done.add(operation);
    if (operation.mayReturn(result)) {
      publication().returning++;
    }
  }

  void fail(PendingOperation<?> operation, AgentSyncException failure) {
    operation.fail(failure);
    publication().done.add(operation);
  }

  private Publication publication() {
    Publication open = publication == null ? new Publication() : publication;
    publication = open;
    return open;
  }

  /** Returns the newest settled generation; 0 if there is none in this journal. */
  long settled() {
    return settled;
  }

  /** Starts over with a new journal. */
  void reset() {
    settled = 0;
    durableBytes = 0;
  }

  /** Makes all records that have been read durable. The deliveries of one append share an fsync. */
  void makeDurable() {
    if (durability == Durability.POWER && journal.bytes() != durableBytes) {
      journal.sync();
      durableBytes = journal.bytes();
    }
  }

  /**
   * Settles the ends of generations: they are durable and announced afterwards.
   *
   * @return whether a generation has ended since the last call
   * @throws io.agentsync.model.StoreException if an end cannot be made durable. The next call tries
   *     again; until then, no agent may receive the outcome
   */
  boolean settle(Moment now) {
    List<Generation> ended = endedSince();
    if (ended.isEmpty()) {
      return false;
    }
    boolean announced = true;
    for (Generation generation : ended) {
      announced &= generation.announced();
    }
    if (!announced && durability == Durability.POWER) {
      journal.sync();
    }
    settled = ended.getLast().number();
    for (Generation generation : ended) {
      if (!generation.announced()) {
        announce(generation, now);
      }
      notifyIfOwn(generation);
    }
    return true;
  }

  private List<Generation> endedSince() {
    List<Generation> ended = List.of();
    for (Generation generation : journal.state().kept().wholeAfter(settled)) {
      if (!generation.open()) {
        ended = ended.isEmpty() ? new ArrayList<>() : ended;
        ended.add(generation);
      }
    }
    return ended;
  }

  /**
   * If a record of this process has ended a generation, notifies its sessions. So at most one
   * process notifies, even if another one reads the end sooner. If it has died, the others poll.
   */
  private void notifyIfOwn(Generation generation) {
    if (ids.isOwn(generation.end().orElseThrow().op())) {
      notifySessionsOf(generation.claims());
    }
  }

  /** Notifies the leads that want to hear of a delivery before the end (G-13). */
  void notifyStreamingLeads() {
    journal
        .state()
        .gather()
        .filter(Gather::open)
        .ifPresent(open -> notifySessionsOf(open.streamingLeads()));
  }

  private void notifySessionsOf(Collection<Arrive> claims) {
    Set<String> others = new HashSet<>();
    for (Arrive claim : claims) {
      others.add(claim.session().orElse(session));
    }
    others.remove(session);
    if (!others.isEmpty()) {
      LOG.debug("Notifying sessions {}.", others);
      peers.notifySessions(others, point);
    }
  }

  private void announce(Generation generation, Moment now) {
    End end = generation.end().orElseThrow();
    Arrive first = generation.first().orElse(null);
    Duration took = first == null ? Duration.ZERO : first.at().elapsedUntil(end.at());
    Optional<CauseFacts> cause =
        end.outcome() == SyncOutcome.COMPLETED ? Optional.empty() : cause(generation, end);
    boolean named =
        generation.asGather().flatMap(Gather::plan).filter(it -> it.size() > MOST_NAMED).isEmpty();
    Ended ended =
        new Ended(
            ids.next(),
            generation.number(),
            generation.nonce(),
            end.outcome(),
            named ? generation.arrived() : Set.of(),
            named ? generation.missing() : Set.of(),
            generation.excused(),
            took,
            end.reason(),
            end.actor(),
            cause,
            now);
    try {
      journal.appendUnconfirmed(ended);
    } catch (AgentSyncException e) {
      // Such as a full disk, or too many agents for one record: the generation has still ended.
      LOG.warn(
          "Generation {} of {} has ended, but its \"ended\" record could not be written. The outcome is not affected.",
          generation.number(),
          point.id(),
          e);
    }
  }

  private Optional<CauseFacts> cause(Generation generation, End end) {
    return end.cause()
        .map(CauseFacts::shortened)
        .or(() -> JournalCauses.of(point.id(), generation).map(StoredReasons::write));
  }
}
