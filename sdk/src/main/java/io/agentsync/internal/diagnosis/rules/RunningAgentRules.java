package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.diagnosis.reason.Alarm;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.RunningAgent.ExecEnded;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NeedsPerson;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NoHeartbeat;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Stuck;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.reason.Timing;
import io.agentsync.internal.diagnosis.reason.Work;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.registry.Registration;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Sleeps;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules for an agent that is running, or may be, but has not arrived. */
final class RunningAgentRules {

  private RunningAgentRules() {}

  /** Applies if the agent's process is suspended, for example by Ctrl-Z. */
  static Optional<Absence> suspended(MissingAgent agent) {
    return agent
        .registered()
        .filter(agent.at().registry()::isStopped)
        .map(info -> agent.error(StoredReasons.suspended(agent.sign(info))));
  }

  /** Applies if the agent's {@code exec} has ended, and its command cannot be seen. */
  static Optional<Absence> execEnded(MissingAgent agent) {
    return agent
        .registered()
        .filter(agent.at().registry()::hasLostItsExec)
        .map(info -> agent.warning(new ExecEnded(agent.sign(info))));
  }

  /** Applies if the agent has asked a person for a permission or an answer. */
  static Optional<Absence> needsPerson(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.needs().isPresent())
        .map(info ->
            agent.because(
                new NeedsPerson(
                    info.needs(),
                    LastSign.of(info).withTime(info.needsSince().orElse(info.lastSeen()))),
                agent.here().arrived().isEmpty() ? Severity.INFO : Severity.ERROR));
  }

  /** Applies if there is a reason for an {@link Alarm} about the agent's progress. */
  static Optional<Absence> stuck(MissingAgent agent) {
    return ProgressRules.of(agent)
        // If nothing but the pause is known, the missing heartbeats say more.
        .filter(it -> it.agent().liveness() != Liveness.SUSPECT || it.known().thread().isPresent())
        .flatMap(ProgressRules::alarm)
        .map(alarm -> agent.because(new Stuck(alarm, work(agent)), alarm.severity()));
  }

  /** Applies if the agent has sent no heartbeat for so long that it is suspect. */
  static Optional<Absence> silent(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.SUSPECT)
        .map(info -> agent.warning(noHeartbeat(agent, info)));
  }

  /** Applies if the agent has missed a few heartbeats, which is no reason for an alarm yet. */
  static Optional<Absence> heartbeatIsLate(MissingAgent agent) {
    return agent
        .registered()
        .filter(info -> info.liveness() == Liveness.LATE)
        .map(info -> agent.info(noHeartbeat(agent, info)));
  }

  /** The length of the silence leaves out a sleep, as the agent's liveness does. */
  private static NoHeartbeat noHeartbeat(MissingAgent agent, AgentInfo info) {
    Work work = work(agent);
    Sleeps sleeps = Sleeps.between(agent.at().registry().moments(agent.id()), agent.at().moment());
    return new NoHeartbeat(
        work.withSign(work.sign().withTime(sleeps.skipSince(info.lastSeen()))),
        writtenSinceItsHeartbeat(agent, info));
  }

  private static Optional<Instant> writtenSinceItsHeartbeat(MissingAgent agent, AgentInfo info) {
    Facts.Registry registry = agent.at().registry();
    if (registry.registration(agent.id()).filter(Registration::sendsItsOwnHeartbeats).isEmpty()) {
      return Optional.empty();
    }
    return Stream.concat(
            agent.lastStart().map(it -> it.lastStatus().wall()).stream(),
            agent.lastSeen().map(LastSeen::at).stream())
        .filter(info.lastSeen()::isBefore)
        .max(Comparator.naturalOrder());
  }

  /** Applies to any other registered agent. */
  static Optional<Absence> running(MissingAgent agent) {
    return agent.registered().map(info -> agent.info(new Busy(Timing.IN_TIME, work(agent))));
  }

  /**
   * Applies if the agent is not registered, but has used a sync point. Only the process of that
   * arrival is known, and the agent may be running in another.
   */
  static Optional<Absence> seenElsewhere(MissingAgent agent) {
    return agent.past().lastWait().map(seen -> after(seen, agent));
  }

  private static Absence after(LastSeen seen, MissingAgent agent) {
    Facts at = agent.at();
    SessionProcess process = agent.processAt(seen);
    // A process that never met the waiting ones may belong to an earlier start of the team.
    boolean killed = process.state() == LastProcess.KILLED && agent.metWaitersAt(seen);
    LastProcess state =
        process.state() == LastProcess.KILLED && !killed ? LastProcess.ENDED : process.state();
    boolean advancing =
        !killed && ProgressRules.isRecent(at.skipSleep(seen.moment()), agent.id(), at);
    LastSign sign =
        seen.sign().withProcess(process.label().filter(any -> state != LastProcess.ENDED));
    Work work = Work.of(sign, advancing ? Activity.ADVANCING : Activity.UNKNOWN).with(state);
    return agent.because(new Busy(Timing.IN_TIME, work), killed ? Severity.WARNING : Severity.INFO);
  }

  private static Work work(MissingAgent agent) {
    AgentInfo info = agent.registered().orElseThrow();
    LastSign sign = agent.sign(info).withStart(info.registeredAt());
    return ProgressRules.of(agent).map(it -> it.work(sign)).orElse(Work.of(sign, Activity.UNKNOWN));
  }
}
