package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Repairs;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.CauseKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The problem lies with the wait or the store, and not with one missing agent. */
public sealed interface WaitProblem extends Reason {

  /** The agents are waiting for each other. */
  record Deadlock() implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.DEADLOCK,
          Repairs.BREAK_DEADLOCK,
          Trait.PROVEN,
          Trait.EXPLAINS_CYCLE,
          Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of();
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /**
   * The agents are waiting for each other in a loop. No repair ends that: an agent that is left out
   * of a wait receives its outcome later (SP-3), so the agents stay as far apart as they are.
   *
   * @param restarted the agents that have begun again, if that is known to be the reason
   * @param syncId where those agents are waiting, or else any sync point of the loop
   */
  record OutOfStep(NameList restarted, String syncId) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.DEADLOCK,
          Repairs.NONE,
          Trait.PROVEN,
          Trait.EXPLAINS_CYCLE,
          Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(restarted);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /**
   * Some members of a team meet at a plain sync point inside a phase. After a restart, one of them
   * is repeating the phase, and waits there for another that has finished it (SP-23).
   */
  record RepeatedPhase(String phase) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.DEADLOCK,
          Repairs.REPEAT_PHASE,
          Trait.PROVEN,
          Trait.EXPLAINS_CYCLE,
          Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(phase);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** An operator, or agent-sync itself, has ended the wait. */
  record Aborted(Optional<String> actor, Optional<String> note) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.ABORTED, Repairs.CONTINUE_WITHOUT, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(actor, note);
    }

    @Override
    public String gist() {
      return note.orElse("");
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** The job was canceled, which is no failure (JOB-5). */
  record Canceled(String actor, Optional<String> note) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.ABORTED, Repairs.NONE, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(actor, note);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** The journal has lines that are not valid records. */
  record Damaged(String syncId, String problem) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.DAMAGED, Repairs.DOCTOR, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(syncId);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** The waiting agents' own process did not run while the deadline passed. */
  record Paused(Duration length, NameList missing) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.STOPPED, Repairs.CONTINUE_WITHOUT, Trait.PROVEN, Trait.SELF_EXPLANATORY);
    }

    @Override
    public List<?> key() {
      return List.of(length);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /**
   * The store was unreachable while the deadline passed, and some agents may have been trying to
   * arrive.
   */
  record Outage(Duration length, NameList calling) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.DEADLINE_PASSED, Repairs.CONTINUE_WITHOUT);
    }

    @Override
    public List<?> key() {
      return List.of();
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** Another program has stored a cause without the facts that its kind needs. */
  record Incomplete(CauseKind kind) implements WaitProblem {
    @Override
    public Traits traits() {
      return Traits.of(kind, Repairs.NONE);
    }

    @Override
    public List<?> key() {
      return List.of();
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** Handles every reason of this topic. */
  interface Visitor<T> {
    T visit(Deadlock reason);

    T visit(OutOfStep reason);

    T visit(RepeatedPhase reason);

    T visit(Aborted reason);

    T visit(Canceled reason);

    T visit(Damaged reason);

    T visit(Paused reason);

    T visit(Outage reason);

    T visit(Incomplete reason);
  }

  <T> T accept(Visitor<T> visitor);

  @Override
  default <T> T accept(Visitors<T> visitors) {
    return accept(visitors.problem());
  }
}
