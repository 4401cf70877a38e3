package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * One sync point or agent that is not healthy, or the store itself.
 *
 * @param severity {@code WARNING} or {@code ERROR}
 * @param agents the agents that cause the problem of a sync point
 * @param explanation present if the problem is the cause of a wait
 * @param reason equal for problems with the {@link SameReason}
 * @param fails the job or run that fails because of this agent
 */
public record HealthProblem(
    Kind kind,
    String id,
    Scope scope,
    Severity severity,
    Text message,
    Type type,
    Set<String> agents,
    Optional<Explanation> explanation,
    String reason,
    Optional<Scope> fails) {

  /** What is wrong. */
  public enum Type {
    /** The cause of a wait. */
    CAUSE,
    /** A sync point's journal is damaged. */
    DAMAGE,
    /** Any other finding about a wait. Its code is the problem's reason. */
    FINDING,
    /** An agent has failed, died or stopped responding, or is required and not running. */
    AGENT_DOWN,
    /** A block outside jobs and runs has thrown, which has also deregistered its agent. */
    FAILED_BLOCK,
    /** An agent keeps crashing, even if it is running at the moment. */
    CRASH_LOOP,
    /** An agent is deadlocked, its step is overdue, or it applies to a team that is not running. */
    STUCK,
    /** A program or a team makes no progress. */
    QUIET,
    /** The store is missing, or cannot be written. */
    STORE
  }

  /** What is unhealthy. */
  public enum Kind {
    SYNC_POINT,
    AGENT,
    /** The ID is the location of the store. */
    STORE;

    public String noun() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /**
   * Returns whether agents are blocked by the store, a deadlock, an overdue step or an absent team.
   */
  public boolean blocksWithoutWait() {
    return kind == Kind.STORE || type == Type.STUCK;
  }

  public Optional<Cause> cause() {
    return explanation.map(Explanation::cause);
  }

  /** Returns the ID with its run or job. */
  public Text name() {
    ScopedName name = new ScopedName(id, scope);
    return kind == Kind.AGENT ? name.asAgent() : Text.of(name.label());
  }

  /** Returns the IDs of everything that the problem affects. */
  public Set<String> ids() {
    return cause().map(Cause::syncIds).orElse(Set.of(id));
  }

  /** Returns when the wait failed, if it has. */
  public Optional<Instant> failedAt() {
    return cause().filter(Cause::over).flatMap(Cause::since);
  }

  /** Returns what is unhealthy, for people, such as {@code agent writer (job 7)}. */
  public Text subject() {
    if (kind == Kind.AGENT && Programs.standsForProgram(id)) {
      return Text.of("the program of job " + scope.run().orElse("-"));
    }
    return Text.of(kind.noun(), " ", name());
  }

  /** Returns whether this is a program or a team that has been quiet for too long. */
  public boolean isQuiet() {
    return type == Type.QUIET;
  }
}
