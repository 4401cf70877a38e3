package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Pass;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.Traits.Trait;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Mismatch;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Liveness;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides which records of an agent still describe the present, and which belong to an earlier
 * start of its program. {@link #hasStartedSince} and the order of the records decide where they
 * can. An unregistered agent has no recorded start, so {@link #SAME_RUN} and {@link #REACTION}
 * estimate the rest.
 */
public final class Present {

  /** What ended longer before a wait began belongs to an earlier start. */
  private static final Duration SAME_RUN = Duration.ofMinutes(10);

  /** The time that an agent may take to start, to retry, or to exit after a failed wait. */
  static final Duration REACTION = Facts.STARTUP_GRACE;

  private final MissingAgent agent;

  Present(MissingAgent agent) {
    this.agent = agent;
  }

  /**
   * Returns whether an agent's last registration began after a time. That registration may have
   * ended by now, which does not make the records before it current again.
   */
  static boolean hasStartedSince(Instant time, String agent, Facts at) {
    return at.registry()
        .agent(agent)
        .map(it -> hasStartedSince(time, it))
        .or(() -> at.registry().registration(agent).map(it -> time.isBefore(it.since().wall())))
        .orElse(false);
  }

  /** Returns whether an agent's present registration began after a time. */
  public static boolean hasStartedSince(Instant time, AgentInfo agent) {
    return time.isBefore(agent.registeredAt());
  }

  boolean hasStartedSince(Instant time) {
    return hasStartedSince(time, agent.id(), agent.at());
  }

  boolean wasRunningAt(Instant time) {
    return agent.registered().isPresent() && !hasStartedSince(time);
  }

  /** Returns whether a record is recent enough to be from the same start as a wait. */
  static boolean isRecent(Instant record, Instant waitBegan) {
    return record.isAfter(waitBegan.minus(SAME_RUN));
  }

  /**
   * Returns whether another execution or process has arrived under an agent's name since its end. A
   * new registration has already replaced that end in the registry.
   */
  public static boolean isEndOutdated(
      String agent, Facts.Registry registry, Supplier<LastSeenIndex> index, Instant horizon) {
    Optional<AgentInfo> held = registry.agent(agent);
    LastSeen seen =
        held.map(Facts::hasFailed).orElse(true)
            ? lastArrival(agent, held, index.get(), horizon).orElse(null)
            : null;
    Registration last = seen == null ? null : registry.registration(agent).orElse(null);
    if (seen == null || last == null) {
      return false;
    }
    Optional<Start> start = registry.lastStart(agent);
    Optional<Instant> ended =
        held.isEmpty()
            ? start.flatMap(Start::leftAt)
            : start.flatMap(Start::failedAt).or(() -> held.map(AgentInfo::lastSeen));
    if (ended.filter(seen.at()::isAfter).isEmpty()) {
      return false;
    } else if (held.isEmpty()
        && (start.flatMap(Start::thrown).isEmpty() || seen.workerOf().isPresent())) {
      return true;
    }
    Optional<String> session = seen.sessionOf(agent);
    boolean byScript = seen.caller().equals(Caller.SCRIPT);
    if (last.session().isPresent() && !byScript) {
      // The failed execution may still arrive from its cleanup.
      return session.isPresent() && !session.equals(last.session());
    }
    if (held.isEmpty() || last.hasThrown() || last.exitCode().isPresent()) {
      return true;
    } else if (held.get().liveness() != Liveness.DEAD) {
      return false;
    }
    // A death has no time, and each call of a script is a process of its own. But a call that was
    // not killed counts as the agent's progress, and does so only while the agent is alive.
    SessionProcess caller = session.map(registry::processOf).orElse(SessionProcess.UNKNOWN);
    boolean running = caller.state() == LastProcess.RUNNING;
    boolean muchLater = !isReaction(seen.at(), ended.get());
    if (!byScript) {
      boolean exited = caller.state() == LastProcess.ENDED;
      return seen.caller().isThreadOrStage()
          && (running || (exited && muchLater && leftNoProgress(agent, seen, registry)));
    }
    boolean finished = session.isEmpty() || caller.hasEndedItsSession();
    return (running || finished || muchLater) && leftNoProgress(agent, seen, registry);
  }

  private static boolean leftNoProgress(String agent, LastSeen seen, Facts.Registry registry) {
    return registry.activity(agent).filter(it -> it.lastProgress().isBefore(seen.at())).isPresent();
  }

  /** A withdrawn arrival may leave no progress, so it counts only well after the last heartbeat. */
  private static Optional<LastSeen> lastArrival(
      String agent, Optional<AgentInfo> held, LastSeenIndex index, Instant horizon) {
    return held.flatMap(info ->
            index
                .withdrawnArrival(agent, horizon)
                .filter(it -> it.at().isAfter(info.lastSeen().plus(REACTION))))
        .or(() -> index.lastArrival(agent, horizon));
  }

  /**
   * Returns whether an arrival, a withdrawal or a worker's record is from the agent's last start.
   */
  boolean includes(LastSeen seen) {
    return !seen.at().isAfter(agent.horizon()) && !hasStartedSince(seen.at());
  }

  /** A death has no time, but the process of an arrival would not have outlasted its timeout. */
  boolean mayHaveDiedInThisStart(LastSeen arrival) {
    Duration timeout = arrival.generation().orElseThrow().spec().timeout();
    return isRecent(arrival.moment().wallAfter(timeout), agent.waitBegan());
  }

  /** Returns whether the agent has passed a barrier in its last start. */
  boolean includes(Pass pass) {
    return wasRunningAt(pass.at())
        || (!hasStartedSince(pass.at()) && isRecent(pass.completed(), agent.waitBegan()));
  }

  /**
   * Returns whether the agent has passed a barrier exactly once in its present start. Without a
   * registration, its session stands for that start.
   */
  boolean isItsOnlyPass(Pass pass) {
    if (agent.registered().isPresent()) {
      return wasRunningAt(pass.at()) && hasStartedSince(pass.earlier());
    }
    return !pass.looping()
        && agent.at().past().usage().since() == 1
        && processOf(pass).state() == LastProcess.RUNNING;
  }

  /**
   * Returns whether a waiting agent has been restarted since it passed a barrier. A script has a
   * process for each call, so only its registration can show that.
   */
  boolean wasRestartedAfter(Pass pass) {
    if (agent.registered().isPresent()) {
      return hasStartedSince(pass.completed()) && !agent.past().isNewSince(pass.at());
    }
    LastSeen here = agent.past().seenHere().orElse(null);
    if (here == null || !here.caller().isThreadOrStage()) {
      return false;
    }
    SessionProcess before = processOf(pass);
    SessionProcess now = agent.processAt(here);
    return (before.hasEndedItsSession() || before.state() == LastProcess.KILLED)
        && now.label().isPresent()
        && !now.label().equals(before.label());
  }

  private SessionProcess processOf(Pass pass) {
    return pass.session().map(agent.at().registry()::processOf).orElse(SessionProcess.UNKNOWN);
  }

  /** Returns whether a record is from the present start of a waiting agent. */
  static boolean isFromTheStartOf(String waiter, Instant record, Facts at) {
    return at.agent(waiter).isPresent()
        ? !hasStartedSince(record, waiter, at)
        : isRecent(record, at.status().startedAt().orElse(at.now()));
  }

  /** Returns whether the agent has been neither restarted nor accepted since a refusal. */
  boolean includes(Mismatch refusal) {
    Instant refused = refusal.at().wall();
    return !hasStartedSince(refused)
        && agent.seenHere().filter(it -> it.at().isAfter(refused)).isEmpty();
  }

  /**
   * Returns whether a wait that has ended still says where the agent is. It does not after {@link
   * #SAME_RUN}, or once the agent has been restarted, is waiting again, has met a waiting agent, or
   * has failed for another reason.
   */
  boolean includes(Generation ended) {
    Instant end = ended.end().orElseThrow().due();
    return isRecent(end, agent.waitBegan())
        && !hasStartedSince(end)
        && !hasMovedOnSince(end)
        && hasNoUnrelatedFailure(ended.end().orElseThrow());
  }

  /** Returns whether the agent's wait here has lost its process, and the agent has been back. */
  boolean isArrivalOutdated() {
    Facts at = agent.at();
    if (at.dead(agent.id()) || at.died().contains(agent.id())) {
      return !at.dead(agent.id()) && EndedAgentRules.placeOfDeath(agent).isEmpty();
    }
    LastSeen here = agent.past().seenHere().orElse(null);
    return here != null
        && (hasStartedSince(here.at()) || hasWaitedAgainSince(here))
        && hasEnded(agent.id(), here, at);
  }

  private boolean hasWaitedAgainSince(LastSeen wait) {
    return agent.at().waiting().filter(it -> it.blocked().contains(agent.id())).isPresent()
        && agent.lastWait().filter(it -> it.at().isAfter(wait.at())).isPresent();
  }

  /** The session of a dead process may have been removed, and then only appears to have ended. */
  static boolean hasEnded(String agent, LastSeen arrival, Facts at) {
    return arrival.sessionOf(agent).stream()
        .anyMatch(it -> at.registry().processOf(it).state() == LastProcess.ENDED);
  }

  private boolean hasMovedOnSince(Instant end) {
    String id = agent.id();
    return agent
        .lastSeenIndex()
        .upTo(id, agent.horizon())
        .anyMatch(seen -> {
          boolean later = !seen.at().isBefore(end);
          return seen.isWaitOf(id, agent.horizon())
              ? later || seen.sessionOf(id).isPresent()
              : later
                  && seen.hasPassed()
                  && !Collections.disjoint(agent.here().arrived(), seen.sessions().keySet());
        });
  }

  /** Returns whether the agent's end may be a consequence of a wait that failed at a time. */
  boolean mayFollow(Reason end, Instant failed) {
    if (end instanceof Died died && agent.lastStart().flatMap(Start::failedAt).isEmpty()) {
      return died.orderly();
    }
    boolean killed = end instanceof Exited it && ExitCodes.isSignal(it.code());
    return !killed && end.sign().at().filter(it -> isReaction(it, failed)).isPresent();
  }

  /**
   * A process that was suspended at the deadline records the timeout later, and reacts only then.
   */
  private boolean hasNoUnrelatedFailure(End ended) {
    return agent
        .failure()
        .filter(it ->
            !mayFollow(it.reason(), ended.due()) && !mayFollow(it.reason(), ended.at().wall()))
        .isEmpty();
  }

  private static boolean isReaction(Instant end, Instant failed) {
    return !end.isBefore(failed) && end.isBefore(failed.plus(REACTION));
  }

  /** Returns whether a command has ended soon after a wait of its own had failed. */
  public static boolean follows(LastSign exit, LastSeen wait) {
    return exit.began().filter(wait.at()::isBefore).isEmpty()
        && wait.endBy(Instant.MAX)
            .filter(end -> !end.outcome().success())
            .flatMap(end -> exit.at().filter(at -> isReaction(at, end.due())))
            .isPresent();
  }

  /**
   * Returns whether a wait elsewhere has held the agent up during this one. It has not if the agent
   * has since had most of the time to arrive, or later ended for an unrelated reason.
   */
  boolean wasHeldUpUntil(End ended, Absence own) {
    Instant end = Collections.max(List.of(ended.due(), ended.at().wall()));
    Duration head = agent.isAtWork() ? agent.here().waited().dividedBy(2) : Duration.ZERO;
    return ended.due().isAfter(agent.waitBegan().plus(head))
        && own.endedAt().filter(end.plus(REACTION)::isBefore).isEmpty()
        && hasNoUnrelatedFailure(ended);
  }

  /** Removes what an earlier wait's cause says about a process, if that may have changed since. */
  RootCause updated(RootCause earlier) {
    if (!(earlier.reason() instanceof Busy old)) {
      return earlier;
    }
    // A pause that has held up the earlier wait must not seem to have lasted until now.
    Instant paused = old.work().progress().orElse(Instant.MAX);
    List<Instant> arrivals =
        earlier.agents().stream()
            .flatMap(it -> agent.lastSeenIndex().lastArrival(it, agent.horizon()).stream())
            .map(LastSeen::at)
            .filter(paused::isBefore)
            .toList();
    if (!arrivals.isEmpty() && arrivals.size() == earlier.agents().size()) {
      return earlier.because(new Busy(old.timing(), old.work().endedBy(arrivals.get(0))));
    }
    Instant seen = old.work().sign().at().orElse(Instant.MAX);
    Stream<LastSeen> last =
        earlier.agents().stream().flatMap(it -> agent.other(it).past().lastSeen().stream());
    return old.work().lastProcess() == LastProcess.RUNNING
            || last.anyMatch(it -> it.at().isAfter(seen))
        ? earlier.because(new Busy(old.timing(), old.work().with(LastProcess.UNKNOWN)))
        : earlier;
  }

  /** Returns whether an earlier wait's cause says that an agent is down, which has been back. */
  boolean isBackFrom(RootCause cause, Instant failed) {
    return cause.is(Trait.NOT_RUNNING)
        && cause.agents().stream()
            .map(agent::other)
            .map(MissingAgent::present)
            .anyMatch(it -> it.hasRestarted(cause, failed) || it.isBackUnregistered(cause, failed));
  }

  /** A start that has ended by now outdates a failure too, unless it has failed as well. */
  private boolean hasRestarted(RootCause cause, Instant failed) {
    boolean crashed = cause.kind() == CauseKind.FAILED || cause.kind() == CauseKind.DIED;
    return hasStartedSince(failed) && (agent.isAtWork() || (crashed && agent.failure().isEmpty()));
  }

  /**
   * Returns whether the agent has arrived without a registration since its end made a wait fail. An
   * arrival with the status FAILED is not an end, so the same start may arrive again.
   */
  private boolean isBackUnregistered(RootCause cause, Instant failed) {
    if (!cause.is(Trait.NOT_RUNNING)
        || cause.reason() instanceof ArrivedFailed
        || agent.registered().isPresent()) {
      return false;
    }
    // An unregistered agent that was killed has no end in the registry.
    return (cause.reason() instanceof Died || agent.at().outdated().test(agent.id()))
        && agent.lastSeen().filter(it -> it.at().isAfter(failed)).isPresent()
        && EndedAgentRules.placeOfDeath(agent).isEmpty();
  }

  /** Returns whether none of the agents that a failed wait blames has come back. */
  boolean stillHolds(RootCause cause, End failed) {
    return cause.agents().stream()
        .noneMatch(it ->
            agent.here().arrived().contains(it)
                || agent.other(it).present().hasStartedSince(failed.due())
                || agent.other(it).present().isBackUnregistered(cause, failed.due()));
  }

  /** Outside runs, an exception from before this wait may belong to other work. */
  boolean concernsThisWait(Instant threw, boolean passedOn) {
    if (agent.here().run().isPresent() || !threw.isBefore(agent.waitBegan())) {
      return true;
    }
    return agent.at().gather().isEmpty()
        && !passedOn
        && (agent.at().registry().isPhase(Scope.NONE, agent.here().syncId())
            || waiters().stream().anyMatch(it -> it.present().wasRunningAt(threw)));
  }

  /** Returns whether an agent that has left was started for other work than this wait. */
  boolean ranEarlier(Instant left) {
    List<MissingAgent> notRestarted =
        waiters().stream().filter(it -> !hasRejoined(it.id())).toList();
    // An agent may also have dropped out of a team that is still running.
    if (agent.at().gather().isPresent()
        || !left.isBefore(agent.waitBegan())
        || notRestarted.stream().anyMatch(it -> it.present().wasRunningAt(left))) {
      return false;
    }
    return notRestarted.size() < agent.here().arrived().size()
        || !isRecent(left, agent.waitBegan())
        || (waiters().stream().allMatch(it -> it.present().hasStartedSince(left))
            && agent.lastSeen().isPresent());
  }

  /**
   * Returns whether that is at least possible. The next run may start before the last agent of the
   * previous one has left, and a cleanup may have removed the sync points where it was seen.
   */
  boolean mayHaveRunEarlier(Instant left) {
    Set<String> arrived = agent.here().arrived();
    return !isRecent(left, agent.waitBegan())
        || (agent.past().lastSeen().isPresent()
            && waiters().stream().allMatch(it -> it.present().hasStartedSince(left)))
        || (!arrived.isEmpty() && arrived.stream().allMatch(this::hasRejoined));
  }

  private boolean hasRejoined(String waiter) {
    return agent.at().registry().hasRejoinedSinceWorkingWith(waiter, agent.id());
  }

  private List<MissingAgent> waiters() {
    return agent.here().arrived().stream().map(agent::other).toList();
  }
}
