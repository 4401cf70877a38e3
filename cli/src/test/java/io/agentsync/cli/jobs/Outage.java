package io.agentsync.cli.jobs;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Makes a directory store fail for one synchronizer. */
final class Outage {

  private static final Set<String> LOCAL =
      Set.of(
          "close",
          "name",
          "place",
          "location",
          "onOneMachine",
          "holdsLargeResults",
          "withShortTimeout");

  private volatile boolean failing;

  void begin() {
    failing = true;
  }

  void end() {
    failing = false;
  }

  boolean isOver() {
    return !failing;
  }

  /** The API has no way to wrap a store. */
  AgentSynchronizer open(Path directory, SynchronizerBuilder settings) {
    Object store = wrapped(Engines.open(directory.toString(), Durability.PROCESS));
    Supplier<Audience> audience = () -> Audience.ANYONE;
    try {
      Constructor<AgentSynchronizer> constructor =
          AgentSynchronizer.class.getDeclaredConstructor(
              JournalStore.class, Scope.class, Supplier.class, SynchronizerBuilder.class);
      constructor.setAccessible(true);
      return constructor.newInstance(store, Scope.NONE, audience, settings);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private Object wrapped(Object value) {
    if (value instanceof Optional<?> found) {
      return found.map(this::wrapped);
    }
    if (!(value instanceof JournalStore || value instanceof Journal)) {
      return value;
    }
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (failing && !LOCAL.contains(method.getName())) {
            throw new StoreException("the store", "is failing", new IOException("I/O error"));
          }
          try {
            return wrapped(method.invoke(value, arguments));
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    Class<?> type = value instanceof Journal ? Journal.class : JournalStore.class;
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }
}
