package io.agentsync;

import io.agentsync.internal.synchronizer.ScopeContext;

/** Gives the tests of the internal packages the context of a synchronizer. */
public final class Contexts {

  private Contexts() {}

  public static ScopeContext of(AgentSynchronizer synchronizer) {
    return synchronizer.context;
  }
}
