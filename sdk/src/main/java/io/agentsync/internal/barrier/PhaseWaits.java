package io.agentsync.internal.barrier;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.Application;
import io.agentsync.internal.session.AgentLease;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.session.SyncFuture;
import io.agentsync.internal.synchronizer.OtherProjects;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.PhaseCall;
import io.agentsync.internal.syncpoint.PhaseState;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.report.TeamStanding;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The calls that a member of a team makes to the store, each retried for as long as that can help
 * (SP-23). This class is not thread-safe.
 */
public final class PhaseWaits {

  /** How long a JVM that is exiting may take to halt once it has withdrawn its arrivals. */
  private static final Duration TO_HALT = Duration.ofSeconds(3);

  final ScopeContext context;
  final AgentLease lease;
  private final String agent;
  private final Runnable requireOpen;
  private final Set<String> teams;
  private final BiConsumer<String, PhaseWaits> joining;
  private final BiConsumer<String, CompletableFuture<SyncResult>> begun;
  private final OwnName name;
  private volatile boolean cutShort;

  /**
   * A round of a phase that has completed.
   *
   * @param state what it has left behind; empty if the store has to be asked
   */
  record Passed(SyncResult result, Optional<PhaseState> state) {}

  /**
   * Prepares the calls of an agent.
   *
   * @param requireOpen throws if the agent has ended
   * @param joining receives the first phase of the team that the agent is about to join, and this
   *     object
   * @param begun receives each wait with its sync point, so that the agent's end can withdraw it
   */
  public PhaseWaits(
      ScopeContext context,
      String agent,
      Runnable requireOpen,
      AgentLease lease,
      BiConsumer<String, PhaseWaits> joining,
      BiConsumer<String, CompletableFuture<SyncResult>> begun) {
    this.context = context;
    this.agent = agent;
    this.requireOpen = requireOpen;
    this.lease = lease;
    this.teams = lease.teams();
    this.joining = joining;
    this.begun = begun;
    this.name = new OwnName(context, agent);
  }

  public String agent() {
    return agent;
  }

  /** Notes that the agent is a member of the team that begins with a phase. */
  void joinTeam(String firstPhase) {
    teams.add(firstPhase);
    joining.accept(firstPhase, this);
  }

  /** Lets the health check see that the agent is in a team, before any arrival shows it. */
  void noteNewTeam(List<String> phases) {
    Application team = new Application(phases, context.settings().timeout());
    context
        .handle()
        .present()
        .ifPresent(it ->
            it.agents().updates().noteNewTeam(AgentJournals.of(context.scope(), agent), team));
  }

  /** Lets the members and the reports see a guest's place. The write outlasts an outage. */
  void noteStanding(List<String> phases, TeamStanding standing, long round) {
    lease.noteStanding(new Application(phases, context.settings().timeout(), standing, round));
  }

  void leaveTeam(String firstPhase) {
    teams.remove(firstPhase);
  }

  /** Returns the first phase of another team that the agent is in. */
  Optional<String> teamOtherThan(String firstPhase) {
    return teams.stream().filter(it -> !it.equals(firstPhase)).findFirst();
  }

  /** Makes a call that does not wait for other agents. */
  <T> T retrying(Supplier<T> call) throws InterruptedException {
    for (Retries retries = retriesAt("the phases"); ; ) {
      try {
        requireOpen.run();
        return call.get();
      } catch (StoreException e) {
        retries.after(e);
      } catch (AgentSyncException e) {
        throw unlessHalted(e);
      }
    }
  }

  /** Throws if another process has taken the agent's name. */
  void requireOwnName() throws InterruptedException {
    retrying(() -> {
      name.require();
      return true;
    });
  }

  /** Throws if the agent's completed job belongs to another project (JOB-17). */
  void requireOwnProject(List<String> phases) throws InterruptedException {
    retrying(() -> {
      new OtherProjects(context).checkMember(agent, phases);
      return true;
    });
  }

  /**
   * Returns whether the latest wait was interrupted or withdrawn, or has not ended. Any thread may
   * ask.
   */
  public boolean isCutShort() {
    return cutShort;
  }

  /** Waits until a round of a phase has completed. */
  Passed meet(String phase, Set<String> awaited, PhaseCall call) throws InterruptedException {
    cutShort = true;
    try {
      Passed passed = attemptUntilCompleted(phase, awaited, call);
      cutShort = false;
      return passed;
    } catch (SyncFailedException | InvalidRequestException e) {
      cutShort = false;
      throw e;
    }
  }

  private Passed attemptUntilCompleted(String phase, Set<String> expected, PhaseCall call)
      throws InterruptedException {
    Retries retries = retriesAt(phase + " in round " + call.round());
    Runnable unmute = () -> {};
    Set<String> awaited = expected;
    try {
      while (true) {
        try {
          Passed passed = attempt(phase, awaited, call);
          SyncResult result = passed.result();
          if (result.success()) {
            retries.succeeded();
            return passed;
          }
          if (!isRepeatedAfter(result, call)) {
            throw new SyncFailedException(result, context.adviceOn(phase));
          }
          if (call.membership().isOfGuest()) {
            // The named members may have been restarted with another list.
            awaited = result.required();
          }
          // The session would otherwise log the cause again during every attempt.
          Runnable earlier = unmute;
          unmute = session().causeListeners().mute(context.point(phase));
          earlier.run();
          if (result.outcome() == SyncOutcome.TIMED_OUT) {
            // Members that pause for longer than they wait could miss each other forever.
            retries.resetInterval();
          }
          // The advice after an abort is to retry, which this loop does.
          boolean withAdvice = !retries.anyFailed() && result.outcome() != SyncOutcome.ABORTED;
          retries.after(reason(result, withAdvice));
        } catch (StoreException e) {
          retries.after(e);
        } catch (AgentSyncException e) {
          throw unlessHalted(e);
        }
      }
    } finally {
      unmute.run();
    }
  }

  /**
   * A team with guests also outlasts the abort that makes way for another list (SP-27). It is meant
   * for guests, but a named member may arrive just before it.
   */
  private static boolean isRepeatedAfter(SyncResult failed, PhaseCall call) {
    return PhaseAttempt.isRepeatedAfter(failed.outcome())
        || (!call.membership().guests().isEmpty()
            && failed.outcome() == SyncOutcome.ABORTED
            && failed.actor().equals(Optional.of(End.BY_LIBRARY))
            && !failed.canceled());
  }

  private Passed attempt(String phase, Set<String> awaited, PhaseCall call)
      throws InterruptedException {
    requireOpen.run();
    name.require();
    CompletableFuture<?>[] future = new CompletableFuture<?>[1];
    SyncResult result =
        new Barriers(context)
            .meetInRound(
                phase,
                agent,
                awaited,
                call,
                wait -> {
                  future[0] = wait;
                  begun.accept(phase, wait);
                });
    return new Passed(result, ((SyncFuture) future[0]).afterRound());
  }

  private static String reason(SyncResult failed, boolean withAdvice) {
    List<String> summary =
        failed.cause().map(it -> it.summary()).orElse(List.of(failed.outcome().name()));
    return withAdvice ? String.join(" ", summary) : summary.get(0);
  }

  /**
   * Holds an exception back while the JVM is exiting. A member's loop has no other way to end, so
   * an ordinary SIGTERM would print a stack trace whenever this thread was faster than the halt.
   */
  private AgentSyncException unlessHalted(AgentSyncException failure) throws InterruptedException {
    if (context.handle().isJvmExiting()) {
      Threads.pauseInterruptibly(TO_HALT);
    }
    return failure;
  }

  private Retries retriesAt(String place) {
    return new Retries(agent, context.scope().inLog(place), context.timeForReaders(), this::claim);
  }

  /** Returns whether this member logs an event, for all members in this process that it affects. */
  boolean claim(List<?> event) {
    StoreSession session = context.handle().present().orElse(null);
    return session == null
        || session
            .causeListeners()
            .news()
            .claim(agent, List.of(context.scope(), event), context.timeForReaders().now().wall());
  }

  private StoreSession session() {
    return context.session();
  }
}
