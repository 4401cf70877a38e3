package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.Facts;
import io.agentsync.internal.diagnosis.facts.Facts.SessionProcess;
import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.Timing;
import io.agentsync.internal.diagnosis.reason.Work;
import io.agentsync.internal.diagnosis.rules.LastSeenIndex.LastSeen;
import java.util.Optional;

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
    if (state == LastProcess.KILLED
        && !agent.lastSeenIndex().sharesSessionWithWaiters(seen, agent)) {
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
}
