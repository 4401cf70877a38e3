package io.agentsync.testing;

import io.agentsync.journal.Contents;
import io.agentsync.journal.Entry;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Counts the bytes that are read from each journal of a store. */
public final class ReadCounts {

  private final Map<JournalName, Long> bytes = new ConcurrentHashMap<>();

  /** Returns a store whose reads are counted. */
  public JournalStore of(JournalStore store) {
    return counted(JournalStore.class, store);
  }

  public long bytesOf(JournalName name) {
    return bytes.getOrDefault(name, 0L);
  }

  public Set<JournalName> journals() {
    return Set.copyOf(bytes.keySet());
  }

  public static long sizeOf(JournalStore store, JournalName name) {
    ReadCounts once = new ReadCounts();
    try (Journal journal = once.of(store).open(name).orElseThrow()) {
      for (boolean more = true; more; ) {
        more = !journal.read().isEmpty();
      }
    }
    return once.bytesOf(name);
  }

  private <T> T counted(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> call(target, method, arguments)));
  }

  @SuppressWarnings("unchecked") // The name of a call tells its arguments.
  private Object call(Object target, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("readAll")) {
      Consumer<Contents> reader = (Consumer<Contents>) arguments[2];
      Consumer<Contents> counting =
          it ->
              reader.accept(
                  new Contents(
                      it.name(),
                      it.journal().map(journal -> counted(Journal.class, journal)),
                      it.tombstone(),
                      it.history()));
      arguments[2] = counting;
    }
    Object result;
    try {
      result = method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    if (target instanceof Journal journal) {
      Object read = result instanceof Journal.AppendResult it ? it.entries() : result;
      if (read instanceof List<?> entries) {
        entries.forEach(
            it -> bytes.merge(journal.name(), (long) ((Entry) it).bytes().length, Long::sum));
      }
    }
    return wrapped(result);
  }

  private Object wrapped(Object result) {
    if (result instanceof Journal journal) {
      return counted(Journal.class, journal);
    }
    return result instanceof Optional<?> found ? found.map(this::wrapped) : result;
  }
}
