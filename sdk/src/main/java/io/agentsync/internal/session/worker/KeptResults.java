package io.agentsync.internal.session.worker;

import io.agentsync.internal.syncpoint.SyncPoint;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether this process keeps the results of a gather in memory. Only leads and observers
 * need them, and only until they have the outcome. A lead that comes after the results were dropped
 * has the journal read again.
 *
 * <p>The results can also be <em>held</em> for a lead that is about to come. If that lead has been
 * here before, as in a loop, they are held until its job lets go of them.
 *
 * <p>One thread at a time may use this class, but any thread may call {@link #letGo}.
 */
final class KeptResults {

  /** Results up to this size together are always kept, which saves most leads a second read. */
  private static final long SMALL = 64 * 1024;

  /** The calls that need the results, and are not done. */
  private final List<PendingOperation<?>> calls = new ArrayList<>();

  /** Stays set if a caller leaves without the outcome, because it is likely to ask again. */
  private boolean wanted;

  private volatile boolean held;
  private volatile boolean collected;

  /** Keeps the results for a lead that is about to come. */
  void hold() {
    held = true;
  }

  /** Takes {@link #hold} back, and returns whether there may be something to {@link #trim}. */
  boolean letGo() {
    boolean wasHeld = held;
    held = false;
    collected = false;
    return wasHeld;
  }

  /** Notes a new call, before its first step. */
  void add(PendingOperation<?> call) {
    if (call.operation().needsResults()) {
      calls.removeIf(it -> it.isDone() || it.isAbandoned());
      calls.add(call);
      wanted = true;
    }
  }

  /** Notes that a call has its result, and frees the workers' results if it was the last call. */
  void completed(PendingOperation<?> call, SyncPoint point) {
    if (calls.remove(call) && point.open().isEmpty()) {
      wanted = calls.stream().anyMatch(it -> !it.isDone() && !it.isAbandoned());
      held = held && collected;
      collected = true;
      trim(point);
    }
  }

  /** Frees the results unless they are wanted or small. */
  void trim(SyncPoint point) {
    if (!wanted && !held) {
      point
          .gather()
          .filter(it -> it.results().resultBytes() > SMALL)
          .ifPresent(it -> it.results().forgetResults());
    }
  }

  /** Returns whether the journal has to be read again before any call takes a step. */
  boolean areMissingFrom(SyncPoint point) {
    return (wanted || held) && point.gather().filter(it -> !it.results().hasResults()).isPresent();
  }
}
