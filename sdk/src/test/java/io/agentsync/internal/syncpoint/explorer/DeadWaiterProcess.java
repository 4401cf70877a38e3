package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.model.SyncResult;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A process of {@link DeadWaiterWorld} that makes one call. Its name is also its session, its
 * payload and the prefix of its operation IDs.
 *
 * @param began when it began, in milliseconds
 * @param first its call before any step
 * @param written how many records its call has asked for
 * @param facts what it has found out, such as a sign of life
 */
record DeadWaiterProcess(
    String name,
    long began,
    Operation<?> first,
    Operation<?> call,
    State state,
    int written,
    Set<String> facts) {

  /** What a process does next. */
  sealed interface State {}

  enum Simple implements State {
    READING,
    /** It is waiting with an expired session, and will reconnect. */
    CUT_OFF
  }

  /**
   * It has read the journal, and checks the waiting processes next.
   *
   * @param overdueForWithdrawal for the invariants: the arrivals that it must not count
   */
  record Checking(RecordSequence read, long at, Set<String> overdueForWithdrawal)
      implements State {}

  record Appending(List<SyncRecord> records, Set<String> overdueForWithdrawal) implements State {}

  /**
   * It has asked some processes for a sign of life.
   *
   * @param forNamesake whether the call continues without an answer, instead of failing
   */
  record Holding(RecordSequence read, Set<String> asked, boolean forNamesake) implements State {}

  /**
   * Its call has ended, and so has the process.
   *
   * @param result empty unless the call has got the outcome of a generation
   * @param hasRaced false for a latecomer, whose own arrival has never competed with a namesake's
   */
  record Returned(String how, Optional<SyncResult> result, boolean hasRaced) implements State {}

  /** It was killed, which others can prove once its session has expired. */
  record Killed(long at, boolean expired) implements State {}

  DeadWaiterProcess(String name, long began, Operation<?> call) {
    this(name, began, call, call, Simple.READING, 0, Set.of());
  }

  /** Returns its agent; empty for an operator. */
  Optional<String> agent() {
    return first instanceof JoinOperation join
        ? Optional.of(join.request().agent())
        : Optional.empty();
  }

  String nextOp() {
    return name + "-" + (written + 1);
  }

  boolean isRunning() {
    return !(state instanceof Returned || state instanceof Killed);
  }

  boolean looksDead() {
    return state instanceof Killed killed
        ? killed.expired()
        : state instanceof Returned || state == Simple.CUT_OFF;
  }

  DeadWaiterProcess in(State next) {
    return new DeadWaiterProcess(name, began, first, call, next, written, facts);
  }

  /** Forgets how the process got here, which saves states. */
  DeadWaiterProcess ended(State end) {
    return new DeadWaiterProcess(name, began, first, first, end, 0, Set.of());
  }

  DeadWaiterProcess calling(Operation<?> next) {
    return new DeadWaiterProcess(name, began, first, next, state, written, facts);
  }

  DeadWaiterProcess havingWritten() {
    return new DeadWaiterProcess(name, began, first, call, state, written + 1, facts);
  }

  DeadWaiterProcess knowing(String fact) {
    Set<String> more = new HashSet<>(facts);
    more.add(fact);
    return new DeadWaiterProcess(name, began, first, call, state, written, more);
  }

  @Override
  public String toString() {
    String doing =
        state instanceof Returned it
            ? it.how()
            : state instanceof Record && isRunning()
                ? state.getClass().getSimpleName()
                : state.toString();
    return name + ": " + doing;
  }
}
