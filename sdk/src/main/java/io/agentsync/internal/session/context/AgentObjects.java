package io.agentsync.internal.session.context;

import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.model.text.Scope;
import java.util.Map;

/**
 * Remembers the latest names for which this process has created a {@code SynchronizedAgent}, even
 * if it never executes them (SP-21). This class is thread-safe.
 */
public final class AgentObjects {

  private static final Map<Name, Boolean> NAMES = RecentlyUsed.map();

  private record Name(String store, Scope scope, String agent) {}

  private AgentObjects() {}

  public static void add(String store, Scope scope, String agent) {
    NAMES.put(new Name(store, scope, agent), true);
  }

  public static boolean contains(String store, Scope scope, String agent) {
    return NAMES.containsKey(new Name(store, scope, agent));
  }
}
