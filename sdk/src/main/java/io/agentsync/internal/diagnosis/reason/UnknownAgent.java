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

    @Override
    default List<?> key() {
      return List.of();
    }

    @Override
    default Traits traits() {
      Traits unseen = Traits.of(CauseKind.NEVER_STARTED, Trait.NOT_RUNNING);
      if (!strangers().isEmpty()) {
        return unseen.guessing(Guess.Kind.TYPO_IN_WORKER);
      }
      return this instanceof NotStartedAgain ? unseen.guessing(Guess.Kind.NOT_STARTED) : unseen;
    }
  }

  /** The store has no record of it. */
  record NeverSeen(NameList strangers) implements Unstarted {}

  /**
   * The worker has ended its earlier work, perhaps in another run, and has not started on this
   * gather.
   */
  record NotStartedAgain(LastSign sign, Optional<String> run, NameList strangers)
      implements Unstarted {}

  /** The worker has not started, and may be queued behind the workers that are still running. */
  record Queued(Unstarted worker, long running) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.NEVER_STARTED, Trait.NOT_RUNNING, Trait.SECONDARY)
          .guessing(Guess.Kind.QUEUED);
    }

    @Override
    public List<?> key() {
      return List.of(worker.getClass());
    }

    @Override
    public LastSign sign() {
      return worker.sign();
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
      return Traits.of(otherRun ? CauseKind.OTHER_RUN : CauseKind.DUPLICATE_AGENT);
    }

    @Override
    public List<?> key() {
      return List.of(run, sign.point());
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
  }

  /** It has used this ID in another run, or only one side is in a job. */
  record OtherRun(String syncId, Scope scope, Optional<Instant> at) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.OTHER_RUN, Trait.EXPLAINS_LOSS).guessing(Guess.Kind.WRONG_RUN);
    }

    @Override
    public List<?> key() {
      return List.of(scope);
    }
  }

  /**
   * An agent with a similar name has been seen instead.
   *
   * @param refused whether that agent was refused, and its own list names the missing agent too
   */
  record MisspeltAgent(String seen, boolean refused) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.MISSPELT_AGENT, Trait.WRONG_TEAM, Trait.EXPLAINS_LOSS)
          .guessing(refused ? Guess.Kind.TYPO_IN_OWN_NAME : Guess.Kind.TYPO, seen);
    }
  }

  /** Its name is another spelling of the name of a waiting agent. */
  record SpellingOfWaiter(String waiter) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.WAITS_FOR_ITSELF, Trait.WRONG_TEAM, Trait.EXPLAINS_LOSS)
          .guessing(Guess.Kind.TWO_NAMES, waiter);
    }
  }

  /** The worker is itself waiting as a lead. */
  record AwaitsOwnResult() implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.WAITS_FOR_ITSELF, Trait.WRONG_TEAM, Trait.EXPLAINS_LOSS);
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
              Trait.EXPLAINS_LOSS)
          .guessing(Guess.Kind.TWO_IDS);
    }
  }

  /** The worker has used a similar ID. No agent is waiting there, so there is nothing to abort. */
  record MisspeltGather(String awaited, String used) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(
              CauseKind.MISSPELT_SYNC_POINT,
              Repairs.NONE,
              Trait.EXPLAINS_CYCLE,
              Trait.EXPLAINS_LOSS)
          .guessing(Guess.Kind.TYPO_IN_ID);
    }
  }

  /** Several processes have arrived under one name. */
  record DuplicateAgent(String name, NameList processes) implements UnknownAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.DUPLICATE_AGENT, Trait.EXPLAINS_LOSS);
    }
  }

  /** Workers are missing, but the lead gave only their number. */
  record UnnamedWorkers(Timing timing, long count) implements UnknownAgent {
    @Override
    public Traits traits() {
      return timing.traits();
    }
  }
}
