package io.agentsync.internal.alert;

import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Scope;
import java.util.Optional;

/**
 * The identity of a problem, which never depends on its wording.
 *
 * @param detail what the kind needs besides a name, or an empty string
 */
public record ProblemKey(Kind kind, ScopedName name, String detail) {

  /** What has the problem. */
  public enum Kind {
    /** An agent, whether or not a wait shows its problem. */
    AGENT,
    /** A wait that has failed, or has no culprit. The detail is the code of a finding, if any. */
    WAIT,
    /** A quiet team, named after its phase. */
    QUIET_TEAM,
    QUIET_PROGRAM,
    CAPABILITY,
    /** The error in the detail, which blocks with any name may share. */
    BLOCK_ERROR,
    /** The {@link HealthProblem#reason} in the detail, which many jobs or runs may share. */
    REASON,
    /** The unreadable path in the detail. */
    PATH,
    UNWRITABLE_STORE,
    UNREADABLE_STORE,
    MISSING_STORE
  }

  private static final String DROP = "dropped";

  /** Returns whether it is a drop, which needs no all-clear if the guest never comes back. */
  boolean isDrop() {
    return kind == Kind.AGENT && detail.equals(DROP);
  }

  public static ProblemKey of(Kind kind, ScopedName name) {
    return new ProblemKey(kind, name, "");
  }

  public static ProblemKey of(Kind kind, String detail) {
    return new ProblemKey(kind, new ScopedName("", Scope.NONE), detail);
  }

  /** Returns the key of what a problem's message is about. */
  public static ProblemKey subjectOf(HealthProblem problem) {
    return subjectOf(problem, problem.id());
  }

  /** Returns the reason or error that a problem may have in common with others. */
  public static Optional<ProblemKey> sharedBy(HealthProblem problem) {
    if (problem.type() == HealthProblem.Type.FAILED_BLOCK) {
      return Optional.of(of(Kind.BLOCK_ERROR, problem.culprits().get(0).error()));
    }
    return problem.isEvent() || problem.run().run().isPresent()
        ? Optional.of(of(Kind.REASON, problem.reason()))
        : Optional.empty();
  }

  /** Returns the key of another one of the problem's waits. */
  static ProblemKey subjectOf(HealthProblem problem, String id) {

    // All runs share an agent, but its failure in one of them stays with that run.
    ScopedName name = new ScopedName(id, problem.isEvent() ? problem.run() : problem.scope());
    return switch (problem.type()) {
      case CAUSE -> of(Kind.WAIT, name);
      case DAMAGE -> new ProblemKey(Kind.WAIT, name, "damaged");
      case FINDING -> new ProblemKey(Kind.WAIT, name, problem.code());
      case CAPABILITY -> of(Kind.CAPABILITY, name);
      case DROPPED_GUEST -> new ProblemKey(Kind.AGENT, name, DROP);
      case AGENT_DOWN, FAILED_BLOCK, CRASH_LOOP, DEADLOCKED, OVERDUE, APPLICANT ->
          of(Kind.AGENT, name);
      case QUIET_TEAM -> of(Kind.QUIET_TEAM, name);
      case QUIET_PROGRAM -> of(Kind.QUIET_PROGRAM, name);
      case UNWRITABLE_STORE, MISSING_STORE -> of(Kind.UNWRITABLE_STORE, "");
    };
  }
}
