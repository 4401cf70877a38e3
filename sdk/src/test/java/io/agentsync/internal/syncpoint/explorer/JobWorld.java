package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.DeliverOperation;
import io.agentsync.internal.syncpoint.DeliverOperation.Content;
import io.agentsync.internal.syncpoint.DeliverOperation.Receipt;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.GatherRecord.GiveUp;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import io.agentsync.internal.syncpoint.GatherRecord.Lose;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.LeadOperation;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.ReopenOperation;
import io.agentsync.internal.syncpoint.ReopenOperation.Drop;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Delivery.Status;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.Origin;
import io.agentsync.model.text.Payloads;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One state of a job with one gather, and the states that can follow. A process checks the job,
 * reads the gather and appends to it in separate steps, so anything can come between them.
 *
 * @param pending the record of a monitor, a cancellation or a cleanup that is on its way, or null
 * @param crashes how many more processes may be killed
 */
record JobWorld(
    List<SyncRecord> journal,
    boolean canceled,
    List<Script> scripts,
    SyncRecord pending,
    Set<Told> told,
    int crashes) {
  private static final Moment NOW = new Moment(Instant.EPOCH, Optional.empty(), 0);

  /** What can happen besides the calls. The last six break a rule on purpose. */
  enum Hazard {
    DEADLINE,
    LOSS,
    CANCEL,
    EXPIRY,
    LOSS_NAMES_NO_ATTEMPT,
    COLLECT_NAMES_NO_ATTEMPT,
    GIVE_UP_NAMES_NO_FAILURE,
    LEADS_IGNORE_THE_CANCELLATION,
    NO_RESULT_IS_OPTIONAL,
    DROP_NAMES_NO_ATTEMPT
  }

  /**
   * A process that makes calls one after another, and starts over after it was killed.
   *
   * @param current the call in progress; null before the job has been checked for it
   * @param writing the record that it has decided on, but not appended yet
   */
  record Script(
      String name,
      List<Operation<?>> calls,
      int life,
      int call,
      Operation<?> current,
      SyncRecord writing) {
    private static final int DEAD = -1;

    static Script of(String name, Operation<?>... calls) {
      return new Script(name, List.of(calls), 0, 0, null, null);
    }

    Script at(int index) {
      return new Script(name, calls, call == DEAD ? life + 1 : life, index, null, null);
    }

    Script with(Operation<?> operation, SyncRecord record) {
      return new Script(name, calls, life, call, operation, record);
    }

    boolean running() {
      return call != DEAD && call < calls.size();
    }

    String callId() {
      return name + "." + life + "." + call;
    }
  }

  /** The outcome that a lead has received, with the record by which it had joined, if any. */
  record Told(
      Optional<Lead> joined, long attempt, SyncOutcome outcome, Map<String, Object> results) {}

  SyncPoint fold() {
    return fold(journal.size());
  }

  /** Returns the state after the first records. */
  SyncPoint fold(int records) {
    boolean hasHead = !journal.isEmpty() && journal.get(0) instanceof Head;
    SyncPoint point = hasHead ? new SyncPoint() : SyncPoint.startingAt(Head.FIRST);
    journal.subList(0, records).forEach(point::accept);
    return point;
  }

  /** Returns the states that follow if nothing goes wrong. */
  List<JobWorld> progress(Set<Hazard> hazards) {
    SyncPoint point = fold();
    List<JobWorld> next = new ArrayList<>();
    for (Script it : scripts) {
      if (it.writing() != null) {
        next.add(appended(it.writing(), hazards).with(it.with(it.current(), null)));
      } else if (it.current() != null) {
        next.add(step(it, it.current(), point));
      } else if (it.running()) {
        next.add(with(begin(it, point, hazards)));
      }
    }
    if (pending != null) {
      JobWorld written = sending(null).appended(pending, hazards);
      // Leaving out the records that have no effect saves most states.
      next.add(trace(written.fold()).equals(trace(point)) ? sending(null) : written);
    } else if (!point.closed()) {
      point
          .gather()
          .ifPresent(it -> decisions(it, hazards).forEach(record -> next.add(sending(record))));
    }
    next.removeIf(this::equals);
    return next;
  }

  /** Returns the states that may or may not follow. The canceling process can be killed, too. */
  List<JobWorld> accidents(Set<Hazard> hazards) {
    List<JobWorld> next = new ArrayList<>();
    for (Script it : scripts) {
      if (it.call() == Script.DEAD) {
        next.add(with(it.at(0)));
      } else if (it.running() && crashes > 0) {
        next.add(
            new JobWorld(journal, canceled, scripts, pending, told, crashes - 1)
                .with(it.at(Script.DEAD)));
      }
    }
    if (hazards.contains(Hazard.CANCEL) && !canceled) {
      next.add(new JobWorld(journal, true, scripts, pending, told, crashes));
    } else if (canceled && pending == null) {
      fold().open().ifPresent(open -> next.add(sending(abort(open))));
    }
    return next;
  }

  /** Checks the job (JOB-5). Each result names its call, so that all results differ. */
  private Script begin(Script script, SyncPoint point, Set<Hazard> hazards) {
    Operation<?> call = script.calls().get(script.call());
    if (call instanceof DeliverOperation it && it.content().isPresent()) {
      Content given = it.content().get();
      Content own =
          new Content(
              SyncRecordCodec.payload("w", script.callId()),
              Math.max(1, given.bytes()),
              Optional.empty(),
              given.detail(),
              given.optional(),
              Origin.NONE);
      boolean fails = it.content().get().failure().isPresent();
      return script.with(
          fails ? call : DeliverOperation.of(it.worker(), it.scope(), Optional.of(own)), null);
    }
    if (call instanceof ReopenOperation it
        && it.purpose() instanceof Drop drop
        && hazards.contains(Hazard.DROP_NAMES_NO_ATTEMPT)) {
      long newest = point.gather().map(Gather::number).orElse(Gather.NUMBER);
      call = ReopenOperation.of(it.actor(), new Drop(newest, drop.workers()), Optional.empty());
    }
    if (call instanceof ReopenOperation it && !hasWaitingLead()) {
      call = ReopenOperation.of(it.actor(), it.purpose(), point.gather().map(Gather::lastOp));
    }
    return canceled ? script.at(script.calls().size()) : script.with(call, null);
  }

  private boolean hasWaitingLead() {
    return scripts.stream()
        .anyMatch(it -> it.current() instanceof LeadOperation lead && lead.written().isPresent());
  }

  private <T> JobWorld step(Script script, Operation<T> operation, SyncPoint point) {
    String op = "%s.%d.%s".formatted(script.callId(), point.nextNumber(), point.open().isPresent());
    Step<T> step = operation.next(point, NOW, op);
    if (step instanceof Step.Append<T> append) {
      return with(script.with(append.then(), append.record()));
    }
    if (step instanceof Step.Wait<T> wait) {
      return with(script.with(wait.then(), null));
    }
    Object result = ((Step.Done<T>) step).result();
    if (operation instanceof DeliverOperation it
        && it.content().filter(Content::optional).isPresent()
        && ((Receipt) result).status() == Status.TOO_LARGE) {
      return with(script.with(byReference(it, script.callId()), null));
    }
    Set<Told> more = new HashSet<>(told);
    // A lead with another plan is refused, and gets no outcome.
    if (operation instanceof LeadOperation lead
        && ((Optional<?>) result).orElseThrow() instanceof Answer answer
        && answer.mismatch().isEmpty()) {
      SyncResult got = answer.gather().result().orElseThrow();
      more.add(
          new Told(
              lead.written(),
              got.generation(),
              got.outcome(),
              Map.copyOf(Payloads.exact(got.payloads()))));
    }
    // The delivery is the call after the start (JOB-6).
    boolean skipsWork =
        operation instanceof DeliverOperation it
            && it.content().isEmpty()
            && ((Receipt) result).status() != Status.RECORDED;
    return new JobWorld(journal, canceled, scripts, pending, more, crashes)
        .with(script.at(script.call() + (skipsWork ? 2 : 1)));
  }

  /** Repeats a delivery that has found no room, as {@code Courier} does (G-17). */
  private static Operation<?> byReference(DeliverOperation first, String id) {
    ResultReference reference = new ResultReference(id, 1, 0, id.hashCode(), true, "", List.of());
    Content content = new Content(Optional.of(reference), 1, Optional.empty());
    return DeliverOperation.of(first.worker(), first.scope(), Optional.of(content))
        .withId(id + ".reference");
  }

  /** Returns what a lead's monitors or the cleanup would write now. */
  private List<SyncRecord> decisions(Gather gather, Set<Hazard> hazards) {
    List<SyncRecord> records = new ArrayList<>();
    if (hazards.contains(Hazard.DEADLINE)) {
      gather
          .deadlines()
          .forEach(it -> records.add(gather.endAtDeadline(it, "timeout" + gather.number(), NOW)));
    }
    if (hazards.contains(Hazard.EXPIRY) && (canceled || gather.queries().collected())) {
      fold().closing(false, any -> true, "removed", NOW).ifPresent(records::add);
    }
    if (!gather.open() || gather.plan().isEmpty() || !hasWaitingLead()) {
      return records;
    }
    for (Deliver failure : gather.awaitedRetries()) {
      records.add(new GiveUp("giveup." + failure.op(), failure.agent(), failure.op(), NOW));
    }
    for (Script it : scripts) {
      if (hazards.contains(Hazard.LOSS)
          && it.call() == Script.DEAD
          && gather.missing().contains(it.name())) {
        Optional<String> start = gather.startOf(it.name());
        records.add(
            new Lose(
                "lose." + gather.number() + it.callId(),
                gather.number(),
                it.name(),
                start,
                gather.nonce(),
                NOW));
      }
    }
    if (canceled && !hazards.contains(Hazard.LEADS_IGNORE_THE_CANCELLATION)) {
      records.add(abort(gather));
    }
    return records;
  }

  private static List<Object> trace(SyncPoint point) {
    Gather newest = point.gather().orElseThrow();
    return List.of(point.closed(), newest.open(), newest.lastOp());
  }

  private static Abort abort(Generation open) {
    return new Abort(
        "abort" + open.number(), open.number(), open.nonce(), "operator", Optional.empty(), NOW);
  }

  private JobWorld appended(SyncRecord record, Set<Hazard> hazards) {
    SyncPoint point = fold();
    if (point.closed()) {
      return this;
    }
    List<SyncRecord> longer = new ArrayList<>(journal);
    longer.add(point.gather().map(newest -> naive(record, newest, hazards)).orElse(record));
    return new JobWorld(longer, canceled, scripts, pending, told, crashes);
  }

  /** Returns a record as it would be understood if it did not say what it is about. */
  private static SyncRecord naive(SyncRecord record, Gather newest, Set<Hazard> hazards) {
    if (record instanceof Lose it && hazards.contains(Hazard.LOSS_NAMES_NO_ATTEMPT)) {
      return new Lose(it.op(), newest.number(), it.agent(), it.start(), it.reason(), NOW);
    }
    if (record instanceof Collect it && hazards.contains(Hazard.COLLECT_NAMES_NO_ATTEMPT)) {
      return new Collect(it.op(), newest.number(), it.agent(), Optional.empty(), NOW);
    }
    if (record instanceof Deliver it && hazards.contains(Hazard.NO_RESULT_IS_OPTIONAL)) {
      return new Deliver(it.op(), it.agent(), it.payload(), it.bytes(), it.failure(), NOW);
    }
    if (record instanceof GiveUp it && hazards.contains(Hazard.GIVE_UP_NAMES_NO_FAILURE)) {
      String failure = newest.awaitedRetries().stream().map(Deliver::op).findFirst().orElse("");
      return new GiveUp(it.op(), it.agent(), failure, NOW);
    }
    return record;
  }

  private JobWorld sending(SyncRecord record) {
    return new JobWorld(journal, canceled, scripts, record, told, crashes);
  }

  private JobWorld with(Script changed) {
    List<Script> all =
        scripts.stream().map(it -> it.name().equals(changed.name()) ? changed : it).toList();
    return new JobWorld(journal, canceled, all, pending, told, crashes);
  }
}
