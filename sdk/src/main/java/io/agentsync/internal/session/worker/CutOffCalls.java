package io.agentsync.internal.session.worker;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.slf4j.LoggerFactory;

/**
 * Resumes the calls whose arrivals another process has withdrawn while this one was cut off, and so
 * seemed dead (SP-26). They arrive again, unless that would be on behalf of the agent's successor.
 */
final class CutOffCalls {

  private final SessionContext context;
  private final JournalName name;
  private final OperationRunner operations;

  /** How many withdrawals have been handled, which saves each turn a scan of all calls. */
  private final Map<Barrier, Integer> handled = new WeakHashMap<>();

  CutOffCalls(SessionContext context, JournalName name, OperationRunner operations) {
    this.context = context;
    this.name = name;
    this.operations = operations;
  }

  void resume(SyncPoint point) {
    for (Generation generation : point.generations()) {
      if (generation instanceof Barrier barrier
          && !barrier.deadArrivals().isEmpty()
          && barrier.deadArrivals().size() != handled.getOrDefault(barrier, 0)) {
        operations.all().forEach(call -> resume(call, barrier));
        handled.put(barrier, barrier.deadArrivals().size());
      }
    }
  }

  private void resume(PendingOperation<?> call, Barrier barrier) {
    Arrive own = Optional.ofNullable(call.claim()).flatMap(barrier::deadArrival).orElse(null);
    if (own != null && isReplaced(own)) {
      operations.giveUp(call);
    } else if (own != null) {
      call.continueIn(context.session().id());
      operations.activate(call);
    }
  }

  /** An outage is retried, but a damaged registry must not fail a wait. */
  private boolean isReplaced(Arrive own) {
    SignsOfLifeReader signs = new SignsOfLifeReader(context.store());
    try {
      return AgentJournals.biography(
              StoreView.of(context.store()), AgentJournals.at(name, own.agent()), signs)
          .latestIfAny()
          .map(Start::beginning)
          .filter(it -> !context.ids().isOwn(it.op()) && !own.at().elapsedUntil(it.at()).isZero())
          .isPresent();
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      LoggerFactory.getLogger(CutOffCalls.class).debug("Agent {} cannot be read.", own.agent(), e);
      return false;
    }
  }
}
