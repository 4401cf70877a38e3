package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Repairs;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.CauseKind;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The agent has not come here: it has not started, or a name or run is wrong. */
public sealed interface UnknownAgent extends Reason {

  /** Nothing shows that the agent has started on this job. */
  sealed interface Unstarted extends UnknownAgent {
    /** Returns the workers that have come although the lead did not ask for them. */
    NameList strangers();
  }

  /** The store has no record of it. */
  record NeverSeen(NameList strangers) implements Unstarted {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.NEVER_STARTED, Repairs.CONTINUE_WITHOUT, Trait.NOT_RUNNING);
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
   * The worker has ended its earlier work, perhaps in another run, and has not started on this
   * gather.
   */
  record NotStartedAgain(LastSign sign, Optional<String> run, NameList strangers)
      implements Unstarted {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.NEVER_STARTED, Repairs.CONTINUE_WITHOUT, Trait.NOT_RUNNING);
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

  /** The worker has not started, and may be queued behind the workers that are still running. */
  record Queued(Unstarted worker, long running) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.NEVER_STARTED, Repairs.CONTINUE_WITHOUT, Trait.NOT_RUNNING, Trait.SECONDARY);
    }

    @Override
    public List<?> key() {
      return List.of(worker.getClass());
    }

    @Override
    public LastSign sign() {
      return worker.sign();
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /**
   * A process of another job holds the name, so the agent cannot register.
   *
   * @param sign that process, and the gather that it is working on
   * @param otherRun false if both jobs are outside any run
   */
  record NameInUse(LastSign sign, Optional<String> run, boolean otherRun) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          otherRun ? CauseKind.OTHER_RUN : CauseKind.DUPLICATE_AGENT, Repairs.CONTINUE_WITHOUT);
    }

    @Override
    public List<?> key() {
      return List.of(run, sign.point());
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /**
   * A fan-out has queued the worker, and has not run it yet.
   *
   * @param ahead the number of workers that are running, or 1 if one has only just finished
   */
  record AwaitingThread(long ahead) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.BUSY, Repairs.NONE, Trait.SECONDARY, Trait.SELF_EXPLANATORY);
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

  /** It has used this ID in another run, or only one side is in a job. */
  record OtherRun(String syncId, Scope scope, Optional<Instant> at) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.OTHER_RUN, Repairs.CONTINUE_WITHOUT, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(scope);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** An agent with a similar name has been seen instead. */
  record MisspeltAgent(String seen) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.MISSPELT_AGENT,
          Repairs.CONTINUE_WITHOUT,
          Trait.WRONG_TEAM,
          Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(seen);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** Its name is another spelling of the name of a waiting agent. */
  record SpellingOfWaiter(String waiter) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.WAITS_FOR_ITSELF,
          Repairs.CONTINUE_WITHOUT,
          Trait.WRONG_TEAM,
          Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(waiter);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** The worker is itself waiting as a lead. */
  record AwaitsOwnResult() implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.WAITS_FOR_ITSELF,
          Repairs.CONTINUE_WITHOUT,
          Trait.WRONG_TEAM,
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

  /** One team is split between two sync points with similar IDs. */
  record MisspeltSyncPoint(String one, String other, NameList team) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.MISSPELT_SYNC_POINT,
          Repairs.ABORT_ONE_SPELLING,
          Trait.EXPLAINS_CYCLE,
          Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(one, other);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** The worker has used a similar ID. No agent is waiting there, so there is nothing to abort. */
  record MisspeltGather(String awaited, String used) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
          CauseKind.MISSPELT_SYNC_POINT, Repairs.NONE, Trait.EXPLAINS_CYCLE, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(awaited, used);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** Several processes have arrived under one name. */
  record DuplicateAgent(String name, NameList processes) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.DUPLICATE_AGENT, Repairs.CONTINUE_WITHOUT, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(name);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** Workers are missing, but the lead gave only their number. */
  record UnnamedWorkers(Timing timing, long count) implements UnknownAgent {
    @Override
    public Traits traits() {
      return timing.traits();
    }

    @Override
    public List<?> key() {
      return List.of(count);
    }

    @Override
    public <T> T accept(Visitor<T> visitor) {
      return visitor.visit(this);
    }
  }

  /** Handles every reason of this topic. */
  interface Visitor<T> {
    T visit(NeverSeen reason);

    T visit(NotStartedAgain reason);

    T visit(Queued reason);

    T visit(AwaitingThread reason);

    T visit(NameInUse reason);

    T visit(OtherRun reason);

    T visit(MisspeltAgent reason);

    T visit(SpellingOfWaiter reason);

    T visit(AwaitsOwnResult reason);

    T visit(MisspeltSyncPoint reason);

    T visit(MisspeltGather reason);

    T visit(DuplicateAgent reason);

    T visit(UnnamedWorkers reason);
  }

  <T> T accept(Visitor<T> visitor);

  @Override
  default <T> T accept(Visitors<T> visitors) {
    return accept(visitors.unknown());
  }
}
