package io.agentsync.internal.registry;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An agent's part in one job or run. Its latest registration there says how it has ended, because a
 * restart makes up for an earlier failure.
 *
 * @param scope the job or run, or {@link Scope#NONE} for what the agent has done outside them
 * @param periods its registrations there, oldest first; never empty
 * @param info the agent as it is now, if it is still registered there
 */
public record JobAgent(
    String name, Scope scope, List<RegistrationPeriod> periods, Optional<AgentInfo> info) {

  /**
   * Divides an agent's registrations among the jobs or runs that they were made for.
   *
   * @param registry the job that owns the agent, or {@link Scope#NONE} if all runs share it
   * @param info the agent as it is now, if it is registered
   */
  public static List<JobAgent> of(
      String name, Scope registry, List<RegistrationPeriod> periods, Optional<AgentInfo> info) {
    Map<Scope, List<RegistrationPeriod>> byScope = new LinkedHashMap<>();
    for (RegistrationPeriod period : periods) {
      Scope scope = registry.isJob() ? registry : Scope.ofRun(period.run());
      byScope.computeIfAbsent(scope, any -> new ArrayList<>()).add(period);
    }
    List<JobAgent> parts = new ArrayList<>();
    byScope.forEach((scope, own) ->
        parts.add(new JobAgent(name, scope, own, info.filter(any -> own.getLast().current()))));
    return parts;
  }

  public RegistrationPeriod latest() {
    return periods.getLast();
  }

  public Ending ending() {
    return latest().ending(info);
  }

  /**
   * Returns whether it is silent only in that it has not sent a heartbeat since its last record.
   */
  public boolean lacksOnlyHeartbeats() {
    AgentInfo agent = info.orElse(null);
    return agent != null
        && agent.liveness() == Liveness.SUSPECT
        && latest().last().sendsItsOwnHeartbeats()
        && latest().changes().stream().anyMatch(it -> it.at().wall().isAfter(agent.lastSeen()));
  }

  public int deathsInARow() {
    return RegistrationPeriod.deathsInARow(periods, info);
  }

  /** Returns the last time at which the agent is known to have been at work. */
  public Instant lastSign() {
    return latest().lastSign(info);
  }
}
