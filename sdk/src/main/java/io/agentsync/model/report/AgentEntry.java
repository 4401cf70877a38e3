package io.agentsync.model.report;

import io.agentsync.model.AgentInfo;
import io.agentsync.model.text.Scope;

/**
 * A registered agent, with the job that owns it.
 *
 * @param scope the job, or {@link Scope#NONE}
 * @param canceled whether that job was canceled
 * @param worksIn the job or run for which it was registered, or {@link Scope#NONE}
 */
public record AgentEntry(AgentInfo info, Scope scope, boolean canceled, Scope worksIn) {

  public AgentEntry(AgentInfo info, Scope scope, boolean canceled) {
    this(info, scope, canceled, scope);
  }

  /** Returns an agent outside any job. */
  public static AgentEntry of(AgentInfo info) {
    return new AgentEntry(info, Scope.NONE, false);
  }

  public ScopedName name() {
    return new ScopedName(info.agentId(), scope);
  }
}
