package io.agentsync.model.report;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.text.Scope;
import java.util.List;
import java.util.Optional;

/**
 * A registered agent, with the job that owns it.
 *
 * @param scope the job, or {@link Scope#NONE}
 * @param canceled whether that job was canceled
 * @param worksIn the job or run for which it was registered, or {@link Scope#NONE}
 * @param stopped whether it is a command that was stopped cleanly; its status is then INACTIVE
 * @param together whether it runs under {@code Agents.executeAll}
 * @param application present if it is running, and is waiting to join a team as a guest
 * @param guest present if it is or was a guest
 */
public record AgentEntry(
    AgentInfo info,
    Scope scope,
    boolean canceled,
    Scope worksIn,
    boolean stopped,
    boolean together,
    Optional<GuestApplication> application,
    Optional<GuestPlace> guest) {

  public AgentEntry with(AgentInfo other) {
    return new AgentEntry(other, scope, canceled, worksIn, stopped, together, application, guest);
  }

  public AgentEntry workingIn(Scope other) {
    return new AgentEntry(info, scope, canceled, other, stopped, together, application, guest);
  }

  /**
   * Returns whether it was told to end, so that its status and liveness are no reason for an alarm.
   */
  public boolean calledOff() {
    return canceled || stopped;
  }

  public ScopedName name() {
    return new ScopedName(info.agentId(), scope);
  }

  /** Returns whether it is a guest without which its team has continued. */
  public boolean isDropped(List<Team> teams) {
    return guest
        .filter(
            it -> it.isDropped(info.agentId(), worksIn, info.liveness() == Liveness.DEAD, teams))
        .isPresent();
  }

  /** Returns whether the agent has failed or stopped responding. */
  public boolean isUnhealthy() {
    return !calledOff()
        && (info.status() == AgentStatus.ERROR
            || info.liveness() == Liveness.DEAD
            || info.liveness() == Liveness.SUSPECT);
  }
}
