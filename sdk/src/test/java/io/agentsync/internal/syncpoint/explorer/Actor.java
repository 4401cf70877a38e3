package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.AfterGeneration;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.OperationKeys;
import io.agentsync.internal.syncpoint.SinceAgentBegan;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One process: its memory, and its next step. */
final class Actor {

  private static final Optional<Domain> DOMAIN = Optional.of(new Domain("boot", Optional.empty()));

  final int index;
  final Part part;
  Stage at = Stage.IDLE;
  int callsLeft;
  int life = 1;
  long began;
  long told;
  int rounds;
  int ops;
  int held = ModelStore.NONE;
  RecordSequence seen;
  Head expected = Head.FIRST;
  Head leaves = Head.FIRST;
  boolean stale;
  boolean registered;
  boolean asked;
  boolean released;
  String diedIn = "";
  @Nullable Operation<?> operation;
  @Nullable SyncRecord pending;
  private Ids.Numbered numberedOperation = Ids.Numbered.NOTHING;
  private Ids.Numbered numberedPending = Ids.Numbered.NOTHING;
  private int key;

  Actor(int index, Part part, RecordSequence blank) {
    this.index = index;
    this.part = part;
    this.callsLeft = part.times();
    this.seen = blank;
  }

  Actor copy(RecordSequence blank) {
    Actor copy = new Actor(index, part, blank);
    copy.at = at;
    copy.callsLeft = callsLeft;
    copy.life = life;
    copy.began = began;
    copy.told = told;
    copy.rounds = rounds;
    copy.ops = ops;
    copy.held = held;
    copy.seen = seen;
    copy.expected = expected;
    copy.leaves = leaves;
    copy.stale = stale;
    copy.registered = registered;
    copy.asked = asked;
    copy.released = released;
    copy.diedIn = diedIn;
    copy.operation = operation;
    copy.pending = pending;
    copy.numberedOperation = numberedOperation;
    copy.numberedPending = numberedPending;
    return copy;
  }

  static Moment moment(long clock) {
    return new Moment(Instant.EPOCH, DOMAIN, clock);
  }

  String session() {
    return part.name() + life;
  }

  String freshOp() {
    return session() + "." + (ops + 1);
  }

  boolean holdsNothing() {
    return held == ModelStore.NONE;
  }

  boolean holdsBlank() {
    return seen.fold().blank();
  }

  /** Returns whether it may still have to get the outcome of a generation, late. */
  boolean missed(Generation generation, boolean inRun) {
    return at != Stage.OVER
        && part.isAgent()
        && generation.number() > told
        && generation.spec().required().contains(part.agent())
        && (inRun || part.comesAndGoes() || endedAfterItBegan(generation));
  }

  private boolean endedAfterItBegan(Generation generation) {
    return generation
        .end()
        .flatMap(end -> moment(began).until(end.at()))
        .filter(since -> !since.isNegative())
        .isPresent();
  }

  /** Returns the state that its journal has led to. */
  SyncPoint point() {
    return holdsNothing() || holdsBlank() ? SyncPoint.startingAt(expected) : seen.fold();
  }

  /** Returns the same state, with the generations of earlier journals. */
  SyncPoint recalling(List<EndedGeneration> past, Head oldest) {
    SyncPoint point =
        holdsNothing() || holdsBlank() ? SyncPoint.startingAt(expected) : seen.freshFold();
    point.oldOutcomes().recall(past, oldest);
    return point;
  }

  void letGo(RecordSequence blank) {
    held = ModelStore.NONE;
    seen = blank;
    expected = Head.FIRST;
  }

  void begin(boolean inRun, Variant variant) {
    operation = part.removes() ? null : part.operation(session(), lookback(inRun, variant));
  }

  private Lookback lookback(boolean inRun, Variant variant) {
    if (part.comesAndGoes()) {
      return part.kind() == Part.Kind.FORGETFUL && !asked
          ? variant.withoutNumber()
          : new AfterGeneration(Optional.of(told));
    }
    return new SinceAgentBegan(moment(began), told, inRun);
  }

  /** Returns the same number for equal states of this process. */
  int key(Ids ids) {
    if (key == 0) {
      numberedOperation = numberedOperation.update(operation, it -> ids.of(OperationKeys.of(it)));
      numberedPending = numberedPending.update(pending, ids::of);
      key =
          ids.of(
              new World.Key(
                  ids.of(at),
                  callsLeft,
                  life,
                  Math.toIntExact(began),
                  Math.toIntExact(told),
                  rounds,
                  ops,
                  held,
                  seen.id(),
                  ids.of(expected),
                  ids.of(leaves),
                  stale ? 1 : 0,
                  registered ? 1 : 0,
                  asked ? 1 : 0,
                  released ? 1 : 0,
                  ids.of(diedIn),
                  numberedOperation.id(),
                  numberedPending.id()));
    }
    return key;
  }
}
