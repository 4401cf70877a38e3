package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.AgentExit;
import io.agentsync.internal.diagnosis.reason.EndedAgent.CrashLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Death;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ExitLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Rules for an agent that is restarted again and again, and so looks healthy most of the time. Its
 * cause is {@code DIED} or {@code LEFT}, even while it is running.
 */
final class CrashLoopRules {

  /** One crash followed by a restart is an ordinary retry. */
  private static final int FEWEST_CRASHES = 2;

  /** An exit may be intended, so it takes more of them to make a pattern. */
  private static final int FEWEST_EXITS = 3;

  /** To recover, an agent must run for 30 s, and this many times as long as any earlier attempt. */
  private static final int RECOVERY_FACTOR = 3;

  private CrashLoopRules() {}

  /** Applies if the agent has crashed several times during this wait, and has not recovered. */
  static Optional<Absence> keepsCrashing(MissingAgent agent, Absence own) {
    List<AgentExit> crashes = exits(agent).stream().filter(AgentExit::crashed).toList();
    if (own.reason() instanceof Death death) {
      // A death without an exit code is not recorded until the next restart.
      int count = crashes.size() + (death instanceof Exited || isIdleWorker(agent) ? 0 : 1);
      return count < FEWEST_CRASHES
          ? Optional.empty()
          : Optional.of(agent.error(new CrashLoop(count, death, Optional.empty())));
    }
    if (crashes.size() < FEWEST_CRASHES) {
      return Optional.empty();
    }
    AgentExit last = crashes.getLast();
    Death death =
        last.code().isPresent()
            ? new Exited(last.code().get(), sign(last), Optional.empty(), last.detail())
            : new Died(last.detail().errorLine(), sign(last), Optional.empty());
    return restart(agent, own, crashes)
        .map(start -> agent.warning(new CrashLoop(crashes.size(), death, Optional.of(start))));
  }

  /**
   * Applies if several processes in a row have left without arriving anywhere. That is how a crash
   * looks if the JVM closes the agent on its way out.
   */
  static Optional<Absence> keepsExiting(MissingAgent agent, Absence own) {
    Instant lastArrival = agent.past().lastSeen().map(seen -> seen.at()).orElse(Instant.MIN);
    List<AgentExit> exits =
        exits(agent).stream()
            .filter(exit -> !exit.crashed() && exit.began().isAfter(lastArrival))
            .toList();
    if (exits.size() < FEWEST_EXITS) {
      return Optional.empty();
    }
    if (own.reason() instanceof Left left) {
      return Optional.of(agent.warning(new ExitLoop(exits.size(), left.sign(), Optional.empty())));
    }
    LastSign last = sign(exits.getLast());
    return restart(agent, own, exits)
        .map(start -> agent.warning(new ExitLoop(exits.size(), last, Optional.of(start))));
  }

  private static boolean isIdleWorker(MissingAgent agent) {
    return agent.at().gather().isPresent()
        && agent.registered().filter(it -> it.status() == AgentStatus.INACTIVE).isPresent();
  }

  private static LastSign sign(AgentExit exit) {
    return LastSign.NONE.withStart(exit.began()).withTime(exit.ended());
  }

  private static List<AgentExit> exits(MissingAgent agent) {
    List<AgentExit> exits = agent.past().exitsDuringThisWait();
    boolean elsewhere =
        !exits.isEmpty()
            && GatherRules.hasNotStarted(agent)
            && GatherRules.workInAnotherRun(agent).isPresent();
    return elsewhere ? List.of() : exits;
  }

  /** Returns when the agent was restarted, if nothing else is wrong and it may well exit again. */
  private static Optional<Instant> restart(MissingAgent agent, Absence own, List<AgentExit> exits) {
    if (own.urgent()
        && !(own.reason() instanceof FailsRepeatedly || own.reason() instanceof TimeoutTooShort)) {
      return Optional.empty();
    }
    Duration recovery =
        exits.stream()
            .map(exit -> Duration.between(exit.began(), exit.ended()).multipliedBy(RECOVERY_FACTOR))
            .reduce(Present.REACTION, (one, other) -> one.compareTo(other) > 0 ? one : other);

    return agent
        .registered()
        .map(AgentInfo::registeredAt)
        .filter(start -> Duration.between(start, agent.at().now()).compareTo(recovery) < 0);
  }
}
