package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.reason.EndedAgent.CrashLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Death;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ExitLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
    List<Start> crashes =
        new ArrayList<>(ends(agent).stream().filter(CrashLoopRules::hasCrashed).toList());
    if (own.reason() instanceof Death death) {
      agent.lastStart().ifPresent(crashes::remove);
      int latest = isIdle(agent) ? 0 : 1;
      return withoutExits(crashes) + latest < FEWEST_CRASHES
          ? Optional.empty()
          : Optional.of(
              agent.error(new CrashLoop(crashes.size() + latest, death, Optional.empty())));
    }
    if (withoutExits(crashes) < FEWEST_CRASHES) {
      return Optional.empty();
    }
    Start last = crashes.getLast();
    Optional<Long> code = last.last().exitCode();
    Death death =
        code.isPresent()
            ? new Exited(code.get(), sign(last), Optional.empty(), last.errorDetail())
            : new Died(
                last.thrown().flatMap(it -> it.detail().errorLine()), sign(last), Optional.empty());
    return restart(agent, own, crashes)
        .map(start -> agent.warning(new CrashLoop(crashes.size(), death, Optional.of(start))));
  }

  /**
   * Applies if several processes in a row have left without arriving anywhere. That is how a crash
   * looks if the JVM closes the agent on its way out.
   */
  static Optional<Absence> keepsExiting(MissingAgent agent, Absence own) {
    Instant lastArrival = agent.past().lastSeen().map(seen -> seen.at()).orElse(Instant.MIN);
    List<Start> exits =
        ends(agent).stream().filter(it -> isExit(it) && it.from().isAfter(lastArrival)).toList();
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

  /**
   * A gather reports the exceptions of its own workers. A process that is gone without having
   * arrived has not done its work, whatever its exit code was.
   */
  private static boolean hasCrashed(Start start) {
    return start.ending() instanceof Ending.Replaced it
        ? it.gone()
        : start.ending().isCrash() && (start.gather().isEmpty() || start.thrown().isEmpty());
  }

  /** {@code System.exit} may be intended, so it does not make a crash loop here. */
  private static long withoutExits(List<Start> crashes) {
    return crashes.stream().filter(it -> !(it.ending() instanceof Ending.Exited)).count();
  }

  /** A command that leaves by itself has succeeded. A Java agent may be closed by a failing JVM. */
  private static boolean isExit(Start start) {
    Registration last = start.last();
    boolean inSession =
        last.session().isPresent()
            && !(last.status() == AgentStatus.INACTIVE
                && last.profile().metadata().containsKey(AgentInfo.QUEUED));
    return switch (start.ending()) {
      case Ending.Stopped _, Ending.Exited _ -> inSession || last.session().isEmpty();
      case Ending.Finished _, Ending.PassedOn _ -> inSession;
      case Ending.Removed it -> inSession && !it.isCrash();
      case Ending.Failed it -> it.thrown().isPresent() && start.gather().isPresent();
      case Ending.Running _, Ending.Died _, Ending.Replaced _ -> false;
    };
  }

  private static boolean isIdle(MissingAgent agent) {
    return agent.registered().filter(it -> it.status() == AgentStatus.INACTIVE).isPresent();
  }

  private static LastSign sign(Start start) {
    return LastSign.NONE.withStart(start.from()).withTime(start.endedBy());
  }

  private static List<Start> ends(MissingAgent agent) {
    List<Start> exits = agent.past().endedDuringThisWait();
    boolean elsewhere =
        !exits.isEmpty()
            && GatherRules.hasNotStarted(agent)
            && GatherRules.workInAnotherRun(agent).isPresent();
    return elsewhere ? List.of() : exits;
  }

  /** Returns when the agent was restarted, if nothing else is wrong and it may well exit again. */
  private static Optional<Instant> restart(MissingAgent agent, Absence own, List<Start> exits) {
    if (own.urgent()
        && !(own.reason() instanceof FailsRepeatedly || own.reason() instanceof TimeoutTooShort)) {
      return Optional.empty();
    }
    Duration recovery =
        exits.stream()
            .map(
                exit -> Duration.between(exit.from(), exit.endedBy()).multipliedBy(RECOVERY_FACTOR))
            .reduce(Present.REACTION, (one, other) -> one.compareTo(other) > 0 ? one : other);

    return agent
        .registered()
        .map(AgentInfo::registeredAt)
        .filter(start -> Duration.between(start, agent.at().now()).compareTo(recovery) < 0);
  }
}
