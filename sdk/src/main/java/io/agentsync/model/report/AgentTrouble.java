package io.agentsync.model.report;

import io.agentsync.model.Severity;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An agent that has failed, died or stopped responding.
 *
 * @param worksIn the job or run for which it was registered, or {@link Scope#NONE}
 * @param since when it was registered for that
 * @param endedAt when it failed or was last seen, unless it is still running
 * @param died whether it has ended without recording anything
 * @param deaths how many of its last runs in a row have ended that way
 * @param message the words that follow its name
 * @param summary the same without its action, and with only the {@link ErrorSummary} of its error
 * @param errorLine the error that its command has printed, which the message leaves out
 * @param clue its error in any case or, if it has failed and none is stored, where to look for it
 * @param messageHasClue whether the clue is an exception or a status, which the message shows
 * @param reason equal for troubles with the {@link SameReason}
 * @param leftBehind for a job's program, the waits whose problems are only part of its failure,
 *     each with the number of its generation
 * @param origin whether its exception, if it has thrown one, comes from one of its waits
 * @param exitCode the code with which its command has failed
 * @param lacksOnlyHeartbeats whether it is suspect, but has written since its last heartbeat
 */
public record AgentTrouble(
    String id,
    Scope worksIn,
    HealthProblem.Type type,
    Concern concern,
    Instant since,
    Optional<Instant> endedAt,
    boolean died,
    int deaths,
    Severity severity,
    String message,
    String summary,
    Optional<String> errorLine,
    Optional<String> clue,
    boolean messageHasClue,
    String reason,
    Map<String, Long> leftBehind,
    FailureOrigin origin,
    Optional<Long> exitCode,
    boolean lacksOnlyHeartbeats,
    TeamTies teams) {

  /** Says whether the trouble matters. */
  public enum Concern {
    /** Its job or run has failed because of it, or will unless it is restarted (JOB-9). */
    FAILS_ITS_JOB,
    /** It fails no job or run, but needs attention for as long as it stays registered. */
    UNHEALTHY,
    /** A wait answers for it, or no one needs it any more. */
    NONE
  }

  /** Returns the clue, unless {@link #message} shows it. */
  public Optional<String> clueBesidesMessage() {
    return messageHasClue ? Optional.empty() : clue;
  }

  public ScopedName name() {
    return ScopedName.ofAgent(id, worksIn);
  }

  /** Returns a key that identifies the registration. It is part of a state file's format. */
  public String mark() {
    return name().label() + " @" + since;
  }

  /** Returns a key that is equal for the same error, or an empty string if it has none. */
  public String errorKey() {
    if (origin == FailureOrigin.GAVE_UP) {
      return reason;
    }
    return clue.isEmpty() ? "" : reason + " " + SameReason.ofError(clue.get(), worksIn);
  }

  AgentTrouble diedDuring(WaitStatus wait) {
    String stage = wait.status().syncId();
    String words = "died during " + stage + Programs.afterDeath(deaths);
    return new AgentTrouble(
        id,
        worksIn,
        type,
        concern,
        since,
        endedAt,
        died,
        deaths,
        severity,
        words,
        words,
        errorLine,
        clue,
        messageHasClue,
        reason,
        Map.of(stage, wait.decisiveGeneration()),
        origin,
        exitCode,
        lacksOnlyHeartbeats,
        teams);
  }
}
