package io.agentsync.internal.session.context;

import io.agentsync.internal.view.RecentlyUsed;
import java.util.Map;

/**
 * Remembers the latest names for which this process has created a {@code SynchronizedAgent}, even
 * if it never executes them (SP-26). A name outlasts its object, because no outcome may depend on
 * the garbage collector. This class is thread-safe.
 */
public final class AgentObjects {

  private static final Map<Name, Boolean> NAMES = RecentlyUsed.map();

  private record Name(String store, String agent) {}

  private AgentObjects() {}

  public static void add(String store, String agent) {
    NAMES.put(new Name(store, agent), true);
  }

  public static boolean contains(String store, String agent) {
    return NAMES.containsKey(new Name(store, agent));
  }
}
