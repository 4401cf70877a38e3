package io.agentsync.model.text;

import static io.agentsync.model.text.CauseTraits.Trait.ABOUT_THE_AGENT;
import static io.agentsync.model.text.CauseTraits.Trait.CIRCULAR;
import static io.agentsync.model.text.CauseTraits.Trait.EXPLAINS_CYCLE;
import static io.agentsync.model.text.CauseTraits.Trait.EXPLAINS_LOSS;
import static io.agentsync.model.text.CauseTraits.Trait.NEVER_SEEN;
import static io.agentsync.model.text.CauseTraits.Trait.NOT_COMING;
import static io.agentsync.model.text.CauseTraits.Trait.NOT_RUNNING;
import static io.agentsync.model.text.CauseTraits.Trait.PROVEN;
import static io.agentsync.model.text.CauseTraits.Trait.SAME_CODE_DOWNSTREAM;
import static io.agentsync.model.text.CauseTraits.Trait.SELF_EXPLANATORY;
import static io.agentsync.model.text.CauseTraits.Trait.VAGUE;
import static io.agentsync.model.text.CauseTraits.Trait.WRONG_TEAM;

import java.util.Optional;
import java.util.Set;

/**
 * The table that says what each {@code CauseKind} means to the rest of the code. It has one row for
 * each kind, under the same name, and no default.
 *
 * <p>The columns are the finding code if the agent is missing from the diagnosed sync point, the
 * label next to the agent's name in tables, who may apply a remedy, which commands are suggested,
 * and any further traits. An empty code means that the deadline decides the code.
 */
public enum CauseTraits {
  NEEDS_PERSON(
      "waits-for-you",
      "needs input",
      Fix.MANUAL,
      Commands.CONTINUE_WITHOUT,
      SAME_CODE_DOWNSTREAM,
      PROVEN,
      SELF_EXPLANATORY),
  DEADLOCK(
      "deadlock",
      "",
      Fix.AUTOMATIC,
      Commands.BREAK_DEADLOCK,
      PROVEN,
      CIRCULAR,
      EXPLAINS_CYCLE,
      EXPLAINS_LOSS),
  DIED(
      "dead-agents",
      "died",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      PROVEN,
      ABOUT_THE_AGENT,
      NOT_RUNNING,
      NOT_COMING,
      EXPLAINS_LOSS),
  FAILED(
      "",
      "failed",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      PROVEN,
      ABOUT_THE_AGENT,
      NOT_RUNNING,
      NOT_COMING,
      EXPLAINS_LOSS),
  DIED_WAITING(
      "died-waiting", "", Fix.AUTOMATIC, Commands.NONE, SAME_CODE_DOWNSTREAM, EXPLAINS_LOSS),
  LEFT(
      "departed-agents",
      "left",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      NOT_RUNNING,
      NOT_COMING,
      EXPLAINS_LOSS),
  NEVER_STARTED(
      "never-registered",
      "never started",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      NEVER_SEEN,
      NOT_RUNNING,
      NOT_COMING),
  MISSPELT_AGENT(
      "never-registered",
      "typo?",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      NEVER_SEEN,
      WRONG_TEAM,
      EXPLAINS_LOSS),
  MISSPELT_SYNC_POINT(
      "deadlock",
      "",
      Fix.AUTOMATIC,
      Commands.ABORT_ONE_SPELLING,
      CIRCULAR,
      EXPLAINS_CYCLE,
      EXPLAINS_LOSS),
  DIFFERENT_SETS(
      "mismatched-sets",
      "team mismatch",
      Fix.MANUAL,
      Commands.CONTINUE_WITHOUT,
      PROVEN,
      WRONG_TEAM,
      EXPLAINS_LOSS),
  FAILS_REPEATEDLY("", "missing again", Fix.AUTOMATIC, Commands.CONTINUE_WITHOUT, NOT_COMING),
  TIMEOUT_TOO_SHORT("", "", Fix.EXTEND_ONLY, Commands.MORE_TIME),
  DEADLINE_PASSED("", "", Fix.EXTEND_ONLY, Commands.CONTINUE_WITHOUT),
  DEADLINE_NEAR("", "", Fix.EXTEND_ONLY, Commands.MORE_TIME, EXPLAINS_LOSS),
  SILENT(
      "silent-agents",
      "no heartbeat",
      Fix.MANUAL,
      Commands.CONTINUE_WITHOUT,
      PROVEN,
      ABOUT_THE_AGENT,
      VAGUE),
  BUSY("", "", Fix.AUTOMATIC, Commands.NONE, VAGUE, EXPLAINS_LOSS),
  ABORTED("", "", Fix.AUTOMATIC, Commands.CONTINUE_WITHOUT, EXPLAINS_LOSS),
  DAMAGED("", "", Fix.MANUAL, Commands.DOCTOR, EXPLAINS_LOSS),
  OTHER_RUN("", "in another run", Fix.MANUAL, Commands.CONTINUE_WITHOUT, EXPLAINS_LOSS),
  RUN_USED_AGAIN("", "", Fix.AUTOMATIC, Commands.CONTINUE_WITHOUT, EXPLAINS_LOSS),
  GONE_ON(
      "",
      "moved on",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      NOT_COMING,
      EXPLAINS_CYCLE,
      EXPLAINS_LOSS),
  STOPPED(
      "silent-agents",
      "suspended",
      Fix.MANUAL,
      Commands.CONTINUE_WITHOUT,
      PROVEN,
      SELF_EXPLANATORY),
  DUPLICATE_AGENT("duplicate-agents", "", Fix.AUTOMATIC, Commands.CONTINUE_WITHOUT, EXPLAINS_LOSS),
  WAITS_FOR_ITSELF(
      "never-registered",
      "typo?",
      Fix.AUTOMATIC,
      Commands.CONTINUE_WITHOUT,
      WRONG_TEAM,
      EXPLAINS_LOSS);

  /** Who may apply a remedy. */
  public enum Fix {
    /** {@code diagnose --fix} may run the first command. */
    AUTOMATIC,
    /** {@code diagnose --fix} may extend the deadline, but never drops the running agent. */
    EXTEND_ONLY,
    /** A person has to choose. */
    MANUAL
  }

  /** The repair commands that follow the advice. */
  public enum Commands {
    NONE,
    CONTINUE_WITHOUT,
    /** Extends the deadline if there is a sign of progress, or else continues without the agent. */
    MORE_TIME,
    BREAK_DEADLOCK,
    ABORT_ONE_SPELLING,
    DOCTOR
  }

  /** A property that only some kinds have. */
  public enum Trait {
    /** It describes the agent's own health, so a health check need not list the agent again. */
    ABOUT_THE_AGENT,
    /** Its agents are waiting for each other. */
    CIRCULAR,
    /** It can be why agents are waiting in a cycle. */
    EXPLAINS_CYCLE,
    /** It can be why an agent is lost. */
    EXPLAINS_LOSS,
    /** It claims that the agent has not been seen at any sync point. */
    NEVER_SEEN,
    /** The agent is not going to arrive. After a typo or a deadlock, it still can. */
    NOT_COMING,
    /** It lasts until the agent is started, even after a wait for the agent has failed. */
    NOT_RUNNING,
    /** No later arrival at another sync point can disprove it. */
    PROVEN,
    /** Its finding code also applies at sync points from which the agent is not missing. */
    SAME_CODE_DOWNSTREAM,
    /** No earlier failure can explain it. */
    SELF_EXPLANATORY,
    /** Unless it is urgent, it gives no reason for the absence, so the deadline names the kind. */
    VAGUE,
    /** The team of the open generation may be the mistake. */
    WRONG_TEAM
  }

  private final String code;
  private final String label;
  private final Fix fix;
  private final Commands commands;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of returns an immutable set.
  private final Set<Trait> traits;

  CauseTraits(String code, String label, Fix fix, Commands commands, Trait... traits) {
    this.code = code;
    this.label = label;
    this.fix = fix;
    this.commands = commands;
    this.traits = Set.of(traits);
  }

  /**
   * Returns the row of a {@code CauseKind}. The parameter cannot have that type, because the {@code
   * model} package depends on this one.
   *
   * @throws IllegalArgumentException if the kind has no row
   */
  public static CauseTraits of(Enum<?> kind) {
    return valueOf(kind.name());
  }

  /** Returns the finding code; empty if the deadline decides it. */
  public Optional<String> code() {
    return code.isEmpty() ? Optional.empty() : Optional.of(code);
  }

  /** Returns the words that tables show next to the agent's name; may be empty. */
  public String label(boolean urgent) {
    // An agent may work for a long time before it first uses a sync point.
    if (this == NEVER_STARTED && !urgent) {
      return "not seen yet";
    }
    // An urgent silence may also be a lack of progress in an agent that still sends heartbeats.
    return this == SILENT && urgent ? "stuck?" : label;
  }

  public Fix fix() {
    return fix;
  }

  public Commands commands() {
    return commands;
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }
}
