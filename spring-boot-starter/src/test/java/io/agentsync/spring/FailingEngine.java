package io.agentsync.spring;

import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Opens {@code failing://x} as {@code memory://x}, with a switch for an outage. */
public final class FailingEngine implements JournalEngine {

  private static final Set<String> FAILING = Set.of("openSession", "create", "open", "readAll");

  static final AtomicReference<@Nullable StoreException> ERROR = new AtomicReference<>();

  @Override
  public String scheme() {
    return "failing";
  }

  @Override
  public JournalStore open(String location, Durability durability) {
    JournalStore store = Engines.open(location.replace("failing:", "memory:"), durability);
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          StoreException now = ERROR.get();
          if (now != null && FAILING.contains(method.getName())) {
            throw now;
          }
          try {
            return method.invoke(store, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return (JournalStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {JournalStore.class}, handler);
  }
}
