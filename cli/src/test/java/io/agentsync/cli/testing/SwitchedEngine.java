package io.agentsync.cli.testing;

import io.agentsync.internal.codec.AgentRecordCodec;
import io.agentsync.internal.registry.SignsOfLife.CellHeartbeat;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalEngine;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.JournalStore.Session;
import io.agentsync.journal.Notifier;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens a directory under a location of its own, and so with a session of its own, as another
 * process would. A test can make that client's writes fail, and sends its heartbeats, whose own
 * timer runs in real time.
 */
public final class SwitchedEngine implements JournalEngine {

  private static final Set<String> WRITES =
      Set.of("create", "append", "appendAndRead", "appendUnconfirmed", "remove", "deleteJournals");
  private static final Map<String, Client> CLIENTS = new ConcurrentHashMap<>();

  private static final Map<String, Session> SESSIONS = new ConcurrentHashMap<>();
  private static final Map<String, PromptedNotifier> NOTIFIERS = new ConcurrentHashMap<>();
  private static final Set<String> KILLED = ConcurrentHashMap.newKeySet();
  private static final AtomicLong BEATS = new AtomicLong();

  private record Client(Path directory, BooleanSupplier cutOff, BooleanSupplier diskFull) {}

  /**
   * Returns a location for one client.
   *
   * @param cutOff whether only this client cannot write
   * @param diskFull whether no client can
   */
  public static String location(Path directory, BooleanSupplier cutOff, BooleanSupplier diskFull) {
    String location = "switched://" + UUID.randomUUID();
    CLIENTS.put(location, new Client(directory, cutOff, diskFull));
    return location;
  }

  /**
   * Returns a location for a client that can always write. Use it if a test advances its clock
   * after a registered agent has waited: heartbeats are written in real time, so the last one could
   * still show that agent as waiting.
   */
  public static String withoutHeartbeats(Path directory) {
    return location(directory, () -> false, () -> false);
  }

  /** Makes a client's session end as after {@code kill -9}, whenever the client is closed. */
  public static void markKilled(String location) {
    KILLED.add(location);
  }

  /** Releases a session's lock, and neither records its end nor deletes its files. */
  private static void abandon(Session session) throws ReflectiveOperationException {
    Method end = session.getClass().getDeclaredMethod("end", Runnable.class);
    end.setAccessible(true);
    end.invoke(session, (Runnable) () -> {});
  }

  /** Writes the heartbeat of a client's only agent. */
  public static void beat(String location, String agent, Moment at, Optional<String> waitsAt) {
    CellHeartbeat beat = new CellHeartbeat(BEATS.incrementAndGet(), agent, at, waitsAt);
    byte[] cell = AgentRecordCodec.encode(beat, Session.MAX_NOTE_BYTES);
    Objects.requireNonNull(SESSIONS.get(location)).note(new TreeMap<>(Map.of(0, cell)));
  }

  /** Returns the ID of a client's session. */
  public static String sessionOf(String location) {
    return Objects.requireNonNull(SESSIONS.get(location)).id();
  }

  /** Has a client check its waits now, instead of within a second. Returns whether it has any. */
  public static boolean poll(String location) throws InterruptedException {
    PromptedNotifier notifier = NOTIFIERS.get(location);
    return notifier != null && notifier.poll();
  }

  @SuppressWarnings("unchecked")
  private static Notifier notifier(JournalStore store, Object[] arguments, String location) {
    Supplier<Collection<JournalName>> awaited =
        arguments.length > 1 ? (Supplier<Collection<JournalName>>) arguments[1] : List::of;
    PromptedNotifier notifier =
        new PromptedNotifier(store.notifier((Session) arguments[0], awaited), awaited);
    NOTIFIERS.put(location, notifier);
    return notifier;
  }

  private static boolean isHeartbeat(Method method, Object @Nullable [] arguments) {
    return method.getName().equals("note")
        && arguments != null
        && arguments[0] instanceof Map<?, ?> cells
        && cells.values().stream()
            .anyMatch(it -> AgentRecordCodec.decode((byte[]) it, Optional.empty()).isPresent());
  }

  @Override
  public String scheme() {
    return "switched";
  }

  @Override
  public JournalStore open(String location, Durability durability) {
    Client client = Objects.requireNonNull(CLIENTS.get(location));
    JournalStore store = Engines.open(client.directory().toString(), durability);
    return (JournalStore) wrap(store, store.getClass().getInterfaces(), location, client);
  }

  private static Object wrap(Object target, Class<?>[] types, String location, Client client) {
    return Proxy.newProxyInstance(
        SwitchedEngine.class.getClassLoader(),
        types,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "location" -> location;
              case "withShortTimeout" -> proxy;
              case "notifier" -> notifier((JournalStore) target, arguments, location);
              case "writeObstacle" ->
                  Optional.of("the disk is full").filter(any -> client.diskFull().getAsBoolean());
              default -> call(target, method, arguments, location, client);
            });
  }

  private static @Nullable Object call(
      Object target, Method method, Object @Nullable [] arguments, String location, Client client)
      throws Throwable {
    if (isHeartbeat(method, arguments)) {
      return null;
    }
    if (target instanceof Session session
        && KILLED.contains(location)
        && Set.of("end", "close").contains(method.getName())) {
      abandon(session);
      return null;
    }
    if (WRITES.contains(method.getName())
        && (client.cutOff().getAsBoolean() || client.diskFull().getAsBoolean())) {
      throw new StoreException(location, "cannot be written", new IOException("switched off"));
    }
    try {
      return wrapped(method.invoke(target, arguments), location, client);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private static @Nullable Object wrapped(@Nullable Object result, String location, Client client) {
    if (result instanceof Session session) {
      SESSIONS.put(location, session);
      return wrap(session, new Class<?>[] {Session.class}, location, client);
    }
    if (result instanceof Journal) {
      return wrap(result, new Class<?>[] {Journal.class}, location, client);
    }
    return result instanceof Optional<?> found
        ? found.map(it -> wrapped(it, location, client))
        : result;
  }
}
