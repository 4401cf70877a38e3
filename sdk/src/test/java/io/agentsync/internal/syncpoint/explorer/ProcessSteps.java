package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.OperationKeys;
import io.agentsync.internal.syncpoint.RemovedGenerations;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.WhichGenerationException;
import java.util.Optional;

/** Runs the operation of a process in single steps, between which other processes can act. */
final class ProcessSteps {

  private final World world;
  private final Actor me;
  private final ModelStore shelf;
  private final Variant variant;
  private final FindJournal findJournal;

  ProcessSteps(World world, Actor me) {
    this.world = world;
    this.me = me;
    this.shelf = world.shelf;
    this.variant = world.scenario.variant();
    this.findJournal = new FindJournal(world, me);
  }

  /** Takes one step, and all later ones that other processes cannot tell from it. */
  void step() {
    one();
    while (world.scenario.oneStepWithTheNext(me, shelf)) {
      one();
    }
  }

  private void one() {
    switch (me.at) {
      case IDLE -> begin();
      case OPEN, READ_OPENED, TOMB, TAKE, MOVE -> findJournal.one();
      case READ, WAIT -> read();
      case STANDS, CHECK -> checkThatItIsCurrent();
      case LAST -> lastCheck();
      case CREATE -> create();
      case FIRST -> first();
      case WRITE -> write();
      case AGAIN -> {
        me.expected = shelf.tombstone;
        me.at = Stage.DOUBT;
      }
      case DOUBT -> findJournal.leaveIfStale();
      case LOCK, CLOSE, CLOSED, BURY -> new RemoveJournal(world, me).one();
      case ASKED, DELETE, OVER -> throw new IllegalStateException();
    }
  }

  private void begin() {
    me.begin(world.scenario.inRun() && variant != Variant.REMEMBERS_NO_RUN, variant);
    me.registered = world.scenario.lost();
    me.at = me.holdsNothing() ? Stage.OPEN : Stage.READ;
    if (me.part.removes() && !world.scenario.fine()) {
      // What it reads before it has the lock does not matter.
      me.held = shelf.standing;
      me.at = Stage.LOCK;
    }
    one();
  }

  private void read() {
    boolean blank = me.holdsBlank();
    me.seen = shelf.tape(me.held);
    me.at = Stage.CHECK;
    if (blank && !me.holdsBlank() && variant.doubtsWhatWasBlank()) {
      me.at = Stage.AGAIN;
    } else if (stillWaits()) {
      rememberOnlyThatItWaits();
    }
  }

  /** Forgets records that do not matter to a waiting process, so that fewer states differ. */
  private void rememberOnlyThatItWaits() {
    arrival().ifPresent(arrival -> me.seen = me.seen.upTo(arrival.op()));
  }

  private boolean stillWaits() {
    return me.operation instanceof JoinOperation join
        && join.waitsFor() > 0
        && me.point().generation(join.waitsFor()).filter(Generation::open).isPresent();
  }

  private void checkThatItIsCurrent() {
    boolean closed = !me.holdsNothing() && me.seen.fold().removed().isPresent();
    if (closed) {
      lastCheck();
    } else if (!me.holdsNothing() && shelf.standing != me.held) {
      if (variant.readsBeforeLastCheck()) {
        me.at = Stage.LAST;
      } else {
        tellOrLeave();
      }
    } else if (me.part.removes()) {
      boolean ended = me.point().newest().filter(newest -> !newest.open()).isPresent();
      me.at = ended ? Stage.LOCK : Stage.OVER;
      if (!ended) {
        me.letGo(shelf.blank);
      }
    } else {
      act();
    }
  }

  private void lastCheck() {
    boolean blank = me.holdsBlank();
    me.seen = shelf.tape(me.held);
    if (blank && !me.holdsBlank() && variant.doubtsWhatWasBlank()) {
      me.at = Stage.AGAIN;
    } else {
      tellOrLeave();
    }
  }

  private void tellOrLeave() {
    if (me.part.removes()) {
      me.at = Stage.OVER;
      me.letGo(shelf.blank);
      return;
    }
    try {
      if (me.operation.next(me.point(), now(), me.freshOp()) instanceof Step.Done<?> done) {
        done(done.result());
        return;
      }
    } catch (AgentSyncException refused) {
      // The next journal may accept it.
    }
    findJournal.reopen();
  }

  private void act() {
    Step<?> step;
    try {
      step = me.operation.next(me.point(), now(), me.freshOp());
      for (int newest = 1; step instanceof Step.Recall<?> recall; newest++) {
        RemovedGenerations past = shelf.past(newest);
        Head oldest = newest < shelf.history.length ? past.oldest().orElseThrow() : Head.FIRST;
        SyncPoint recalled = me.recalling(variant.recalled(past.generations()), oldest);
        step = recall.then().next(recalled, now(), me.freshOp());
        if (step instanceof Step.ReadAgain<?> again) {
          EndedGeneration ended = again.generation();
          recalled.oldOutcomes().remember(shelf.home(ended).opened(ended.nonce()).orElseThrow());
          step = again.then().next(recalled, now(), me.freshOp());
        }
      }
    } catch (WhichGenerationException refused) {
      me.asked = true;
      me.begin(false, variant);
      me.at = Stage.CHECK;
      return;
    } catch (AgentSyncException refused) {
      finish();
      return;
    }
    if (step instanceof Step.Append<?> append) {
      if (Ops.of(append.record()).equals(me.freshOp())) {
        me.ops++;
      }
      me.operation = append.then();
      me.pending = append.record();
      me.at = me.holdsNothing() ? Stage.CREATE : Stage.WRITE;
    } else if (step instanceof Step.Wait<?> wait) {
      me.operation = wait.then();
      me.at = Stage.WAIT;
      rememberOnlyThatItWaits();
    } else if (step instanceof Step.Done<?> done) {
      done(done.result());
    }
  }

  private void create() {
    me.held = shelf.create();
    me.at = Stage.FIRST;
  }

  private void first() {
    me.seen = shelf.tape(me.held);
    if (!me.holdsBlank() && variant.doubtsWhatItFinds()) {
      findJournal.reopen();
    } else {
      me.at = Stage.WRITE;
    }
  }

  private void write() {
    SyncRecord record = me.pending;
    boolean begins = me.holdsBlank();
    if (begins) {
      shelf.append(me.held, me.expected, variant);
    }
    RecordSequence before = shelf.tape(me.held);
    append(world, me.held, record);
    if (before == shelf.tape(me.held) && world.scenario.losses() == 0) {
      // The record was ignored, so its operation id is free again.
      me.ops--;
    }
    me.pending = null;
    me.at = begins ? Stage.AGAIN : Stage.READ;
  }

  /** Appends a record, and reports the events that follow from it. */
  static void append(World world, int journal, SyncRecord record) {
    ModelStore shelf = world.shelf;
    SyncPoint before = shelf.tape(journal).fold();
    if (shelf.tape(journal).holds(Ops.of(record))) {
      world.happened(new Event.Repeated(Ops.of(record)));
    }
    shelf.append(journal, record, world.scenario.variant());
    SyncPoint after = shelf.tape(journal).fold();
    if (after.generations().size() > before.generations().size() && shelf.counts(journal)) {
      world.happened(
          new Event.Opened(after.newest().orElseThrow().number(), world.history.highest()));
    }
  }

  private void done(Object result) {
    if (result instanceof SyncResult told) {
      if (told.outcome() == SyncOutcome.WITHDRAWN) {
        arrival()
            .map(arrival -> new Event.TakenBack(me, arrival.op(), shelf.tape(me.held)))
            .ifPresent(world::happened);
      } else if (told.outcome() != SyncOutcome.MISMATCH) {
        world.happened(told(told));
        me.told = Math.max(me.told, told.generation());
        me.rounds += world.scenario.inRun() && told.success() ? 1 : 0;
      }
    }
    finish();
  }

  private Event told(SyncResult told) {
    Optional<Generation> here = me.point().generation(told.generation());
    Actor before = me.copy(shelf.blank);
    if (here.isPresent()) {
      return new Event.Told(before, told, here.get(), me.seen);
    }
    EndedGeneration past =
        shelf.past(Integer.MAX_VALUE).generations().stream()
            .filter(known -> known.number() == told.generation())
            .findFirst()
            .orElseThrow();
    RecordSequence home = shelf.home(past);
    return new Event.Told(before, told, home.opened(past.nonce()).orElseThrow(), home);
  }

  private void finish() {
    me.operation = null;
    me.asked = false;
    me.callsLeft--;
    me.at = me.callsLeft == 0 ? Stage.OVER : Stage.IDLE;
    if (me.callsLeft == 0) {
      me.letGo(shelf.blank);
    } else {
      me.seen = me.seen.beginning();
      if (!me.holdsBlank()) {
        me.expected = Head.FIRST;
      }
    }
  }

  private Optional<Arrive> arrival() {
    return me.operation == null ? Optional.empty() : OperationKeys.arrival(me.operation);
  }

  private Moment now() {
    return Actor.moment(world.clock);
  }
}
