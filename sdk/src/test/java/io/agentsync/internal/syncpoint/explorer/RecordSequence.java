package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The records of a journal. The same records in the same order are always the same object. */
final class RecordSequence {

  private record Link(SyncRecord written, SyncRecord landed) {}

  private final @Nullable RecordSequence before;
  private final @Nullable Link last;
  private final int length;
  private final int id;
  private final AtomicInteger ids;
  private final Map<Link, RecordSequence> after = new HashMap<>();
  private @Nullable SyncPoint fold;

  private RecordSequence(
      @Nullable RecordSequence before, @Nullable Link last, int length, AtomicInteger ids) {
    this.before = before;
    this.last = last;
    this.length = length;
    this.ids = ids;
    this.id = ids.incrementAndGet();
  }

  /** Returns a journal without records. */
  static RecordSequence blank() {
    return new RecordSequence(null, null, 0, new AtomicInteger());
  }

  /**
   * Returns the records with one more.
   *
   * @param written the record of the writer
   * @param landed what a naive protocol makes of it
   */
  RecordSequence with(SyncRecord written, SyncRecord landed) {
    return after.computeIfAbsent(
        new Link(written, landed), link -> new RecordSequence(this, link, length + 1, ids));
  }

  /** Returns the state that the records lead to. */
  SyncPoint fold() {
    SyncPoint known = fold;
    if (known == null) {
      known = freshFold();
      fold = known;
    }
    return known;
  }

  /** Returns that state as a new object, which the caller may change. */
  SyncPoint freshFold() {
    SyncPoint point = new SyncPoint();
    takeIn(point);
    return point;
  }

  /** Returns the generation that the record has opened. */
  Optional<Generation> opened(String nonce) {
    return fold().generations().stream().filter(known -> known.nonce().equals(nonce)).findFirst();
  }

  int id() {
    return id;
  }

  long epoch() {
    return fold().head().orElse(Head.FIRST).epoch();
  }

  /** Returns the first record alone. */
  RecordSequence beginning() {
    return length <= 1 || before == null ? this : before.beginning();
  }

  /** Returns the records up to that one; all of them if it is absent. */
  RecordSequence upTo(String op) {
    for (RecordSequence sequence = this; sequence.last != null; sequence = sequence.before) {
      if (Ops.of(sequence.last.written()).equals(op)) {
        return sequence;
      }
    }
    return this;
  }

  boolean holds(String op) {
    RecordSequence found = upTo(op);
    return found.last != null && Ops.of(found.last.written()).equals(op);
  }

  /** Returns whether the arrival was written for that generation. */
  boolean meant(String op, long generation) {
    RecordSequence found = upTo(op);
    return found.last != null
        && found.last.written() instanceof Arrive arrive
        && arrive.op().equals(op)
        && arrive.generation() == generation;
  }

  @Override
  public String toString() {
    return last == null ? "" : before + System.lineSeparator() + Ops.words(last.landed());
  }

  private void takeIn(SyncPoint point) {
    if (before != null && last != null) {
      before.takeIn(point);
      point.accept(last.landed());
    }
  }
}
