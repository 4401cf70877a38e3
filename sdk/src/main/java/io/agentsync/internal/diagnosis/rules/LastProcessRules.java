package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.Timing;
import io.agentsync.internal.diagnosis.reason.Work;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import io.agentsync.internal.syncpoint.Generation;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Rules for an unregistered agent, of which only the session of its last arrival is known. */
final class LastProcessRules {

  private LastProcessRules() {}

  /** Applies if the agent is not registered, but has used a sync point. */
  static Optional<Absence> seenElsewhere(MissingAgent agent) {
    return agent.lastWait().map(seen -> after(seen, agent));
  }

  private static Absence after(LastSeen seen, MissingAgent agent) {
    Facts at = agent.at();
    SessionProcess process =
        seen.sessionOf(agent.id()).map(at.registry()::processOf).orElse(SessionProcess.UNKNOWN);
    LastProcess state = process.state();
    if (state == LastProcess.KILLED && !hasMetAWaitingSession(seen, agent)) {
      // It may belong to an earlier start of the team.
      state = LastProcess.GONE;
    }
    boolean killed = state == LastProcess.KILLED;
    boolean advancing =
        !killed && ProgressRules.isRecent(at.skipSleep(seen.moment()), agent.id(), at);
    Work work = Work.of(seen.sign(), advancing ? Activity.ADVANCING : Activity.UNKNOWN).with(state);
    if (state != LastProcess.GONE) {
      work = work.withSign(work.sign().withProcess(process.label()));
    }
    Busy reason = new Busy(Timing.IN_TIME, work);
    return killed ? agent.warning(reason) : agent.info(reason);
  }

  private static boolean hasMetAWaitingSession(LastSeen seen, MissingAgent agent) {
    Set<String> dead = agent.at().diedWaiting();
    Set<String> waiting =
        agent.generation().map(Generation::claims).stream()
            .flatMap(claims -> claims.stream())
            .filter(claim -> !dead.contains(claim.agent()))
            .flatMap(claim -> claim.session().stream())
            .collect(Collectors.toSet());
    return seen.sessions().values().stream().flatMap(Optional::stream).anyMatch(waiting::contains);
  }
}
