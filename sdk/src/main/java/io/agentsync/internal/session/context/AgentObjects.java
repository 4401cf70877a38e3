package io.agentsync.internal.session.context;

import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.model.text.Scope;
import java.util.Map;

/**
 * Remembers the latest names for which this process has created a {@code SynchronizedAgent}, even
 * if it never executes them (SP-21, SP-26). A name outlasts its object, because no outcome may
 * depend on the garbage collector. This class is thread-safe.
 */
public final class AgentObjects {

  private static final Map<Name, Boolean> NAMES = RecentlyUsed.map();

  /** Kept apart, so that the names in jobs cannot displace a name on which an outcome depends. */
  private static final Map<Name, Boolean> IN_RUNS = RecentlyUsed.map();

  private record Name(String store, Scope scope, String agent) {}

  private AgentObjects() {}

  public static void add(String store, Scope scope, String agent) {
    namesIn(scope).put(new Name(store, scope, agent), true);
  }

  public static boolean contains(String store, Scope scope, String agent) {
    return namesIn(scope).containsKey(new Name(store, scope, agent));
  }

  private static Map<Name, Boolean> namesIn(Scope scope) {
    return scope.run().isEmpty() ? NAMES : IN_RUNS;
  }
}
