package io.agentsync.internal.diagnosis.facts;

import io.agentsync.internal.deadlock.WaitingAgents;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncRecord.Excuse;
import io.agentsync.internal.syncpoint.SyncRecord.Extend;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.Participant;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.TeamPhrases;
import io.agentsync.model.text.Text;
import io.agentsync.model.text.WaitKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * All that is known of a sync point at one moment.
 *
 * @param status its newest generation; in a gather, the waiting leads stand for the arrived agents
 * @param cleanedUp whether the sync point was removed, and its status comes from the history
 * @param untilDeadline the time left, negative if the deadline has passed; empty if none runs
 * @param arrivals the time when each agent arrived
 * @param duplicates the running processes of each agent that arrived from more than one
 * @param mismatches the arrivals that were refused because they expected other agents or another
 *     quorum
 * @param excuses the agents that operators have excused
 * @param extensions the deadlines that operators have extended
 * @param problems the records that cannot be read
 * @param registry what is known of agents
 * @param waiting the agents that wait there; empty if none does
 * @param quorum whether a number of agents decides, and not all of them
 * @param past what its earlier generations show
 * @param died the agents that have arrived, and have died since
 * @param moment that moment
 * @param gather the gather, if this is one
 * @param torn what is left of failed writes
 * @param outdated tests whether an agent has been back since the end that the registry shows
 */
public record Facts(
    SyncStatus status,
    boolean cleanedUp,
    Optional<Duration> untilDeadline,
    Map<String, Instant> arrivals,
    Map<String, List<String>> duplicates,
    List<Mismatch> mismatches,
    List<Excuse> excuses,
    List<Extend> extensions,
    List<Problem> problems,
    Registry registry,
    Optional<WaitingAgents> waiting,
    boolean quorum,
    TrackRecord past,
    Set<String> died,
    Moment moment,
    Optional<Gather> gather,
    List<Problem> torn,
    Scope scope,
    Predicate<String> outdated) {

  private static final int NEAR_PERCENT = 80;

  /** How long an agent that no process has registered may take to start. */
  public static final Duration STARTUP_GRACE = Duration.ofSeconds(30);

  /** What the registry knows at one moment. */
  public interface Registry {

    Optional<AgentInfo> agent(String id);

    /** Returns all starts of an agent, for which its archived journals have to be read. */
    Biography biography(String id);

    /** Returns the start that an agent is registered for, or else the last one that has left. */
    default Optional<Start> lastStart(String id) {
      // The history is read later than the agent, and may end with a start that came since.
      boolean registered = agent(id).isPresent();
      return biography(id).starts().reversed().stream()
          .filter(it -> registered || it.leftAt().isPresent())
          .findFirst();
    }

    /** Returns the detail of the failure that was an agent's latest state at a time. */
    default ErrorDetail errorDetail(String id, Instant at) {
      return biography(id)
          .asOf(at)
          .latestIfAny()
          .filter(it -> it.current() || it.thrown().isPresent())
          .map(Start::errorDetail)
          .orElse(ErrorDetail.NONE);
    }

    /** Returns an agent's last registration, even if it has ended. */
    default Optional<Registration> registration(String id) {
      return biography(id).latestIfAny().map(Start::last);
    }

    default Optional<Instant> firstRegistration(String id) {
      return biography(id).starts().stream()
          .findFirst()
          .map(it -> it.changes().getFirst().at().wall());
    }

    /** Returns whether an agent that is shown as dead may still have been alive at this moment. */
    default boolean mayHaveDiedLater(String id) {
      return false;
    }

    /** Returns the work for which an agent was last registered, if that is known. */
    default Optional<Assignment> assignment(String id) {
      return registration(id).flatMap(it -> it.profile().assignment());
    }

    /**
     * Returns whether an agent has left and registered again since the last registration of a
     * departed agent began.
     */
    default boolean hasRejoinedSinceWorkingWith(String id, String departed) {
      return false;
    }

    /** Returns whether this process is waiting, and has created an agent with this name. */
    default boolean wasCreatedByWaiter(Scope scope, String id) {
      return false;
    }

    default boolean isStopped(AgentInfo agent) {
      return false;
    }

    /** Returns whether an agent's {@code exec} has ended, and its command cannot be seen. */
    default boolean hasLostItsExec(AgentInfo agent) {
      return false;
    }

    /** Returns what an agent's running command had printed to standard error by a time. */
    default ErrorDetail printed(String id, Instant at) {
      return ErrorDetail.NONE;
    }

    /** Returns the progress of a registered agent, and the evidence of what it is doing. */
    default Optional<AgentActivity> activity(String id) {
      return Optional.empty();
    }

    /** Returns the moments behind the times in an {@link #activity} that has been read. */
    default List<Moment> moments(String id) {
      return List.of();
    }

    /** Returns the sample behind the {@link #activity} of an agent. */
    default Optional<Sampled> sample(String id) {
      return Optional.empty();
    }

    /** Returns the sample that described an agent when it died, failed or left. */
    default Optional<Sampled> sampleAtEnd(String id) {
      return Optional.empty();
    }

    /** Returns what has become of the process of a session. */
    default SessionProcess processOf(String session) {
      return SessionProcess.UNKNOWN;
    }

    /** Returns whether a registration's process, or its {@code exec}, is known to be killed. */
    default boolean wasKilled(Registration held) {
      return !held.endsWithClient()
          && held.evidenceSession()
              .filter(it -> processOf(it).state() == LastProcess.KILLED)
              .isPresent();
    }

    /** Returns the agents that arrived in a generation from processes that have died since. */
    default Set<String> died(Generation generation) {
      return Set.of();
    }

    /** Returns whether the agents at a sync point rejoin their team after a restart (SP-23). */
    default boolean isPhase(Scope scope, String syncId) {
      return false;
    }

    /** Returns the IDs of all registered agents, and perhaps of earlier ones. */
    Set<String> names();

    default List<AgentInfo> proposing() {
      return List.of();
    }

    /** Returns the parts that were needed so far, and cannot be read. */
    List<Problem> problems();
  }

  /** The process of a session, with a label such as {@code pid 42 on host}. */
  public record SessionProcess(LastProcess state, Optional<String> label) {
    public static final SessionProcess UNKNOWN =
        new SessionProcess(LastProcess.UNKNOWN, Optional.empty());

    /** A session that a cleanup has removed has no label, and may have ended in any way. */
    public boolean hasEndedItsSession() {
      return state == LastProcess.ENDED && label.isPresent();
    }
  }

  public Instant now() {
    return moment.wall();
  }

  /** Returns the time from which to measure how long ago an event was; see {@link Sleeps}. */
  public Instant skipSleep(Moment event) {
    return Sleeps.skip(event, moment);
  }

  /** Returns when the wait began. The status of an open wait has measured the time since. */
  public Optional<Moment> start() {
    long nanos = Sleeps.countBack(moment, now().minus(status.waited())).nanos();
    return status
        .startedAt()
        .map(it -> status.open() ? new Moment(it, moment.domain(), nanos) : Sleeps.wallOnly(it));
  }

  public WaitKind kind() {
    return gather.isPresent() ? WaitKind.GATHER : WaitKind.BARRIER;
  }

  /** Returns the status as users see it: in a gather, the workers that have delivered. */
  public SyncStatus shown() {
    return gather.map(it -> SyncStatuses.withWaiting(status, it.arrived())).orElse(status);
  }

  /** Returns how many workers a lead has asked for whose names are still unknown. */
  public int unnamed() {
    return gather
        .flatMap(Gather::plan)
        .map(plan -> Math.max(0, plan.size() - status.required().size()))
        .orElse(0);
  }

  /** Returns whether agents are awaited here. A gather stays open without its lead (G-3). */
  public boolean awaits() {
    return waiting.isPresent() || (gather.isPresent() && status.state() == SyncState.SYNCING);
  }

  /** Returns whether the deadline has passed, so that the next call ends the wait. */
  public boolean overdue() {
    return untilDeadline.filter(Duration::isNegative).isPresent() && !inOvertime();
  }

  /** Returns whether the members of a team are keeping it open after its deadline (SP-23). */
  private boolean inOvertime() {
    Duration left = untilDeadline.orElse(Duration.ZERO);
    Duration overtime = past.usage().phase().map(PhaseAttempt::overtime).orElse(Duration.ZERO);
    return left.isNegative() && !left.plus(overtime).isNegative() && !deserted();
  }

  /** Returns whether this is a wait of a team that continues although it has timed out. */
  public boolean late() {
    return inOvertime() || past.usage().phase().filter(PhaseAttempt::isLate).isPresent();
  }

  /** Returns what people count the wait by, such as {@code round 23} or {@code generation 25}. */
  public String number() {
    return past.usage()
        .round()
        .map(it -> "round " + it)
        .orElse("generation " + status.generation());
  }

  /** Returns whether the agents here rejoin their team after a restart (SP-23). */
  public boolean isPhase() {
    // The members of earlier versions have left only a mark.
    return past.usage().phase().isPresent() || registry.isPhase(scope, status.syncId());
  }

  /** Returns whether 80 % of the time from the first arrival to the deadline has passed. */
  public boolean nearDeadline() {
    if (renewed() || inOvertime()) {
      return false;
    }
    Duration near = whole().multipliedBy(100 - NEAR_PERCENT).dividedBy(100);
    return untilDeadline.filter(left -> left.compareTo(near) <= 0).isPresent();
  }

  /** Returns whether this is a gather whose workers have a timeout each, and it has none (G-16). */
  public boolean renewed() {
    return gather.flatMap(Gather::eachWithin).isPresent();
  }

  /**
   * Returns how long an agent has been awaited. With {@link #renewed}, its queue does not count.
   */
  public Duration waitedFor(String agent) {
    if (!renewed()) {
      return status.waited();
    }
    return gather
        .flatMap(it -> it.queries().startTimeOf(agent))
        .map(start -> Duration.between(skipSleep(start), now()))
        .orElse(Duration.ZERO);
  }

  /** Returns the time from the first arrival to the deadline that runs. */
  public Duration whole() {
    return untilDeadline.map(status.waited()::plus).orElse(status.timeout());
  }

  /** Returns the agents that are required or have arrived, sorted. */
  public List<Participant> participants() {
    TreeSet<String> agents = new TreeSet<>(status.required());
    Set<String> arrived = shown().arrived();
    agents.addAll(arrived);
    return agents.stream().map(id -> participant(id, arrived.contains(id))).toList();
  }

  /** Returns a registered agent, unless its registration has ended and is outdated. */
  public Optional<AgentInfo> agent(String id) {
    return registry.agent(id).filter(it -> !hasFailed(it) || !outdated.test(id));
  }

  /** Returns the last start of an agent, unless its ending is outdated. */
  public Optional<Start> lastStart(String id) {
    return outdated.test(id) ? Optional.empty() : registry.lastStart(id);
  }

  /** Returns that start if the agent is no longer registered. */
  public Optional<Start> departed(String id) {
    return agent(id).isPresent() ? Optional.empty() : lastStart(id);
  }

  /** Returns whether a registered agent is proven dead, or has reported an error. */
  public static boolean hasFailed(AgentInfo agent) {
    return agent.liveness() == Liveness.DEAD || agent.status() == AgentStatus.ERROR;
  }

  /** Returns whether an agent is registered and active. */
  public boolean isAtWork(String id) {
    return agent(id).filter(AgentInfo::active).isPresent();
  }

  /** Returns whether an agent is proven dead. */
  public boolean dead(String id) {
    return agent(id).filter(it -> it.liveness() == Liveness.DEAD).isPresent();
  }

  /** Returns whether an agent has died, failed or left. */
  public boolean hasEnded(String id) {
    return agent(id).map(Facts::hasFailed).orElseGet(() -> departed(id).isPresent());
  }

  /** Returns whether an agent runs under {@code Agents.executeAll} here, or did until it ended. */
  public boolean isExecutedTogether(String id) {
    return registry
            .registration(id)
            .filter(it -> it.isExecutedTogether() && it.run().equals(scope.run()))
            .isPresent()
        && (agent(id).isPresent() || departed(id).isPresent());
  }

  /** Returns whether an agent without a registration is suspicious: the others have one. */
  public boolean shouldHaveStarted() {
    return status.waited().compareTo(STARTUP_GRACE) >= 0
        && status.arrived().stream().allMatch(id -> agent(id).isPresent())
        && registryIsComplete();
  }

  /** Returns whether the registry is in use, and can be read. */
  public boolean registryIsComplete() {
    return !registry.names().isEmpty() && registry.problems().isEmpty();
  }

  /** Returns the agents that have arrived in an open generation, and have died since. */
  public Set<String> diedWaiting() {
    if (!status.open()) {
      return Set.of();
    }
    Set<String> all = new TreeSet<>(died);
    status.arrived().stream().filter(this::dead).forEach(all::add);
    return all;
  }

  private Participant participant(String id, boolean arrived) {
    Optional<AgentInfo> registered = agent(id);
    Optional<Instant> departed =
        status.missing().contains(id) ? departed(id).flatMap(Start::leftAt) : Optional.empty();
    boolean never =
        registryIsComplete()
            && registered.isEmpty()
            && departed.isEmpty()
            && !(status.missing().contains(id)
                ? outdated.test(id)
                : registry.agent(id).isPresent());
    return new Participant(
        id, arrived, Optional.ofNullable(arrivals.get(id)), registered, departed, never);
  }

  /** Returns how its job is run again. */
  public Action nextRun() {
    return Action.nextRun(scope, gather.filter(Gather::isInProgram).isPresent());
  }

  /** Returns whether this is a barrier at which every agent that has arrived has died. */
  public boolean deserted() {
    return gather.isEmpty() && haveDiedWaiting(status.arrived());
  }

  /** Returns whether there are such agents, and all of them have died while they were waiting. */
  public boolean haveDiedWaiting(Set<String> agents) {
    return !agents.isEmpty() && diedWaiting().containsAll(agents);
  }

  /**
   * Says which payloads a phase would lack without some members; see {@link TeamPhrases#lacking}.
   */
  public Text lacking(Collection<String> members) {
    return TeamPhrases.lacking(past.usage().sendersAmong(members));
  }

  /** Returns whether an agent is required only as the guest of a team (SP-27). */
  public boolean isGuest(String agent) {
    return past.usage().guests().contains(agent);
  }

  /** Returns the required agents that are not guests. */
  public Set<String> named() {
    return withoutGuests(status.required());
  }

  /** Returns the list of an agent that was refused. Its call has added the guests to that list. */
  public Set<String> listOf(Mismatch refused) {
    return withoutGuests(refused.expected());
  }

  private Set<String> withoutGuests(Set<String> agents) {
    return past.usage().guests().isEmpty()
        ? agents
        : Names.sorted(agents.stream().filter(it -> !isGuest(it)).toList());
  }
}
