package io.agentsync.testing;

import io.agentsync.AgentSynchronizer;
import io.agentsync.Contexts;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.ServerClock;
import io.agentsync.model.Domain;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Scope;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Machines with boot IDs and clocks of their own, which share a memory store with a server clock.
 * All clocks run in real time, and a test can skip ahead.
 */
public final class Machines implements AutoCloseable {

  public static final Duration HOUR = Duration.ofHours(1);

  private static final Instant START = Instant.parse("2030-01-01T12:00:00Z");

  private final String location = "memory://" + UUID.randomUUID();
  private final long origin = System.nanoTime();
  private final AtomicLong skipped = new AtomicLong();
  private final AtomicLong jumped = new AtomicLong();
  private final List<AgentSynchronizer> opened = new ArrayList<>();

  /** Returns a new machine whose wall clock is wrong by the given time. */
  public Machine machine(Duration error) {
    return new Machine(error);
  }

  /** Lets time pass on all clocks. */
  public void pass(Duration time) {
    skipped.addAndGet(time.toNanos());
  }

  /** Sets only the server's clock. */
  public void jump(Duration by) {
    jumped.addAndGet(by.toNanos());
  }

  public Instant serverTime() {
    return START.plusNanos(elapsed() + jumped.get());
  }

  private long elapsed() {
    return System.nanoTime() - origin + skipped.get();
  }

  @Override
  public void close() {
    opened.forEach(AgentSynchronizer::close);
  }

  public final class Machine implements TimeSource, ServerClock {
    public final AtomicInteger readings = new AtomicInteger();

    /** The number of times that a sync point's history was listed. */
    public final AtomicInteger historyReads = new AtomicInteger();

    /** The number of requests about sessions. */
    public final AtomicInteger sessionReads = new AtomicInteger();

    public volatile boolean revealsTime = true;
    public volatile boolean clockIsReachable = true;

    private final Optional<Domain> boot =
        Optional.of(new Domain(UUID.randomUUID().toString(), Optional.of("1")));
    private final Duration error;
    private final AtomicLong uptime = new AtomicLong(HOUR.toNanos() * (1 + opened.size()));

    private Machine(Duration error) {
      this.error = error;
    }

    /** Lets time pass everywhere but on this machine's monotonic clock. */
    public void sleep(Duration time) {
      uptime.addAndGet(-time.toNanos());
      pass(time);
    }

    @Override
    public Moment now() {
      long elapsed = elapsed();
      return new Moment(START.plus(error).plusNanos(elapsed), boot, elapsed + uptime.get());
    }

    @Override
    public Optional<Reading> read() {
      readings.incrementAndGet();
      if (!clockIsReachable) {
        throw new StoreUnreachableException(location, "does not respond", null);
      }
      long sent = System.nanoTime();
      Instant time = serverTime();
      return Optional.of(new Reading(time, sent, System.nanoTime())).filter(any -> revealsTime);
    }

    /** Starts a process, which has a session of its own. */
    public AgentSynchronizer process() {
      JournalStore store =
          (JournalStore)
              Proxy.newProxyInstance(
                  JournalStore.class.getClassLoader(),
                  new Class<?>[] {JournalStore.class},
                  new Remote(Engines.open(location, Durability.POWER), location + opened.size()));
      AgentSynchronizer process =
          Contexts.synchronizer(
              store,
              Scope.NONE,
              () -> new Audience(Optional.of(location), Optional.of(() -> location), true),
              AgentSynchronizer.builder().time(this));
      opened.add(process);
      return process;
    }

    private final class Remote implements InvocationHandler {
      private final JournalStore store;
      private final String alias;

      Remote(JournalStore store, String alias) {
        this.store = store;
        this.alias = alias;
      }

      @Override
      public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("history")) {
          historyReads.incrementAndGet();
        } else if (List.of("probe", "sessions", "readSessions").contains(method.getName())) {
          sessionReads.incrementAndGet();
        }
        try {
          return switch (method.getName()) {
            case "location" -> alias;
            case "onOneMachine" -> false;
            case "serverClock" -> Optional.of(Machine.this);
            case "withShortTimeout" -> proxy;
            default -> method.invoke(store, arguments);
          };
        } catch (InvocationTargetException e) {
          throw e.getCause();
        }
      }
    }
  }
}
