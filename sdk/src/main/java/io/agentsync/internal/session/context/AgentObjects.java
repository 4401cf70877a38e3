package io.agentsync.internal.session.context;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Knows for which names this process holds a {@code SynchronizedAgent}, even if it never executes
 * them (SP-26). It keeps no agent from being collected. This class is thread-safe.
 */
public final class AgentObjects {

  /** An entry lasts as long as an agent refers to its key. */
  private static final Map<Name, WeakReference<Name>> NAMES = new WeakHashMap<>();

  private record Name(String store, String agent) {}

  private AgentObjects() {}

  /** Returns an object that keeps a name known for as long as it is reachable. */
  public static synchronized Object hold(String store, String agent) {
    Name name = new Name(store, agent);
    WeakReference<Name> entry = NAMES.get(name);
    Name known = entry == null ? null : entry.get();
    if (known != null) {
      return known;
    }
    // Otherwise, the entry would keep a key that is about to be collected.
    NAMES.remove(name);
    NAMES.put(name, new WeakReference<>(name));
    return name;
  }

  public static synchronized boolean contains(String store, String agent) {
    return NAMES.containsKey(new Name(store, agent));
  }
}
