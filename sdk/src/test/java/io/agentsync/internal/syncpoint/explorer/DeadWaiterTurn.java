package io.agentsync.internal.syncpoint.explorer;

import static io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.at;

import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.DeadWaiters;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.JoinOperation.ConfirmArrival;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Appending;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Checking;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Holding;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Returned;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Simple;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterWorld.Option;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a process decides about the journal that it has read, while it sees the other processes as
 * they are now. It follows {@code SyncPointWorker.work} and {@code WaiterGate}, and has to change
 * with them. Unlike {@code WaiterProbe}, it does not remember a check for a second.
 */
final class DeadWaiterTurn {

  static final String HAS_ARRIVED = "has arrived";
  static final String HAS_WAITED_FOR_NAMESAKE = "has waited for a namesake";

  private static final String UNPROVEN = "unproven ";
  private static final Duration RECENT = Duration.ofSeconds(1);

  private final DeadWaiterWorld world;
  private final Checking checking;
  private final SyncPoint point;
  private final Moment now;
  private final @Nullable DeadWaiters waiters;
  private DeadWaiterProcess process;

  DeadWaiterTurn(DeadWaiterWorld world, DeadWaiterProcess process, Checking checking) {
    this.world = world;
    this.process = process;
    this.checking = checking;
    this.point = checking.read().fold();
    this.now = at(checking.at());
    this.waiters = point.open().map(this::waitersIn).orElse(null);
  }

  static String answerOf(String asked, Generation open) {
    return open.nonce() + " answered by " + asked;
  }

  private DeadWaiters waitersIn(Generation generation) {
    return DeadWaiters.of(generation, process.nextOp()).orElseThrow();
  }

  /** Returns the process after its decision. */
  DeadWaiterProcess take() {
    return endIfDue()
        .or(() -> process.call().countsArrivals() ? beforeActing() : Optional.empty())
        .orElseGet(this::step);
  }

  private Optional<DeadWaiterProcess> endIfDue() {
    Deadline passed =
        point.open().flatMap(it -> DeadWaiterWorld.passedDeadline(it, checking.at())).orElse(null);
    if (passed == null || waiters == null) {
      return Optional.empty();
    }
    Barrier open = waiters.generation();
    Optional<DeadWaiterProcess> withdrawing = withdrawDead(waiters, List.of());
    if (withdrawing.isPresent()) {
      return withdrawing;
    }
    return open.enoughHaveArrived() && needsSignOfLife(waiters)
        ? Optional.empty()
        : Optional.of(appending(List.of(open.endAtDeadline(passed, "deadline", now))));
  }

  private DeadWaiterProcess step() {
    Step<?> step = process.call().next(point, now, process.nextOp());
    if (step instanceof Step.Append<?> append) {
      SyncRecord record = append.record();
      Optional<DeadWaiterProcess> instead =
          record instanceof Arrive || record instanceof Mismatch
              ? beforeActing()
              : Optional.empty();
      if (instead.isPresent()) {
        return instead.get();
      }
      process = record instanceof Arrive ? process.knowing(HAS_ARRIVED) : process;
      return appending(List.of(record)).calling(append.then()).havingWritten();
    }
    if (step instanceof Step.Wait<?> wait) {
      if (((JoinOperation) process.call()).request().session().isEmpty()) {
        return returned("ARRIVED");
      }
      if (process.call() instanceof ConfirmArrival confirm
          && waiters != null
          && waiters.generation().counts(confirm.arrival())
          && anyProven(waiters.namesakesBefore(confirm.arrival()))) {
        process = process.calling(confirm.givenUp());
        return step();
      }
      return process.calling(wait.then()).in(Simple.READING);
    }
    return ((Step.Done<?>) step).result() instanceof SyncResult result
        ? done(result)
        : returned("REPAIRED");
  }

  private DeadWaiterProcess done(SyncResult result) {
    if (result.outcome() == SyncOutcome.MISMATCH) {
      return beforeActing().orElseGet(() -> returned("MISMATCH"));
    }
    if (result.outcome() == SyncOutcome.WITHDRAWN || (result.success() && isOverridden(result))) {
      return returned("REFUSED");
    }
    String how = result.outcome() + (result.success() ? " " + result.payloads().values() : "");
    // A late call that has taken its silent namesake for a killed predecessor is a latecomer too.
    boolean hasRaced =
        process.facts().contains(HAS_ARRIVED)
            && !(result.late() && process.facts().contains(HAS_WAITED_FOR_NAMESAKE));
    return process.ended(new Returned(how, Optional.of(result), hasRaced));
  }

  private boolean isOverridden(SyncResult result) {
    DeadWaiters met = waitersIn(point.generation(result.generation()).orElseThrow());
    String agent = process.agent().orElseThrow();
    if (!result.late()) {
      return !world.has(Option.TRUSTS_SUCCESS) && met.overriding(agent).isPresent();
    }
    return !world.has(Option.TRUSTS_LATE_SUCCESS)
        && process.facts().contains(HAS_ARRIVED)
        && anyProven(met.namesakesOf(agent));
  }

  private boolean anyProven(List<Arrive> namesakes) {
    return namesakes.stream().anyMatch(it -> !process.facts().contains(UNPROVEN + it.op()));
  }

  /** Returns what the process does in place of its step, if anything. */
  private Optional<DeadWaiterProcess> beforeActing() {
    if (waiters == null) {
      return Optional.empty();
    }
    Barrier open = waiters.generation();
    List<Arrive> namesakes = process.agent().map(waiters::namesakesOf).orElse(List.of());
    if (namesakes.isEmpty() && open.first().map(this::isRecent).orElse(true)) {
      return Optional.empty();
    }
    Optional<DeadWaiterProcess> withdrawing = withdrawDead(waiters, namesakes);
    if (withdrawing.isPresent()) {
      return withdrawing;
    }
    if (namesakes.stream().anyMatch(it -> isAlive(it, open))) {
      return Optional.of(returned("REFUSED"));
    }
    if (needsSignOfLife(waiters)) {
      return Optional.of(holding(waiters.others(), false));
    }
    if (world.has(Option.SERVER)
        && !namesakes.isEmpty()
        && !process.facts().contains(HAS_WAITED_FOR_NAMESAKE)) {
      return Optional.of(holding(namesakes, true));
    }
    for (Arrive namesake : namesakes) {
      process = process.knowing(UNPROVEN + namesake.op());
    }
    return Optional.empty();
  }

  private boolean isRecent(Arrive arrival) {
    Moment start = at(world.has(Option.IGNORES_OWN_START) ? 0 : process.began());
    return DeadWaiters.isRecent(arrival.at(), start, now, RECENT);
  }

  private boolean isAlive(Arrive arrival, Barrier open) {
    DeadWaiterProcess writer = world.writerOf(arrival);
    return world.has(Option.SERVER)
        ? process.facts().contains(answerOf(writer.name(), open))
        : !writer.looksDead();
  }

  private boolean needsSignOfLife(DeadWaiters open) {
    String answer = answerOf("", open.generation());
    return world.has(Option.SERVER)
        && !world.has(Option.NO_HOLD)
        && open.allPrecede(at(process.began()), now)
        && process.facts().stream().noneMatch(it -> it.startsWith(answer));
  }

  private Optional<DeadWaiterProcess> withdrawDead(DeadWaiters open, List<Arrive> anyway) {
    List<SyncRecord> records =
        open.others().stream()
            .filter(it -> (anyway.contains(it) || !isRecent(it)) && world.writerOf(it).looksDead())
            .map(it -> withdrawalOf(it, open.generation()))
            .toList();
    return records.isEmpty() || world.has(Option.NO_WITHDRAWAL)
        ? Optional.empty()
        : Optional.of(appending(records));
  }

  private SyncRecord withdrawalOf(Arrive dead, Barrier open) {
    String op = "drop-" + dead.op();
    return world.has(Option.ABORTS)
        ? new Abort(op, open.number(), open.nonce(), "any", Optional.empty(), now)
        : Withdraw.ofDead(open, dead, op, now);
  }

  private DeadWaiterProcess holding(List<Arrive> asked, boolean forNamesake) {
    Set<String> names =
        asked.stream().map(it -> world.writerOf(it).name()).collect(Collectors.toSet());
    return process.in(new Holding(checking.read(), names, forNamesake));
  }

  private DeadWaiterProcess appending(List<SyncRecord> records) {
    return process.in(new Appending(records, checking.overdueForWithdrawal()));
  }

  private DeadWaiterProcess returned(String how) {
    return process.ended(new Returned(how, Optional.empty(), false));
  }
}
