package io.agentsync.internal.syncpoint;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.SyncResult;

/**
 * Ends an {@link ArriveOperation} with the result {@code MISMATCH}. The session adds the advice.
 */
public final class RefusedArrival extends AgentSyncException {
  private static final long serialVersionUID = 1L;

  private final transient JoinRequest request;
  private final transient SyncResult result;

  RefusedArrival(JoinRequest request, SyncResult result) {
    super(result.reason().orElseThrow());
    this.request = request;
    this.result = result;
  }

  public JoinRequest request() {
    return request;
  }

  public SyncResult result() {
    return result;
  }
}
