package io.agentsync.cli.testing;

import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Opens a directory with a session of its own, as another process would, and counts the calls of
 * all such clients in this JVM.
 */
public final class CountingEngine implements JournalEngine {

  /** These calls do not reach the store. */
  private static final Set<String> FREE =
      Set.of(
          "name",
          "place",
          "durability",
          "onOneMachine",
          "serverClock",
          "reachedEnd",
          "damage",
          "close",
          "equals",
          "hashCode",
          "toString");

  private static final Map<String, Integer> COUNTS = new TreeMap<>();

  /** Returns a location for one client. */
  public static String location(Path directory) {
    return "counting://" + UUID.randomUUID() + directory.toUri().getRawPath();
  }

  /** Returns the calls since the last time, by the kind of journal and the method. */
  public static synchronized Map<String, Integer> takeCounts() {
    Map<String, Integer> taken = new TreeMap<>(COUNTS);
    COUNTS.clear();
    return taken;
  }

  /** Returns one of those numbers so far. */
  public static synchronized int count(String what) {
    return COUNTS.getOrDefault(what, 0);
  }

  private static synchronized void add(String what, int more) {
    COUNTS.merge(what, more, Integer::sum);
  }

  @Override
  public String scheme() {
    return "counting";
  }

  @Override
  public JournalStore open(String location, Durability durability) {
    Path directory = Path.of(URI.create("file://" + URI.create(location).getRawPath()));
    JournalStore store = Engines.open(directory.toString(), durability);
    return (JournalStore) wrap(store, store.getClass().getInterfaces(), location);
  }

  private static Object wrap(Object target, Class<?>[] types, String location) {
    return Proxy.newProxyInstance(
        CountingEngine.class.getClassLoader(),
        types,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "location" -> location;
              case "withShortTimeout" -> proxy;
              default -> wrapped(call(target, method, arguments), location);
            });
  }

  private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments)
      throws Throwable {
    Object result;
    try {
      result = method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    if (!FREE.contains(method.getName())) {
      Object first = arguments == null ? null : arguments[0];
      Object subject = target instanceof Journal journal ? journal.name() : first;
      String kind = subject instanceof JournalName name ? name.space().kind() : "store";
      add(kind + " " + method.getName(), 1);
      Object read = result instanceof Journal.AppendResult it ? it.entries() : result;
      if (target instanceof Journal && read instanceof List<?> entries) {
        add(kind + " records read", entries.size());
      }
    }
    return result;
  }

  private static @Nullable Object wrapped(@Nullable Object result, String location) {
    if (result instanceof Journal) {
      return wrap(result, new Class<?>[] {Journal.class}, location);
    }
    return result instanceof Optional<?> found ? found.map(it -> wrapped(it, location)) : result;
  }
}
