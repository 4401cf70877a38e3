package io.agentsync.model.report;

import io.agentsync.model.Finding;
import io.agentsync.model.Names;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Something that is wrong with a wait, an agent or the store, or that will be if it lasts. A finder
 * describes it, {@code HealthCheck} decides its severity, and {@link Marking} its status.
 *
 * @param id the ID of the wait, the name of the agent, or the location of the store
 * @param run where it happened, even for an agent that all runs share
 * @param severity {@code INFO} if it is no problem so far
 * @param message for an agent, the words that follow its name
 * @param evidence empty if the message or the cause has it
 * @param remedy empty if the cause has advice, or if many agents share it
 * @param code equal for problems with the {@link SameReason}, or the code of a finding
 * @param agents the agents that cause the problem of a wait
 * @param trouble what is wrong with an agent that has failed, died or stopped responding
 * @param team the team that is quiet, or that an applicant is waiting for
 * @param since the time from which the user's limits count, {@linkplain Sleeps skipping the sleep}
 * @param hung whether it is a warning if the user has set no limit
 * @param stoppedAt the clean stop from which it follows, if a restart would end it
 * @param endedAt when it happened, if it is over
 * @param marks identify the generations or the registration that it concerns
 * @param blamed the agents that it names or, while it lasts, that its failure would name
 * @param errors further errors by agent, which the message does not show
 * @param culprits the agents that are causing it or, after a failure, whose problem is still the
 *     same
 * @param withdrawn whether {@code executeAll} has ended its waits, which adds nothing to the
 *     failure of its culprits
 * @param retry the open wait in which agents are retrying, if this failure no longer shows because
 *     of that retry
 * @param pastWaits its waits as they were, if they have been repeated or cleaned up since
 */
public record HealthProblem(
    Type type,
    String id,
    Scope scope,
    Scope run,
    Severity severity,
    Status status,
    Text message,
    Text evidence,
    Text remedy,
    String code,
    Set<String> agents,
    Optional<Explanation> cause,
    Optional<AgentTrouble> trouble,
    Optional<Team> team,
    Optional<Instant> since,
    boolean hung,
    Optional<Instant> stoppedAt,
    Optional<Instant> endedAt,
    Set<String> marks,
    Set<String> blamed,
    Map<String, Text.Quote> errors,
    List<Culprit> culprits,
    boolean withdrawn,
    Optional<HeldUp> heldUp,
    Optional<WaitStatus> retry,
    List<WaitStatus> pastWaits) {

  /** What is wrong. The codes are part of the format of the check's state file. */
  public enum Type {
    /** The cause of a wait. */
    CAUSE(Kind.SYNC_POINT, ""),

    /** A sync point's journal is damaged. */
    DAMAGE(Kind.SYNC_POINT, ""),

    /** Any other finding about a wait. */
    FINDING(Kind.SYNC_POINT, ""),

    /** No member of a team is waiting or making progress. */
    QUIET_TEAM(Kind.SYNC_POINT, "quiet"),

    /** An agent has failed, died or stopped responding, or is required and not running. */
    AGENT_DOWN(Kind.AGENT, "agent_down"),

    /** A block outside jobs and runs has thrown, which has also deregistered its agent (R-6). */
    FAILED_BLOCK(Kind.AGENT, ""),

    /** A team has continued without a guest that had not left (SP-27). */
    DROPPED_GUEST(Kind.AGENT, "agent_down"),

    /** Too few agents with a capability are running. The ID is "capability" and its name. */
    CAPABILITY(Kind.AGENT, "agent_down"),

    /** An agent keeps crashing, even if it is running at the moment. */
    CRASH_LOOP(Kind.AGENT, ""),

    /** The threads of an agent are waiting for each other's locks. */
    DEADLOCKED(Kind.AGENT, "stuck"),

    /** An agent has overrun the time that it announced for a step. */
    OVERDUE(Kind.AGENT, "stuck"),

    /** An agent is an applicant to a team that is not running (SP-27). */
    APPLICANT(Kind.AGENT, "stuck"),

    /** A job's program makes no progress while it is in none of its stages. */
    QUIET_PROGRAM(Kind.AGENT, "quiet"),

    /** No agent can write to the store. The message is the reason, as a lowercase clause. */
    UNWRITABLE_STORE(Kind.STORE, "store"),

    /** There is no store, although agents should be using it. */
    MISSING_STORE(Kind.STORE, "store");

    private final Kind kind;
    final String code;

    Type(Kind kind, String code) {
      this.kind = kind;
      this.code = code;
    }
  }

  /** What has the problem. */
  public enum Kind {
    SYNC_POINT,
    AGENT,
    STORE;

    public String noun() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  /** How it relates to the other problems. */
  public enum Status {
    /** It counts, unless its severity is {@code INFO}. */
    OWN,

    /** Another problem describes the same event. */
    PART,

    /**
     * An agent may only be restarting, or another problem explains it. It is not resolved either.
     */
    MUTED,

    /** It is an old failure, and a later run has succeeded. */
    FORGOTTEN
  }

  public HealthProblem {
    agents = Names.sorted(agents);
  }

  /** Returns a finding, which its {@link WaitDiagnosis} then ties to a wait. */
  public static HealthProblem finding(
      String code,
      Severity severity,
      CharSequence message,
      CharSequence evidence,
      CharSequence remedy,
      Set<String> agents) {
    return new ProblemBuilder(
            Type.FINDING, new ScopedName("", Scope.NONE), severity, Text.of(message))
        .code(code)
        .evidence(Text.of(evidence))
        .remedy(Text.of(remedy))
        .agents(agents)
        .build();
  }

  public static HealthProblem ofStore(Type type, String location, String message) {
    return new ProblemBuilder(
            type, new ScopedName(location, Scope.NONE), Severity.ERROR, Text.quote(message))
        .build();
  }

  /** Returns the key of a generation, which is part of the state file's format. */
  public static String mark(ScopedName wait, long generation) {
    return wait.label() + " #" + generation;
  }

  public ProblemBuilder toBuilder() {
    return new ProblemBuilder(this);
  }

  public HealthProblem as(Status other) {
    return toBuilder().status(other).build();
  }

  public Finding toFinding() {
    return new Finding(
        code, severity, message.toString(), evidence.toString(), remedy.toString(), agents);
  }

  public Kind kind() {
    return type.kind;
  }

  /** Returns whether it makes the store unhealthy. */
  public boolean counts() {
    return status == Status.OWN && severity != Severity.INFO;
  }

  public ScopedName scopedName() {
    return new ScopedName(id, scope);
  }

  /** Returns the ID with its run or job. */
  public Text name() {
    return kind() == Kind.AGENT ? scopedName().asAgent() : Text.of(scopedName().label());
  }

  /** Returns what is unhealthy, for people, such as {@code agent writer (job 7)}. */
  public Text subject() {
    if (type == Type.CAPABILITY) {
      return name();
    }
    return isOfProgram()
        ? Text.of("the program of job " + scope.run().orElse("-"))
        : Text.of(kind().noun(), " ", name());
  }

  public boolean isOfProgram() {
    return kind() == Kind.AGENT && Programs.standsForProgram(id);
  }

  /** Returns the IDs of everything that the problem affects. */
  public Set<String> ids() {
    return cause.map(Explanation::syncIds).orElse(Set.of(id));
  }

  /** Returns when the wait failed, if it has. */
  public Optional<Instant> failedAt() {
    return cause.filter(Explanation::over).flatMap(Explanation::since);
  }

  /** Returns the job or run that fails because of this agent. */
  public Optional<Scope> fails() {
    return trouble
        .filter(it -> it.concern() == AgentTrouble.Concern.FAILS_ITS_JOB)
        .map(AgentTrouble::worksIn);
  }

  /** Returns whether this is a running agent that cannot continue, although no wait shows it. */
  public boolean isStuck() {
    return type == Type.DEADLOCKED || type == Type.OVERDUE || type == Type.APPLICANT;
  }

  /**
   * Returns whether agents are blocked by the store, a deadlock, an overdue step or an absent team.
   */
  public boolean blocksWithoutWait() {
    return kind() == Kind.STORE || isStuck();
  }

  /** Returns whether an agent keeps crashing or being dropped, however well it is running now. */
  public boolean isRecurring() {
    return type == Type.CRASH_LOOP
        || (type == Type.DROPPED_GUEST && severity == Severity.ERROR)
        || cause
            .filter(it -> it.urgent() && !it.over() && it.runningAgain().isPresent())
            .isPresent();
  }

  /** Returns whether this is about a guest that is outside its team, which does without it. */
  public boolean isOfGuest() {
    return type == Type.APPLICANT || type == Type.DROPPED_GUEST;
  }

  public boolean isQuiet() {
    return type == Type.QUIET_TEAM || type == Type.QUIET_PROGRAM;
  }

  /**
   * Returns whether this is a failure that happens once: a failed wait, a job's failed program, or
   * a failed agent in a run. Any other problem lasts until it is fixed.
   */
  public boolean isEvent() {
    return endedAt.isPresent() && (kind() != Kind.AGENT || culprits.isEmpty());
  }

  /** Returns whether agents are standing still now, although none is known to have crashed. */
  boolean isStandstill() {
    return endedAt.isEmpty()
        && culprits.stream().noneMatch(it -> it.condition() == Culprit.Condition.CRASHED);
  }

  /** Returns a key that is equal if the same thing goes wrong at the same ID in another run. */
  public String reason() {
    String same = kind() == Kind.AGENT ? SameReason.ofAgent(id, run) : SameReason.ofId(id, run);
    return List.of(kind(), severity, same, code).toString();
  }

  /** Returns keys for the agents and further errors. A new one is news, even for a known reason. */
  public Set<String> details() {
    Set<String> keys = new TreeSet<>();
    agents.forEach(it -> keys.add("agent " + SameReason.ofAgent(it, run)));
    errors.values().forEach(it -> keys.add("error " + SameReason.ofError(it.text(), run)));
    return keys;
  }
}
