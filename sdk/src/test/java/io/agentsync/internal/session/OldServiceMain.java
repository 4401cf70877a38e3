package io.agentsync.internal.session;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.Gathering;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.journal.Engines;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncState;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.management.ObjectName;

/**
 * A service that makes one kind of call again and again, and prints what has grown after ten times
 * the calls that fill its caches. Its arguments are a directory, that first number of calls, and
 * rows such as {@code MEET,ID,SUCCESS}.
 */
final class OldServiceMain {

  /** What is new in each call. */
  enum Novelty {
    ID,
    NAME,
    RUN,
    JOB
  }

  enum Ending {
    SUCCESS,
    TIMEOUT,
    CANCEL
  }

  enum Way {
    SYNC_WITH_AGENTS,
    MEET_OF_A_SUBCLASS,
    EXECUTE,
    JOIN_OR_CREATE,
    MEET,
    ARRIVE,
    AGENT_MEET,
    AGENT_MEET_ASYNC,
    PHASES,
    GATHER,
    GATHER_ASYNC,
    FAN_OUT,
    FAN_OUT_ASYNC,
    STEP
  }

  private static final int CALLS_PER_CLEANUP = 10;
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO,
          EnumSet.complementOf(EnumSet.of(SyncState.READY, SyncState.SYNCING)),
          Optional.of(Duration.ZERO),
          Optional.of(Duration.ZERO),
          false);

  private final AgentSynchronizer sync;
  private final Way way;
  private final Novelty novelty;
  private final Ending ending;
  private final Duration timeout;

  /** A service keeps these for as long as their name and their scope stay the same. */
  private final Subclass lasting;

  private Optional<Agent> joined = Optional.empty();
  private int calls;

  private OldServiceMain(AgentSynchronizer sync, String[] row) {
    this.sync = sync;
    this.way = Way.valueOf(row[0]);
    this.novelty = Novelty.valueOf(row[1]);
    this.ending = Ending.valueOf(row[2]);
    this.timeout = ending == Ending.TIMEOUT ? Duration.ofMillis(1) : LONG;
    this.lasting = new Subclass("ann", sync);
  }

  public static void main(String[] arguments) throws Exception {
    System.setProperty("agentsync.test.cacheLimit", "4");
    int few = Integer.parseInt(arguments[1]);
    for (String row : Stream.of(arguments).skip(2).toList()) {
      try (AgentSynchronizer sync =
          AgentSynchronizer.builder()
              .environment(Map.of())
              .store(new File(arguments[0], row).toPath())
              .durability(Durability.PROCESS)
              .build()) {
        OldServiceMain service = new OldServiceMain(sync, row.split(",", -1));
        System.out.println("GROWTH " + row + " " + service.growth(few));
      }
    }
  }

  private Map<String, Long> growth(int few) throws Exception {
    work(few);
    // Classes that a rare path loads look like growth, but only once.
    Map<String, Long> grown = growth(few, Duration.ZERO);
    for (int again = 0; again < 2 && !grown.isEmpty(); again++) {
      // Some things end by a timer, such as the watch of a canceled gather after ten seconds.
      grown = growth(few, Duration.ofSeconds(15));
    }
    return grown;
  }

  private Map<String, Long> growth(int few, Duration toSettle) throws Exception {
    String young = size();
    work(9 * few);
    long end = System.nanoTime() + toSettle.toNanos();
    while (true) {
      Map<String, Long> grown = counts(size());
      counts(young).forEach((what, count) -> grown.computeIfPresent(what, (k, n) -> n - count));
      // Something that each call leaves behind has grown by nine times as much.
      grown.values().removeIf(growth -> growth <= 5L * few);
      if (grown.isEmpty() || System.nanoTime() - end >= 0) {
        return grown;
      }
      Thread.sleep(1_000);
    }
  }

  private void work(int count) throws Exception {
    for (int i = 1; i <= count; i++) {
      call();
      if (i % CALLS_PER_CLEANUP == 0) {
        sync.cleanup(EVERYTHING, Duration.ZERO);
      }
    }
  }

  /** Lists the live objects by class, which varies far less than the size of the heap. */
  private String size() throws Exception {
    // A weak map drops an entry only when it is used after the collection that cleared the key.
    System.gc();
    work(CALLS_PER_CLEANUP);
    forgetWhatMayStay();
    return ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()})
        + "0: %d 0 threads%n0: %d 0 descriptors%n"
            .formatted(
                ManagementFactory.getThreadMXBean().getThreadCount(),
                Objects.requireNonNull(new File("/proc/self/fd").list()).length);
  }

  private static Map<String, Long> counts(String size) {
    Map<String, Long> counts = new HashMap<>();
    for (String line : size.lines().toList()) {
      String[] words = line.strip().split("\\s+", -1);
      if (words[0].endsWith(":")) {
        counts.merge(words[3], Long.parseLong(words[1]), Long::sum);
      }
    }
    return counts;
  }

  private void call() throws Exception {
    calls++;
    String id = novelty == Novelty.ID ? "p" + calls : "p";
    String name = novelty == Novelty.NAME ? "ann" + calls : "ann";
    if (novelty == Novelty.JOB) {
      try (SyncJob job = sync.job("j" + calls)) {
        call(job.synchronizer(), id, name);
      }
    } else if (novelty == Novelty.RUN) {
      // Never closed, which a view does not require.
      call(sync.inRun("r" + calls), id, name);
    } else {
      // A gather is used only once.
      call(sync, novelty == Novelty.NAME && way.compareTo(Way.PHASES) >= 0 ? name : id, name);
    }
  }

  private void call(AgentSynchronizer view, String id, String name) throws Exception {
    Set<String> team = ending == Ending.SUCCESS ? Set.of(name) : Set.of(name, "absent");
    SyncOptions options = SyncOptions.builder().timeout(timeout).payload(id).build();
    Subclass subclass = novelty == Novelty.ID ? lasting : new Subclass(name, view);
    switch (way) {
      case SYNC_WITH_AGENTS -> end(subclass.syncWithAgents(id, team, options));
      case MEET_OF_A_SUBCLASS -> subclass.meet(id, team, options);
      case EXECUTE -> subclass.execute(() -> end(subclass.syncWithAgents(id, team, options)));
      case JOIN_OR_CREATE ->
          end(view.joinOrCreateSyncPoint(id, name, team, options).thenApply(it -> it));
      case MEET -> view.meet(id, name, team, options);
      case ARRIVE -> view.arrive(id, name, team, options);
      case FAN_OUT, FAN_OUT_ASYNC, STEP -> callInJob(view.job("j" + calls), id);
      default -> {
        Agent agent = joined.orElseGet(() -> view.agent(name).join());
        callAs(agent, view, id, team);
        if (novelty == Novelty.ID && way != Way.PHASES) {
          joined = Optional.of(agent);
        } else {
          agent.close();
        }
      }
    }
    if (ending == Ending.CANCEL && novelty != Novelty.JOB) {
      // A wait that was given up stays open, and no cleanup removes it.
      view.abortSync(id, null);
    }
  }

  private void callAs(Agent agent, AgentSynchronizer view, String id, Set<String> team)
      throws Exception {
    switch (way) {
      case AGENT_MEET -> meet(agent.at(id).only(team).within(timeout));
      case AGENT_MEET_ASYNC -> end(agent.at(id).only(team).within(timeout).meetAsync());
      case PHASES -> agent.joinPhases(team, id + "-a", id + "-b").advance();
      default -> {
        String worker = "worker-" + agent.name();
        if (ending == Ending.SUCCESS) {
          view.agent(worker).deliver(id, me -> id);
        }
        Gathering<String> lead = agent.gather(id, String.class).from(worker).within(timeout);
        if (way == Way.GATHER) {
          lead.awaitOutcome();
        } else {
          end(lead.awaitAsync());
        }
      }
    }
  }

  private void callInJob(SyncJob job, String id) throws Exception {
    try (job) {
      FanOut.Worker<String, String> work =
          (me, input) -> {
            if (ending != Ending.SUCCESS) {
              new CountDownLatch(1).await();
            }
            return input;
          };
      if (way == Way.STEP) {
        job.step(id, "x" + calls, String.class, timeout, work);
      } else {
        var fanOut = job.fanOut(id, List.of("x" + calls, "y"), String.class, work).within(timeout);
        if (way == Way.FAN_OUT) {
          fanOut.awaitOutcome();
        } else {
          end(fanOut.awaitAsync());
        }
      }
    } catch (GatherFailedException e) {
      if (ending != Ending.TIMEOUT) {
        throw e;
      }
    }
  }

  private void meet(Agent.Arrival arrival) throws InterruptedException {
    try {
      arrival.meet();
    } catch (SyncFailedException e) {
      if (ending != Ending.TIMEOUT) {
        throw e;
      }
    }
  }

  private void end(CompletableFuture<?> wait) {
    if (ending == Ending.CANCEL) {
      wait.cancel(false);
    } else {
      wait.join();
    }
  }

  private void forgetWhatMayStay() throws ReflectiveOperationException {
    StoreHandle handle =
        new StoreHandle(
            Engines.open(sync.location(), Durability.PROCESS),
            SystemTime.INSTANCE,
            Duration.ZERO,
            Optional.empty(),
            true);
    // A service does this every 20 seconds.
    handle.session().workers.sweep();
    // The outcomes outside runs have to stay, or a reused ID would pass early (SP-3).
    Object noRun = field(handle.session().delivered, "noRun");
    ((Map<?, ?>) field(noRun, "told")).clear();
    ((Map<?, ?>) field(noRun, "beginnings")).clear();
    handle.close();
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static final class Subclass extends SynchronizedAgent {
    private Runnable work = () -> {};

    Subclass(String name, AgentSynchronizer sync) {
      super(name, sync);
    }

    void execute(Runnable next) throws Exception {
      work = next;
      execute();
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() {
      work.run();
      return Map.of();
    }
  }
}
