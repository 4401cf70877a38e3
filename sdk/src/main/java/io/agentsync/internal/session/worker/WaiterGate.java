package io.agentsync.internal.session.worker;

import static io.agentsync.internal.session.worker.Admission.Simple.PASS;
import static io.agentsync.internal.session.worker.Admission.Simple.RETRY;

import io.agentsync.internal.diagnosis.text.HeldCall;
import io.agentsync.internal.follow.JournalFollower;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.session.context.ClockInquiries;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.WaiterProbe;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.DeadWaiters;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation.ConfirmArrival;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link DeadWaiters} to this process's calls at one sync point. Before a call acts on the
 * open generation, this gate withdraws the arrivals of dead processes, and on a server holds the
 * call back until it has a sign of life (SP-26). It refuses a call whose agent is already waiting
 * in another process (SP-5).
 *
 * <p>This class is not thread-safe.
 */
final class WaiterGate {

  private final SessionContext context;
  private final JournalName name;
  private final JournalFollower<SyncRecord, SyncPoint> journal;
  private final WaiterProbe probe;
  private final HeldCalls held;
  private final String own;

  /** The dead arrivals that have yet to be withdrawn, oldest first. */
  private final List<Arrive> dead = new ArrayList<>();

  /** The namesakes that could not be proven alive, and so refuse no call. */
  private final Set<String> unproven = new HashSet<>();

  WaiterGate(
      SessionContext context,
      JournalName name,
      JournalFollower<SyncRecord, SyncPoint> journal,
      WaiterProbe probe,
      HeldCalls held) {
    this.context = context;
    this.name = name;
    this.journal = journal;
    this.probe = probe;
    this.held = held;
    this.own = context.ids().any();
  }

  private @Nullable DeadWaiters waitersIn(Optional<Generation> generation) {
    return generation.isEmpty() ? null : DeadWaiters.of(generation.get(), own).orElse(null);
  }

  /** Returns whether an arrival can be appended without any check. */
  boolean isClear(Arrive arrival, SyncPoint point, Moment now) {
    DeadWaiters waiters = waitersIn(point.open());
    return waiters == null || isClear(waiters, Optional.of(arrival.agent()), now);
  }

  private boolean isClear(DeadWaiters waiters, Optional<String> agent, Moment now) {
    return (agent.isEmpty() || waiters.namesakesOf(agent.get()).isEmpty())
        && probe.areAllRecent(waiters.generation(), agent, now);
  }

  /** Judges the step of a call that arrives. */
  Admission admit(
      PendingOperation<?> call, JoinRequest request, Step<?> step, SyncPoint point, Moment now) {
    if (step instanceof Step.Append<?> append) {
      boolean acts = append.record() instanceof Arrive || append.record() instanceof Mismatch;
      return acts ? beforeActing(call, point, now) : PASS;
    }
    if (step instanceof Step.Done<?> done && done.result() instanceof SyncResult result) {
      if (result.outcome() == SyncOutcome.MISMATCH) {
        return beforeActing(call, point, now);
      }
      // A call that has lost the race to arrive gets the outcome as a latecomer.
      return result.success() && call.claim() != null ? afterSuccess(request, result, point) : PASS;
    }
    return call.operation() instanceof ConfirmArrival confirm && !isFailure(request)
        ? afterArriving(confirm.arrival(), point)
        : PASS;
  }

  /** A trap or a supervisor may report the failure of an agent that is waiting. */
  private static boolean isFailure(JoinRequest request) {
    return request.status() == ArrivalStatus.FAILED;
  }

  /** Of two calls that have raced under one name, the later one in the journal gives way. */
  private Admission afterArriving(Arrive arrival, SyncPoint point) {
    DeadWaiters waiters = waitersIn(point.open().filter(Generation::hasRepeatedArrivals));
    if (waiters != null && waiters.generation().counts(arrival)) {
      for (Arrive earlier : waiters.namesakesBefore(arrival)) {
        if (!unproven.contains(earlier.op())) {
          return refusal(earlier);
        }
      }
    }
    return PASS;
  }

  /** Of two calls under one name, only the one whose payload the others received may succeed. */
  private Admission afterSuccess(JoinRequest request, SyncResult result, SyncPoint point) {
    Optional<Generation> met = point.generation(result.generation());
    DeadWaiters waiters =
        waitersIn(result.late() ? met : met.filter(Generation::hasRepeatedArrivals));
    Arrive other = waiters == null ? null : waiters.overriding(request.agent()).orElse(null);
    return other == null || unproven.contains(other.op()) ? PASS : refusal(other);
  }

  private Admission refusal(Arrive other) {
    return new Admission.Refuse(
        InternalModel.waitingAlready(
            other.agent(),
            name.id(),
            name.space().in(context.store().location()),
            probe.processOf(other),
            other.at().wall()));
  }

  /** Judges a call whose next step depends on who has arrived in the open generation. */
  Admission beforeActing(PendingOperation<?> call, SyncPoint point, Moment now) {
    DeadWaiters waiters = waitersIn(point.open());
    JoinRequest request = call.request();
    Optional<String> agent = request == null ? Optional.empty() : Optional.of(request.agent());
    if (waiters == null || isClear(waiters, agent, now)) {
      return PASS;
    }
    Barrier open = waiters.generation();
    List<Arrive> namesakes =
        request == null || isFailure(request) ? List.of() : waiters.namesakesOf(request.agent());
    if (findDead(waiters, agent, namesakes, true, now)) {
      return RETRY;
    }
    for (Arrive namesake : namesakes) {
      if (probe.isAlive(open, namesake)) {
        return refusal(namesake);
      }
    }
    Duration pause = probe.asks() ? probe.untilNextQuestion(open) : Duration.ZERO;
    if (probe.needsSignOfLife(waiters, now)) {
      if (request == null) {
        return new Admission.Hold(pause);
      }
      if (!held.maySpend(call, open, Ticker.TICK)) {
        // The hold may be long, so the caller gets its future before the call has arrived.
        call.limit().markUnderway();
      }
      return held.hold(call, open, pause, () -> noSignOfLife(request, waiters));
    }
    if (probe.asks() && !namesakes.isEmpty() && held.maySpend(call, open, ClockInquiries.TIMEOUT)) {
      return new Admission.Hold(pause);
    }
    namesakes.forEach(it -> unproven.add(it.op()));
    return PASS;
  }

  private HeldCall noSignOfLife(JoinRequest request, DeadWaiters waiters) {
    Set<String> silent = waiters.others().stream().map(Arrive::agent).collect(Collectors.toSet());
    return new HeldCall(
        HeldCall.Why.NO_SIGN_OF_LIFE,
        request.agent(),
        silent,
        name.id(),
        waiters.generation().number(),
        SyncSpaces.scopeOf(name.space()));
  }

  /**
   * Prepares to end a generation at its deadline.
   *
   * @return how long that has to wait, because it would succeed on arrivals that are in doubt
   */
  Optional<Duration> beforeDeadline(Generation open, Moment now) {
    DeadWaiters waiters = waitersIn(Optional.of(open));
    if (waiters == null) {
      return Optional.empty();
    }
    Barrier barrier = waiters.generation();
    if (findDead(waiters, Optional.empty(), List.of(), barrier.enoughHaveArrived(), now)) {
      withdrawDead();
    }
    return barrier.open() && barrier.enoughHaveArrived() && probe.needsSignOfLife(waiters, now)
        ? Optional.of(probe.untilNextQuestion(barrier))
        : Optional.empty();
  }

  /**
   * Returns whether there are arrivals to withdraw.
   *
   * @param maySucceed whether the generation may succeed on the other arrivals
   */
  private boolean findDead(
      DeadWaiters waiters,
      Optional<String> agent,
      List<Arrive> namesakes,
      boolean maySucceed,
      Moment now) {
    if (dead.isEmpty()) {
      List<Arrive> asked = new ArrayList<>();
      if (maySucceed && probe.needsSignOfLife(waiters, now)) {
        asked.addAll(waiters.others());
        asked.removeAll(namesakes);
      }
      asked.addAll(namesakes);
      if (probe.asks() && !asked.isEmpty()) {
        probe.ask(waiters.generation(), asked, now);
      }
      probe.check(waiters, agent, probe.asks() ? List.of() : namesakes, now);
      List<Arrive> found = probe.takeDead(waiters);
      // In the first format of phases, only a mark shows that their arrivals last.
      if (!found.isEmpty() && !PhaseMarks.contains(StoreView.of(context.store()), name)) {
        dead.addAll(found);
      }
    }
    return !dead.isEmpty();
  }

  boolean hasFoundDead() {
    return !dead.isEmpty();
  }

  /** Withdraws the arrivals that were found dead. */
  void withdrawDead() {
    List<Arrive> left = new ArrayList<>(dead);
    dead.clear();
    int lost = 0;
    while (journal.state().open().orElse(null) instanceof Barrier open && !journal.over()) {
      if (!left.removeIf(it -> !open.counts(it)) && ++lost > JournalFollower.MOST_APPENDS) {
        throw journal.losesRecords();
      }
      if (left.isEmpty()) {
        return;
      }
      Moment now = context.time().now();
      journal.appendAndRead(
          left.stream()
              .limit(RecordBatch.MOST_RECORDS)
              .<SyncRecord>map(it -> Withdraw.ofDead(open, it, context.ids().next(), now))
              .toList());
    }
  }
}
