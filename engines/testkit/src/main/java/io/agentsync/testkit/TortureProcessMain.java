package io.agentsync.testkit;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.testkit.TortureJob.Series;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The child process that {@link TortureContract} starts. Its agents use sync points and gathers
 * until standard input is closed. Engine tests do not need to call it.
 */
public final class TortureProcessMain {

  private static final long PAUSE = Duration.ofMillis(200).toNanos();
  private static final long WORK = Duration.ofMillis(5).toNanos();

  /** After a server restart, it can take more than 30 seconds to prove a killed process dead. */
  private static final long TIME_TO_REGISTER = Duration.ofSeconds(50).toNanos();

  private final String location;
  private final Optional<TimeSource> clocks;
  private final OutputStream log;
  private final Map<Optional<String>, AgentSynchronizer> synchronizers = new ConcurrentHashMap<>();
  private final Map<String, Agent> agents = new ConcurrentHashMap<>();
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isEnding;

  private TortureProcessMain(String location, Optional<TimeSource> clocks, OutputStream log) {
    this.clocks = clocks;
    this.location = location;
    this.log = log;
  }

  /**
   * Runs the agents of one process.
   *
   * @param args the location of the store, the number of the process, a seed, the log file, and
   *     whether the process is on a machine of its own
   * @throws IOException if the log cannot be written
   * @throws InterruptedException never
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    // TortureProcesses also reads the log messages of the library.
    System.setErr(System.out);
    int number = Integer.parseInt(args[1]);
    Optional<TimeSource> clocks =
        Boolean.parseBoolean(args[4])
            ? Optional.of(new SimulatedMachine(number))
            : Optional.empty();
    TortureProcessMain process =
        new TortureProcessMain(args[0], clocks, new FileOutputStream(args[3]));
    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> process.logFailure(failure));
    Thread.ofPlatform().daemon().name("testkit-speed").start(process::measureSpeed);
    process.run(number, Long.parseLong(args[2]));
  }

  boolean isEnding() {
    return isEnding;
  }

  void interruptOne(Random random) {
    threads.get(random.nextInt(threads.size())).interrupt();
  }

  AgentSynchronizer synchronizer(Optional<String> run) {
    return synchronizers.computeIfAbsent(
        run,
        name -> {
          SynchronizerBuilder builder = AgentSynchronizer.builder().store(location);
          name.ifPresent(builder::run);
          clocks.ifPresent(builder::time);
          return builder.build();
        });
  }

  /** Returns a registered agent; its sync points are in no run. */
  Agent agent(String name) {
    return Objects.requireNonNull(agents.get(name));
  }

  /** Logs a line of {@link TortureLog} in one write, so that a kill cannot cut it off. */
  void log(Object... words) {
    String line = Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
    try {
      log.write(line.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Logs the exception of a call, which is a violation unless the server was slow or cut off. */
  void logFailedCall(Exception e) {
    Throwable failure = e instanceof ExecutionException ? e.getCause() : e;
    if (failure instanceof StoreException && failure.getCause() instanceof TimeoutException) {
      // The server was too slow for the call to end on time with a result (SP-12).
      log("slow", System.nanoTime(), failure);
    } else if (e instanceof StoreUnreachableException
        || e.getCause() instanceof StoreUnreachableException) {
      // A suspended process may have lost the connection that some engines need.
      log("outage", System.nanoTime());
    } else if (!(failure instanceof TimeoutException)) {
      logFailure(e);
    }
  }

  void logFailure(Throwable failure) {
    StringBuilder causes = new StringBuilder();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      causes.append(' ').append(cause).append(Stream.of(cause.getStackTrace()).limit(8).toList());
    }
    log("failed", System.nanoTime(), causes.toString().strip().replace('\n', ' '));
  }

  private void register(String agent) {
    long end = System.nanoTime() + TIME_TO_REGISTER;
    while (!registers(agent)) {
      if (System.nanoTime() - end > 0) {
        throw new IllegalStateException(agent + " cannot be registered");
      }
      LockSupport.parkNanos(PAUSE);
    }
  }

  /** Returns false if the agent is still registered by an earlier, killed process. */
  private boolean registers(String agent) {
    try {
      agents.put(agent, synchronizer(Optional.empty()).agent(agent).role("participant").join());
      return true;
    } catch (AgentConflictException e) {
      return false;
    }
  }

  private void run(int number, long seed) throws IOException, InterruptedException {
    // The first call in a JVM takes long, and would be late.
    String alone = "alone-" + number;
    synchronizer(Optional.empty()).meet(alone, alone, Set.of(alone));
    for (String agent : TortureSyncPoint.agentsOf(number)) {
      register(agent);
      for (TortureSyncPoint point : TortureSyncPoint.ALL) {
        if (point.agents().contains(agent)) {
          threads.add(new Thread(new TortureAgent(this, point, agent, seed + threads.size())));
        }
      }
    }
    for (Series series : Series.values()) {
      threads.add(
          new Thread(new TortureGatherer(this, number, series, seed + threads.size())::work));
      if (series.hasLeadIn(number)) {
        threads.add(
            new Thread(new TortureGatherer(this, number, series, seed + threads.size())::lead));
      }
    }
    threads.forEach(Thread::start);
    System.out.println("ready");
    System.in.transferTo(OutputStream.nullOutputStream());
    isEnding = true;
    for (Thread thread : threads) {
      thread.join();
    }
    synchronizers.values().forEach(AgentSynchronizer::close);
  }

  /**
   * Logs for how long the process could run. It measures how long a little work takes, since the
   * process may be suspended or wait for a processor.
   */
  private void measureSpeed() {
    ThreadMXBean cpu = ManagementFactory.getThreadMXBean();
    long last = System.nanoTime();
    while (true) {
      LockSupport.parkNanos(PAUSE);
      long awake = System.nanoTime();
      long end = cpu.getCurrentThreadCpuTime() + WORK;
      while (cpu.getCurrentThreadCpuTime() < end) {
        Thread.onSpinWait();
      }
      long now = System.nanoTime();
      log("ran", now - Math.min(now - last, WORK + PAUSE * WORK / (now - awake)), now);
      last = now;
    }
  }
}
