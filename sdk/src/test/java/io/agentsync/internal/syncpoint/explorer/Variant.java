package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.syncpoint.AfterGeneration;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.ExpectedSpec;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Force;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.model.ArrivalStatus;
import java.util.List;
import java.util.Optional;

/** The protocol, and naive variants of it. Each variant leaves out one rule. */
enum Variant {
  /** The protocol itself. */
  REAL,
  /** An arrival counts in any generation that is open at its place (J-3). */
  ARRIVES_ANYWHERE,
  /** A journal is closed and archived, but leaves no tombstone (J-7). */
  RESTARTS_AT_ONE,
  /** A journal is archived without a closing record and without a tombstone (J-7). */
  LEAVES_NOTHING,
  /** A journal leaves a tombstone and is archived, but is not closed before (J-7). */
  DOES_NOT_CLOSE,
  /** A tombstone is deleted although a session has stated nothing (J-7). */
  DELETES_UNASKED,

  /** A session releases a tombstone during a call (J-7). */
  RELEASES_DURING_A_CALL,

  /** A session releases a tombstone, but keeps its journal open (J-7). */
  RELEASES_WHAT_IT_HOLDS,

  /** An arrival counts even if its view does not agree with the spec (SP-2). */
  IGNORES_VIEWS,
  /**
   * A process does not read its journal once more after that was archived. The history, which would
   * show the missed records, is pruned.
   */
  CHECKS_BACK_WITHOUT_READING,
  /**
   * A process does not read on before it decides that its journal is stale. The history is pruned,
   * too.
   */
  DOUBTS_WITHOUT_READING,
  /** A process that wants to create a journal, but finds one, uses that one unchecked. */
  TRUSTS_WHAT_IT_FINDS,
  /** A process that holds an empty journal uses it later without checking what it has become. */
  TRUSTS_WHAT_WAS_BLANK,
  /** A process does not look at the history when it opens a journal (SP-3). */
  FORGETS_THE_PAST,
  /** A restarted agent of a run gets outcomes as if it were in no run (SP-4). */
  REMEMBERS_NO_RUN,
  /** An agent that its process executes again does not begin at the first round (SP-4). */
  REMEMBERS_EXECUTIONS,
  /** A process that has once found an agent gone ends the wait later without another look. */
  LOSES_WITHOUT_CHECKING,
  /** An agent is lost although it has arrived by then (SP-13). */
  LOSES_WHO_STANDS,
  /** Agents go on at the deadline although too few of them are left by then (SP-20). */
  GOES_ON_WITHOUT_COUNTING,
  /** A call that names no generation is for the next one (SP-19). */
  TAKES_IT_FOR_THE_NEXT,
  /** A call that names no generation is for the last completed one (SP-19). */
  TAKES_IT_FOR_A_RETRY;

  /** Returns how the variant reads a call that names no generation. */
  Lookback withoutNumber() {
    return switch (this) {
      case TAKES_IT_FOR_THE_NEXT -> new Guess(false);
      case TAKES_IT_FOR_A_RETRY -> new Guess(true);
      default -> new AfterGeneration(Optional.empty());
    };
  }

  /** Decides without asking. */
  private record Guess(boolean retry) implements Lookback {
    @Override
    public boolean needsHistory(Head head) {
      return head.after() > 0;
    }

    @Override
    public Past past(SyncPoint point, JoinRequest request) {
      Optional<Generation> last = point.newest().filter(newest -> retry && newest.completed());
      return new Past(
          last.flatMap(newest -> point.oldOutcomes().ended(newest.number())), List.of());
    }
  }

  boolean forgetsWhatItWasTold() {
    return this != REMEMBERS_EXECUTIONS;
  }

  boolean checksBeforeItCallsLost() {
    return this != LOSES_WITHOUT_CHECKING;
  }

  List<EndedGeneration> recalled(List<EndedGeneration> past) {
    return switch (this) {
      case FORGETS_THE_PAST, CHECKS_BACK_WITHOUT_READING, DOUBTS_WITHOUT_READING -> List.of();
      default -> past;
    };
  }

  boolean closes() {
    return this != LEAVES_NOTHING && this != DOES_NOT_CLOSE;
  }

  boolean buries() {
    return this != LEAVES_NOTHING && this != RESTARTS_AT_ONE;
  }

  boolean readsBeforeLastCheck() {
    return this != CHECKS_BACK_WITHOUT_READING;
  }

  boolean readsBeforeItDoubts() {
    return this != DOUBTS_WITHOUT_READING;
  }

  boolean doubtsWhatItFinds() {
    return this != TRUSTS_WHAT_IT_FINDS;
  }

  boolean doubtsWhatWasBlank() {
    return this != TRUSTS_WHAT_WAS_BLANK;
  }

  /** Returns what the variant makes of a record at its place. */
  SyncRecord landed(SyncRecord written, SyncPoint place) {
    Optional<Generation> open = place.open();
    if (this == LOSES_WHO_STANDS && written instanceof Lost lost && open.isPresent()) {
      return new Lost(
          lost.op(),
          lost.generation(),
          lost.nonce(),
          open.get().missing(),
          lost.reason(),
          Optional.empty(),
          lost.at());
    }
    if (this == GOES_ON_WITHOUT_COUNTING && written instanceof Force force) {
      return new Force(
          force.op(),
          force.generation(),
          force.nonce(),
          force.actor(),
          force.reason(),
          Optional.empty(),
          Optional.empty(),
          force.at());
    }
    if (!(written instanceof Arrive arrive) || open.isEmpty()) {
      return written;
    }
    if (this == ARRIVES_ANYWHERE) {
      return changed(arrive, open.get().number(), arrive.view());
    }
    return this == IGNORES_VIEWS && arrive.generation() == open.get().number()
        ? changed(
            arrive,
            arrive.generation(),
            new ExpectedSpec(Optional.empty(), Optional.of(open.get().nonce())))
        : written;
  }

  private static Arrive changed(Arrive arrive, long generation, ExpectedSpec view) {
    return new Arrive(
        arrive.op(),
        generation,
        arrive.agent(),
        arrive.session(),
        view,
        arrive.timeout(),
        Optional.empty(),
        ArrivalStatus.OK,
        Optional.empty(),
        false,
        Membership.NONE,
        Caller.UNKNOWN,
        arrive.at());
  }
}
