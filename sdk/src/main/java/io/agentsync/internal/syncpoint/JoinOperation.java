package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.Operation.WaitingOperation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Lineup;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import io.agentsync.model.UnknownSyncPointException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state machine of one call that arrives at a sync point and waits for the outcome. It performs
 * no I/O: given the current {@link SyncPoint}, it returns the next step for the session to carry
 * out. Each state is a Java record:
 *
 * <pre>
 *                 ┌ arrival ignored ┐
 *                 ▼                 │
 *   call ─► FindGeneration ─► ConfirmArrival ─► AwaitOutcome ─► outcome
 *             │         │           │                │
 *         mismatch  given up        └─── given up ───┤
 *             ▼         ▼                            ▼
 *        TurnedAway  NeverArrived             WithdrawArrival ─► WITHDRAWN or outcome
 * </pre>
 *
 * <p>If the journal is archived while the call waits, it continues with {@code ResumeAfterRemoval}.
 */
public interface JoinOperation extends WaitingOperation<SyncResult> {

  JoinRequest request();

  @Override
  default JoinOperation givenUp() {
    return this;
  }

  private static boolean isTakenForDead(Arrive arrival, SyncPoint point) {
    return point.generation(arrival.generation()).orElse(null) instanceof Barrier barrier
        && barrier.deadArrival(arrival.op()).isPresent();
  }

  /**
   * Decides which generation the call is for: one that has ended, the open one, or the next one.
   * Then arrives there, or returns immediately.
   */
  record FindGeneration(JoinRequest request) implements JoinOperation {

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      Lookback lookback = request.lookback().in(point);
      if (point.oldOutcomes().lacks(lookback::needsHistory, lookback::needsOlder)) {
        return new Step.Recall<>(this);
      }
      Lookback.Past past = lookback.asOf(now).past(point, request);
      if (past.answer().isPresent()) {
        return late(past.answer().get(), point, past.missed());
      }
      Generation open = point.open().orElse(null);
      return open == null
          ? openNext(point, past.missed(), now, freshOp)
          : join(point, open, past.missed(), now, freshOp);
    }

    @Override
    public JoinOperation givenUp() {
      return new NeverArrived(request);
    }

    private Step<SyncResult> late(
        EndedGeneration ended, SyncPoint point, List<EndedGeneration> missed) {
      return request.fits(ended.spec())
          ? SyncResults.stepTo(ended, point, true, missed, this)
          : new Step.Done<>(SyncResults.mismatched(request, ended.number(), ended.spec()));
    }

    private Step<SyncResult> join(
        SyncPoint point, Generation open, List<EndedGeneration> missed, Moment now, String op) {
      if (!request.fits(open.spec())) {
        return turnAway(open, now, op);
      }
      Arrive earlier = request.madeEarlier(open).orElse(null);
      return earlier == null
          ? arrive(
              point, open.number(), open.spec(), ExpectedSpec.like(open.nonce()), missed, now, op)
          : new Step.Wait<>(
              new AwaitOutcome(request.decidedFor(open.number()), earlier, open.nonce(), missed));
    }

    private Step<SyncResult> openNext(
        SyncPoint point, List<EndedGeneration> missed, Moment now, String op) {
      if (point.removed().isPresent()) {
        // The next generation begins in the next journal.
        return new Step.Wait<>(this);
      }
      Optional<Spec> newest = point.newestSpec();
      Spec spec = point.boundSpec().orElse(request.view().orElse(newest.orElse(null)));
      if (spec == null) {
        throw new UnknownSyncPointException(request.syncId(), request.store());
      }
      if (!request.fits(spec)) {
        Generation last = point.newest().orElse(null);
        return last == null
            ? new Step.Done<>(SyncResults.mismatched(request, point.nextNumber(), spec))
            : turnAway(last, now, op);
      }
      ExpectedSpec view =
          newest.isPresent() && spec.equals(newest.get())
              ? ExpectedSpec.like(point.newest().map(Generation::nonce).orElse(ExpectedSpec.HEAD))
              : ExpectedSpec.of(spec);
      return arrive(point, point.nextNumber(), spec, view, missed, now, op);
    }

    private Step<SyncResult> arrive(
        SyncPoint point,
        long number,
        Spec spec,
        ExpectedSpec view,
        List<EndedGeneration> missed,
        Moment now,
        String op) {
      if (request.atLeast().isPresent()) {
        spec.requireAtLeast(request.atLeast().get());
      }
      Set<String> guests = request.membership().guestsToState(point, spec, request.view());
      Lineup lineup = guests.isEmpty() ? null : point.lineups.find(spec, guests);
      if (lineup == null && !guests.isEmpty()) {
        Set<String> named = NameSets.without(spec.required(), guests);
        return new Step.Append<>(new Lineup(op, spec, named, guests, now), this);
      }
      Arrive arrival =
          new Arrive(
              op,
              number,
              request.agent(),
              request.session(),
              lineup == null ? view : ExpectedSpec.like(lineup.op()),
              request.timeout(),
              request.enoughAtDeadline(),
              request.status(),
              request.payload(),
              request.blocking(),
              request
                  .membership()
                  .beyond(point, spec, lineup == null ? spec.required() : lineup.named()),
              request.caller(),
              now);
      return new Step.Append<>(
          arrival, new ConfirmArrival(request.decidedFor(number), arrival, missed));
    }

    /** Returns the mismatch, after a record of it has shown it to operators. */
    private Step<SyncResult> turnAway(Generation generation, Moment now, String op) {
      SyncResult result = SyncResults.mismatched(request, generation);
      Mismatch mismatch =
          new Mismatch(
              op,
              generation.number(),
              generation.nonce(),
              request.agent(),
              request.session(),
              request.expected(),
              request.listsItself(),
              now);
      // A guest has no list that could be wrong.
      return request.membership().isOfGuest()
              || generation.mismatches().stream().anyMatch(mismatch::sameAs)
          ? new Step.Done<>(result)
          : new Step.Append<>(mismatch, new TurnedAway(request, result));
    }
  }

  /** Checks whether the arrival counts at its place in the journal; if not, begins again. */
  record ConfirmArrival(JoinRequest request, Arrive arrival, List<EndedGeneration> missed)
      implements JoinOperation {

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      return switch (point.fate(arrival.op(), arrival.generation())) {
        case COUNTED ->
            new AwaitOutcome(request, arrival, generation(point).nonce(), missed)
                .next(point, now, freshOp);
        case MISMATCHED -> new Step.Done<>(SyncResults.mismatched(request, generation(point)));
        case UNSEEN -> new Step.Append<>(arrival, this);
        case IGNORED, WITHDRAWN -> new FindGeneration(request).next(point, now, freshOp);
      };
    }

    @Override
    public JoinOperation givenUp() {
      return new WithdrawArrival(request, arrival, missed, Optional.empty());
    }

    @Override
    public JoinOperation restarted() {
      return new FindGeneration(request);
    }

    private Generation generation(SyncPoint point) {
      return point.generation(arrival.generation()).orElseThrow();
    }
  }

  /** Waits until the generation of the arrival has ended, and returns its outcome. */
  record AwaitOutcome(
      JoinRequest request, Arrive arrival, String nonce, List<EndedGeneration> missed)
      implements JoinOperation {

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      Generation generation = point.generation(arrival.generation()).orElseThrow();
      if (isTakenForDead(arrival, point)
          && (generation.open() || ((Barrier) generation).withdrawn())) {
        // This process was only cut off, so it arrives again (SP-26).
        return new FindGeneration(request).next(point, now, freshOp);
      }
      return generation.open()
          ? new Step.Wait<>(this)
          : new Step.Done<>(
              SyncResults.of(
                  request,
                  generation,
                  generation.completed() && !generation.counts(arrival),
                  missed));
    }

    @Override
    public JoinOperation givenUp() {
      return new WithdrawArrival(request, arrival, missed, Optional.empty());
    }

    @Override
    public JoinOperation restarted() {
      return new ResumeAfterRemoval(
          request, arrival.generation(), nonce, missed, new FindGeneration(request));
    }

    @Override
    public long waitsFor() {
      return arrival.generation();
    }
  }

  /**
   * Returns the outcome of the generation that the call has waited for in an archived journal. If
   * that generation did not end there, continues with {@code otherwise}.
   */
  record ResumeAfterRemoval(
      JoinRequest request,
      long number,
      String nonce,
      List<EndedGeneration> missed,
      JoinOperation otherwise)
      implements JoinOperation {

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      if (point.oldOutcomes().lacks(head -> head.after() >= number)) {
        return new Step.Recall<>(this);
      }
      return point
          .oldOutcomes()
          .ended(number)
          .filter(ended -> ended.nonce().equals(nonce))
          .map(ended -> SyncResults.stepTo(ended, point, false, missed, this))
          .orElseGet(() -> otherwise.next(point, now, freshOp));
    }

    @Override
    public JoinOperation givenUp() {
      return new ResumeAfterRemoval(request, number, nonce, missed, otherwise.givenUp());
    }
  }

  /** Withdraws the arrival of a call that was given up. If the end came first, returns that. */
  record WithdrawArrival(
      JoinRequest request,
      Arrive arrival,
      List<EndedGeneration> missed,
      Optional<WithdrawalReason> because)
      implements JoinOperation {

    public WithdrawArrival with(Optional<WithdrawalReason> reason) {
      return new WithdrawArrival(request, arrival, missed, reason);
    }

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      long number = arrival.generation();
      Optional<Generation> generation = point.generation(number);
      if (isTakenForDead(arrival, point)) {
        return new Step.Done<>(SyncResults.takenForDead(request, generation.orElseThrow()));
      }
      return switch (point.fate(arrival.op(), number)) {
        case COUNTED -> {
          Generation own = generation.orElseThrow();
          yield own.open()
              ? withdraw(freshOp, own.nonce(), now)
              : new Step.Done<>(SyncResults.of(request, own, false, missed));
        }
        // It may still be appended: withdrawing in advance cancels it then.
        case UNSEEN ->
            withdraw(freshOp, generation.map(Generation::nonce).orElse(arrival.op()), now);
        case WITHDRAWN, IGNORED, MISMATCHED ->
            new Step.Done<>(SyncResults.withdrawn(request, number, generation));
      };
    }

    @Override
    public JoinOperation restarted() {
      return new NeverArrived(request);
    }

    private Step<SyncResult> withdraw(String op, String nonce, Moment now) {
      return new Step.Append<>(
          new Withdraw(
              op, arrival.generation(), nonce, arrival.op(), request.agent(), because, now),
          this);
    }
  }

  /** Returns {@code WITHDRAWN} for a call that was given up before it arrived. */
  record NeverArrived(JoinRequest request) implements JoinOperation {

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      long number = point.open().map(Generation::number).orElseGet(point::nextNumber);
      return new Step.Done<>(SyncResults.withdrawn(request, number, point.open()));
    }
  }

  /** Returns {@code MISMATCH} for a call that expects something else of the generation. */
  record TurnedAway(JoinRequest request, SyncResult result) implements JoinOperation {

    @Override
    public Step<SyncResult> next(SyncPoint point, Moment now, String freshOp) {
      return new Step.Done<>(result);
    }
  }
}
