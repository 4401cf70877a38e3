package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.Traits.Repairs;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.CauseKind;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.report.FailureOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The agent has died, failed or left. */
public sealed interface EndedAgent extends Reason {

  /** The end of one process. */
  sealed interface Death extends EndedAgent {
    /** Describes the processes that the agent's command has left running. */
    Optional<String> leftRunning();

    @Override
    default Traits traits() {
      return hasFailed(CauseKind.DIED, Repairs.CONTINUE_WITHOUT);
    }

    /** An exit code that is recorded a moment after the death is not a second death. */
    @Override
    default List<?> news() {
      return List.of();
    }
  }

  /** A failure that comes with a description. */
  sealed interface ReportedError extends EndedAgent {
    Optional<String> error();

    @Override
    default Traits traits() {
      return hasFailed(CauseKind.FAILED, Repairs.CONTINUE_WITHOUT);
    }

    @Override
    default List<?> key() {
      return List.of(error());
    }

    @Override
    default String gist() {
      return error().orElse("");
    }
  }

  private static Traits hasFailed(CauseKind kind, Repairs repairs) {
    return Traits.of(kind, repairs, Trait.SELF_CONTAINED, Trait.NOT_RUNNING, Trait.EXPLAINS_LOSS);
  }

  /** An agent that is running again must not be dropped by {@code diagnose --fix}. */
  private static Repairs unless(Optional<Instant> restarted) {
    return restarted.isPresent() ? Repairs.NONE : Repairs.CONTINUE_WITHOUT;
  }

  /** Its command has ended with an exit code other than 0. */
  record Exited(
      long code,
      LastSign sign,
      Optional<String> leftRunning,
      Optional<String> error,
      ErrorClue clue)
      implements Death {

    public Exited(long code, LastSign sign, Optional<String> leftRunning, ErrorDetail detail) {
      this(code, sign, leftRunning, detail.errorLine(), ErrorClue.of(detail));
    }

    @Override
    public List<?> key() {
      return List.of(code, leftRunning, error);
    }

    @Override
    public String gist() {
      return "code " + code + " " + error.orElse("");
    }
  }

  /**
   * Its process is gone without an exit code, perhaps after reporting an error.
   *
   * @param orderly whether the process has ended its session, and only not deregistered the agent
   */
  record Died(
      Optional<String> error,
      LastSign sign,
      Optional<String> leftRunning,
      ErrorClue clue,
      boolean orderly)
      implements Death {
    public Died(Optional<String> error, LastSign sign, Optional<String> leftRunning) {
      this(error, sign, leftRunning, ErrorClue.NONE, false);
    }

    public static Died silently(LastSign sign) {
      return new Died(Optional.empty(), sign, Optional.empty());
    }

    @Override
    public List<?> key() {
      return List.of(error, leftRunning, orderly, sign.point());
    }

    @Override
    public String gist() {
      return error.orElse("");
    }
  }

  /** It has crashed several times during this wait, and may be running again. */
  record CrashLoop(long crashes, Death last, Optional<Instant> restarted) implements EndedAgent {
    @Override
    public Traits traits() {
      return hasFailed(CauseKind.DIED, unless(restarted));
    }

    @Override
    public List<?> key() {
      return List.of(crashes, last.key(), restarted.isPresent());
    }

    @Override
    public String gist() {
      return last.gist();
    }

    @Override
    public List<?> news() {
      return List.of(CrashLoop.class);
    }

    @Override
    public Optional<Instant> runningSince() {
      return restarted;
    }

    @Override
    public LastSign sign() {
      return last.sign();
    }
  }

  /**
   * It has reported an error, thrown an exception, or delivered a failure.
   *
   * @param arrivedSince where it has arrived since it reported the error, so it may have recovered
   */
  record Failed(
      Optional<String> error, LastSign sign, ErrorClue clue, Optional<String> arrivedSince)
      implements ReportedError {

    public Failed(Optional<String> error, LastSign sign, ErrorClue clue) {
      this(error, sign, clue, Optional.empty());
    }

    public Failed(Optional<String> error, LastSign sign) {
      this(error, sign, ErrorClue.NONE);
    }

    @Override
    public List<?> key() {
      return List.of(news(), arrivedSince.isPresent());
    }

    @Override
    public List<?> news() {
      return List.of(Failed.class.getSimpleName(), List.of(error, clue.frame()));
    }
  }

  /** Its block has thrown because its own wait failed, at the point that the sign names. */
  record PassedOn(Optional<String> error, LastSign sign) implements ReportedError {}

  /** It has arrived with the status FAILED. */
  record ArrivedFailed(long generation, Optional<String> error, LastSign sign)
      implements ReportedError {}

  /** Its result did not fit, or it was not started because none would (G-10, G-17). */
  record ResultTooLarge(Limit limit, String failure) implements ReportedError {
    @Override
    public Optional<String> error() {
      return Optional.of(failure);
    }
  }

  /**
   * It was deregistered before it arrived.
   *
   * @param generation the last generation in which it arrived here; 0 at a phase, or if unknown
   */
  record Left(LastSign sign, How how, long generation) implements EndedAgent {

    /** What its departure has to do with this wait. */
    public enum How {
      /** It left without ever arriving here. */
      EARLY,
      /** It arrived in an earlier generation, and finished then. */
      AFTER_ARRIVING,
      /** It arrived in this generation, but gave up and left. */
      AFTER_WITHDRAWING,
      /** It was told to stop. */
      INTERRUPTED,
      /** It was a worker that would have delivered, had it not been stopped. */
      STOPPED,
      /** It had ended before this wait began, and probably belongs to an earlier run. */
      FINISHED
    }

    public Left(LastSign sign) {
      this(sign, How.EARLY, 0);
    }

    @Override
    public Optional<Instant> cleanStop() {
      return sign.at();
    }

    @Override
    public Traits traits() {
      Traits left = Traits.of(CauseKind.LEFT, Trait.NOT_RUNNING, Trait.EXPLAINS_LOSS);
      return how == How.FINISHED ? left.guessing(Guess.Kind.NOT_STARTED) : left;
    }

    @Override
    public List<?> key() {
      return List.of(how, generation);
    }
  }

  /** It has left several times without arriving, and may be running again. */
  record ExitLoop(long exits, LastSign sign, Optional<Instant> restarted) implements EndedAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.LEFT, unless(restarted), Trait.NOT_RUNNING, Trait.EXPLAINS_LOSS);
    }

    @Override
    public List<?> key() {
      return List.of(exits, restarted.isPresent());
    }

    @Override
    public List<?> news() {
      return List.of(ExitLoop.class);
    }

    @Override
    public Optional<Instant> runningSince() {
      return restarted;
    }
  }

  /**
   * It has died after arriving, and that arrival has not been withdrawn.
   *
   * @param lasts whether the arrival outlasts its process, and so holds up no other agent (SP-26)
   */
  record DiedWaiting(NameList syncIds, boolean lasts) implements EndedAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.DIED_WAITING, Repairs.NONE, Trait.EXPLAINS_LOSS);
    }
  }

  /** The worker has failed, and its gather gives it time to start again (JOB-2). */
  record AwaitingRetry(String error, Duration grace) implements EndedAgent {
    @Override
    public Traits traits() {
      return Traits.of(CauseKind.FAILED, Repairs.NONE);
    }
  }

  default ErrorClue clue() {
    return ErrorClue.NONE;
  }

  /**
   * Returns where the error comes from. In a script's standard error and in a stored cause, only
   * the name of the exception shows that a wait has failed.
   */
  default FailureOrigin origin() {
    if (clue().gaveUp()) {
      return FailureOrigin.GAVE_UP;
    }
    return gist().contains(SyncFailedException.class.getName())
        ? FailureOrigin.FAILED_WAIT
        : FailureOrigin.OWN;
  }
}
