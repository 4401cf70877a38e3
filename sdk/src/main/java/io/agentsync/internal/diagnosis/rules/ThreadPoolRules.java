package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.Guess;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.AwaitingThread;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rules for an agent that may be queued behind the agents that are waiting for it. A pool's queue
 * cannot be seen, so these rules add a hint and never raise an alarm.
 */
final class ThreadPoolRules {

  /** Bounds the samples that are read for a large team. Its agents usually share one pool. */
  private static final int MOST_WAITERS = 10;

  /** The calls in which a thread waits for the tasks that it has submitted. */
  private static final Pattern AWAITS_TASKS =
      Pattern.compile(".*\\.(get|join|take|await|awaitTermination|invokeAll|invokeAny|close)");

  private ThreadPoolRules() {}

  /**
   * Applies if waiting agents occupy threads of a pool, and the agent has either not been seen, or
   * was registered in their process and has not run.
   */
  static Optional<Guess> mayBeQueued(MissingAgent agent, Reason own) {
    Optional<AgentInfo> registered = agent.registered();
    boolean hasNotRun =
        registered
            .map(info -> info.active() && hasNotRun(agent, info))
            .orElse(own instanceof Unstarted);
    if (!hasNotRun || own instanceof AwaitingThread) {
      return Optional.empty();
    }
    return agent.here().arrived().stream()
        .limit(MOST_WAITERS)
        .map(agent::other)
        .filter(waiter -> registered.isEmpty() || isInProcessOf(waiter, registered.get()))
        .flatMap(waiter -> thread(waiter).stream())
        .filter(thread -> thread.state() == State.AT_SYNC_POINT)
        .flatMap(thread -> thread.pool().stream())
        .findFirst()
        .map(Guess.Kind.IN_POOL::about);
  }

  private static boolean isInProcessOf(MissingAgent waiter, AgentInfo missing) {
    return missing.process().isPresent()
        && waiter.registered().flatMap(AgentInfo::process).equals(missing.process());
  }

  /** The thread of such an agent is still the one that registered it and submitted its task. */
  private static boolean hasNotRun(MissingAgent agent, AgentInfo info) {
    return info.lastAction().isEmpty()
        && agent.lastSeen().isEmpty()
        && thread(agent).filter(ThreadPoolRules::hasHandedOver).isPresent();
  }

  private static boolean hasHandedOver(ThreadEvidence thread) {
    return thread.state() == State.ENDED
        || (thread.state() == State.WAITING
            && thread.pool().isEmpty()
            && thread.call().filter(AWAITS_TASKS.asMatchPredicate()).isPresent());
  }

  private static Optional<ThreadEvidence> thread(MissingAgent agent) {
    return agent.at().registry().activity(agent.id()).flatMap(AgentActivity::thread);
  }
}
