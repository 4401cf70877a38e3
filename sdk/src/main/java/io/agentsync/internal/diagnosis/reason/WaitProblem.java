package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Repairs;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.CauseKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/** The problem lies with the wait or the store, and not with one missing agent. */
public sealed interface WaitProblem extends Reason {

  /** Agents are waiting for each other. */
  sealed interface Cycle extends WaitProblem {
    /** What is known about whether the agents are blocked in their waits. */
    enum Proof {
      ALL_BLOCKED,
      /** The deadlock is possible, but not proven. */
      NONE,
      /** An agent is working on another thread, or has several waits without blocking. */
      MAY_CONTINUE,
      /** An agent may be working on a virtual thread that could not be examined. */
      UNSEEN;

      /** Returns whether the cycle may still resolve itself. */
      public boolean mayResolve() {
        return this == MAY_CONTINUE || this == UNSEEN;
      }
    }

    Proof proof();
  }

  /** Doubt about the deadlock itself replaces any guess about its origin. */
  private static Traits deadlock(Cycle cycle, Repairs repairs, Optional<Guess> origin) {
    return new Traits(
        CauseKind.DEADLOCK,
        repairs,
        Set.of(Trait.SELF_CONTAINED, Trait.EXPLAINS_CYCLE, Trait.EXPLAINS_LOSS),
        cycle.proof() == Cycle.Proof.ALL_BLOCKED
            ? origin
            : Optional.of(Guess.Kind.DEADLOCK.about("")));
  }

  /**
   * Nothing shows how the cycle has come about.
   *
   * @param untried whether none of its sync points has ever completed
   */
  record Deadlock(Proof proof, boolean untried) implements Cycle {
    @Override
    public Traits traits() {
      return deadlock(this, Repairs.BREAK_DEADLOCK, Optional.empty());
    }
  }

  /**
   * The agents are waiting for each other in a loop. No repair ends that: an agent that is left out
   * of a wait receives its outcome later (SP-3), so the agents stay as far apart as they are.
   *
   * @param restarted the agents that have come back in a new process, while others kept running
   * @param syncId where those agents are waiting, or else any sync point of the loop
   * @param beforePhases whether the others are at a phase. Then a repair does help, because a
   *     member rejoins its team once it has passed this sync point (SP-23).
   */
  record OutOfStep(Proof proof, NameList restarted, String syncId, boolean beforePhases)
      implements Cycle {
    @Override
    public Traits traits() {
      return deadlock(
          this,
          beforePhases ? Repairs.PASS_ALONE : Repairs.NONE,
          restarted.isEmpty() ? Optional.empty() : Optional.of(Guess.Kind.RESTARTED.about("")));
    }
  }

  /**
   * A member is waiting at a plain sync point that another has passed since its last phase. They
   * probably meet inside this phase, which a restart has made the first one repeat (SP-23).
   */
  record RepeatedPhase(Proof proof, String phase) implements Cycle {
    @Override
    public Traits traits() {
      return deadlock(
          this, Repairs.REPEAT_PHASE, Optional.of(Guess.Kind.MEETING_IN_PHASE.about(phase)));
    }
  }

  /**
   * An agent has ended a generation by arriving with the status FAILED, and has moved on. Agents
   * that came later have not received that outcome (SP-3), and are waiting in the next generation.
   *
   * @param error the payload of that arrival
   */
  record MissedFailure(
      Proof proof,
      String syncId,
      String reporter,
      Optional<String> error,
      Optional<Instant> at,
      NameList missedBy)
      implements Cycle {

    @Override
    public Traits traits() {
      return deadlock(this, Repairs.PASS_ON_FAILURE, Optional.empty());
    }
  }

  /** An operator, or agent-sync itself, has ended the wait. */
  record Aborted(Optional<String> actor, Optional<String> note) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.ABORTED, Trait.EXPLAINS_LOSS);
    }

    @Override
    public String gist() {
      return note.orElse("");
    }
  }

  /** The job was canceled, which is no failure (JOB-5). */
  record Canceled(String actor, Optional<String> note) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.ABORTED, Repairs.NONE, Trait.EXPLAINS_LOSS);
    }
  }

  /** The journal has lines that are not valid records. */
  record Damaged(String syncId, String problem) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.DAMAGED, Repairs.DOCTOR, Trait.EXPLAINS_LOSS);
    }
  }

  /** The waiting agents' own process did not run while the deadline passed. */
  record Paused(Duration length, NameList missing) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.STOPPED, Trait.SELF_CONTAINED, Trait.SELF_EXPLANATORY)
          .guessing(Guess.Kind.INTERRUPTED);
    }
  }

  /**
   * The store was unreachable while the deadline passed, and some agents may have been trying to
   * arrive.
   */
  record Outage(Duration length, NameList calling) implements WaitProblem {
    @Override
    public Traits traits() {
      Traits late = Traits.of(CauseKind.DEADLINE_PASSED);
      return calling.isEmpty() ? late.guessing(Guess.Kind.INTERRUPTED) : late;
    }
  }

  /** Another program has stored a cause without the facts that its kind needs. */
  record Incomplete(CauseKind kind) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(kind, Repairs.NONE);
    }
  }
}
