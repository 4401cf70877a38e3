package io.agentsync.internal.view;

import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Listing;
import io.agentsync.journal.Space;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Makes a store look like one on a server, so that it is read in batches. The batches consist of
 * single calls, between which a test can act.
 */
public final class RemoteStore {

  private final JournalStore behind;
  private int batches;
  private long version;

  public RemoteStore(JournalStore behind) {
    this.behind = behind;
  }

  public JournalStore store() {
    return (JournalStore)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {JournalStore.class}, this::call);
  }

  /** Returns the number of calls to {@link JournalStore#readAll}. */
  int batches() {
    return batches;
  }

  private Object call(Object proxy, Method method, Object[] arguments) throws Throwable {
    batches += method.getName().equals("readAll") ? 1 : 0;
    try {
      return switch (method.getName()) {
        case "onOneMachine" -> false;
        case "listAll" ->
            arguments.length == 1
                ? Optional.of(listAll((String) arguments[0]))
                : InvocationHandler.invokeDefault(proxy, method, arguments);
        case "readAll", "readSessions" -> InvocationHandler.invokeDefault(proxy, method, arguments);
        default -> method.invoke(behind, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private List<Listing> listAll(String kind) {
    List<Listing> all = new ArrayList<>();
    for (Space space : behind.spaces(kind)) {
      List<JournalName> journals = behind.list(space);
      List<JournalName> tombstones = behind.tombstones(space);
      List<JournalName> archived = behind.archived(space);
      Set<JournalName> names = new TreeSet<>(journals);
      names.addAll(tombstones);
      names.addAll(archived);
      for (JournalName name : names) {
        all.add(
            new Listing(
                name,
                journals.contains(name),
                tombstones.contains(name),
                archived.contains(name),
                ++version));
      }
    }
    return all;
  }
}
