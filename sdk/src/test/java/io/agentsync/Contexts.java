package io.agentsync;

import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Scope;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Gives the tests in other packages what only this package can reach. */
public final class Contexts {

  private Contexts() {}

  public static ScopeContext of(AgentSynchronizer synchronizer) {
    return synchronizer.context;
  }

  /** Opens a synchronizer on a store of the test's own. */
  public static AgentSynchronizer synchronizer(
      JournalStore store, Scope scope, Supplier<Audience> audience, SynchronizerBuilder settings) {
    return new AgentSynchronizer(store, scope, audience, settings);
  }

  public static String roleOf(SynchronizedAgent agent) {
    return agent.role();
  }

  public static String describe(StoreLocation found, Path from) {
    return found.describe(found, from);
  }
}
