package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.model.CauseKind;
import io.agentsync.model.SyncOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The agent's own wait, or its attempt to join one, explains its absence. */
public sealed interface EarlierWait extends Reason {

  /** The agent's arrival was refused (SP-2). */
  sealed interface Refusal extends EarlierWait {
    /** Returns the team that the other agents expected. */
    NameList team();

    @Override
    default Traits traits() {
      return Traits.of(
          CauseKind.DIFFERENT_SETS, Trait.SELF_CONTAINED, Trait.WRONG_TEAM, Trait.EXPLAINS_LOSS);
    }

    /** Returns the reason for a refusal, given both teams in full. */
    static Refusal of(NameList expected, NameList team) {
      NameList extra = expected.without(team);
      NameList omitted = team.without(expected);
      return extra.isEmpty() && omitted.isEmpty()
          ? new QuorumMismatch(team)
          : new TeamMismatch(expected, team, extra, omitted);
    }
  }

  /**
   * It expected another team. The difference is kept separately, because long lists are stored
   * without their ends. It is empty if an older version has stored only such lists.
   *
   * @param extra the names that only the refused agent expected
   * @param omitted the names that only the others expected
   */
  record TeamMismatch(NameList expected, NameList team, NameList extra, NameList omitted)
      implements Refusal {}

  /** It expected the same team, but another quorum. */
  record QuorumMismatch(NameList team) implements Refusal {}

  /** It was canceled or gave up while it was waiting. */
  record Withdrew(String syncId, long generation, Optional<Instant> at) implements EarlierWait {
    @Override
    public List<?> key() {
      return List.of(syncId);
    }
  }

  /**
   * It waited until its generation ended, and has not come back.
   *
   * @param awaited the agents that it had to do without, if that explains anything
   */
  record GoneOn(
      String syncId,
      long generation,
      SyncOutcome outcome,
      Optional<Instant> ended,
      Optional<NameList> awaited)
      implements EarlierWait {
    @Override
    public List<?> key() {
      return List.of(syncId, outcome);
    }
  }

  /**
   * It was on time, and the waiting agents came after its generation had ended.
   *
   * @param inTurn whether they came on a thread that had waited in that generation
   */
  record Latecomer(GoneOn missed, NameList late, Optional<Instant> arrived, boolean inTurn)
      implements EarlierWait {

    /** Returns whether the missed generation could do without them, as with a quorum. */
    public boolean followsCompletion() {
      return missed.outcome() == SyncOutcome.COMPLETED;
    }

    @Override
    public List<?> key() {
      return List.of(missed.key(), late, inTurn);
    }
  }

  /** It had already completed this wait in the same run, and got the old outcome. */
  record RunReused(String syncId, Optional<Instant> completed) implements EarlierWait {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.RUN_USED_AGAIN, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(syncId);
    }
  }

  @Override
  default Traits traits() {
    return Traits.of(CauseKind.GONE_ON, Trait.EXPLAINS_CYCLE, Trait.EXPLAINS_LOSS);
  }
}
