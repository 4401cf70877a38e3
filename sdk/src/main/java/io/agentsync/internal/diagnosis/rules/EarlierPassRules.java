package io.agentsync.internal.diagnosis.rules;

import io.agentsync.internal.diagnosis.facts.TrackRecord.Pass;
import io.agentsync.internal.diagnosis.facts.TrackRecord.Usage;
import io.agentsync.internal.diagnosis.reason.EarlierPass;
import io.agentsync.internal.diagnosis.reason.EarlierPass.BeforeRestart;
import io.agentsync.internal.diagnosis.reason.EarlierPass.WithOldTeam;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.NameList;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RunningAgent;
import io.agentsync.internal.syncpoint.Generation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Rules for an agent that has passed a barrier, and may not expect to meet there again. */
final class EarlierPassRules {

  private EarlierPassRules() {}

  /** Returns the pass to mention beside a reason. A team meets at its phases in every round. */
  static Optional<EarlierPass> of(MissingAgent agent, Reason own) {
    boolean running = own instanceof RunningAgent;
    Pass pass = running || own instanceof Left ? lastPass(agent) : null;
    if (pass == null || agent.at().isPhase()) {
      return Optional.empty();
    }
    Optional<EarlierPass> withOldTeam = withOldTeam(agent, pass);
    return withOldTeam.isEmpty() && running ? beforeRestart(agent, pass) : withOldTeam;
  }

  /**
   * Applies if the agent has passed the latest completed generation, whose team lacked some of the
   * waiting agents, and has not been restarted since.
   */
  private static Optional<EarlierPass> withOldTeam(MissingAgent agent, Pass pass) {
    Generation last = usage(agent).lastCompleted().orElse(null);
    if (last == null || !last.arrived().contains(agent.id()) || agent.lastPass().isEmpty()) {
      return Optional.empty();
    }
    List<String> lacked =
        agent.here().arrived().stream().filter(it -> !last.spec().required().contains(it)).toList();
    return lacked.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new WithOldTeam(agent.here().syncId(), pass.completed(), NameList.of(lacked)));
  }

  /**
   * Applies if the agent has passed here once since its start, has arrived nowhere since, and every
   * waiting agent has been restarted since. In a run, a restarted agent gets that outcome again.
   *
   * <p>The cause states both facts, and advises a restart of the team if it meets only once. A
   * cleanup hides the evidence, and so does the clean stop of an unregistered agent.
   */
  private static Optional<EarlierPass> beforeRestart(MissingAgent agent, Pass pass) {
    Set<String> waiting = agent.here().arrived();
    boolean applies =
        agent.here().run().isEmpty()
            && !waiting.isEmpty()
            && agent.present().isItsOnlyPass(pass)
            && agent.past().lastSeen().filter(it -> it.at().isAfter(pass.at())).isEmpty()
            && waiting.stream().allMatch(it -> wasRestartedSince(pass, agent.other(it)));
    return applies
        ? Optional.of(
            new BeforeRestart(agent.here().syncId(), pass.completed(), NameList.of(waiting)))
        : Optional.empty();
  }

  private static boolean wasRestartedSince(Pass pass, MissingAgent waiter) {
    Pass own = lastPass(waiter);
    return own != null
        && own.completed().equals(pass.completed())
        && waiter.present().wasRestartedAfter(own);
  }

  private static @Nullable Pass lastPass(MissingAgent agent) {
    return usage(agent).latest().get(agent.id());
  }

  private static Usage usage(MissingAgent agent) {
    return agent.at().past().usage();
  }
}
