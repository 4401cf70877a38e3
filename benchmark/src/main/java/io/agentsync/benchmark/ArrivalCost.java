package io.agentsync.benchmark;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.io.Reader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks that an arrival has not become much more expensive than the baseline pinned in a file. The
 * cost is measured in iterations of a reference loop that runs at the same time, so the speed of
 * the machine does not matter. Only the CPU time of Java threads counts, not the JIT compiler or
 * the garbage collector.
 */
final class ArrivalCost {

  private static final Set<String> AGENTS =
      IntStream.range(0, 128).mapToObj(i -> "agent-" + i).collect(Collectors.toUnmodifiableSet());
  private static final int WARM_UP_MILLIS = 4000;
  private static final int SLICES = 11;
  private static final int SLICE_MILLIS = 250;
  private static final int HASH_PRIME = 0x01000193;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final LongAdder arrivals = new LongAdder();
  private final byte[] hashed = new byte[8192];
  private int hash;
  private volatile boolean measured;

  private ArrivalCost() {}

  /** Runs {@code ArrivalCost PIN-FILE}; exits with 1 if an arrival is too expensive. */
  public static void main(String[] args) throws IOException {
    Properties pin = new Properties();
    try (Reader reader = Files.newBufferedReader(Path.of(args[0]))) {
      pin.load(reader);
    }
    double pinned = Double.parseDouble(pin.getProperty("ratio"));
    double most = pinned * Double.parseDouble(pin.getProperty("tolerance"));
    Spread cost = new ArrivalCost().measure();
    System.out.printf(
        "An arrival costs %s reference loops of CPU time. The baseline is %s, and the limit is %s.%n",
        cost, Spread.round(pinned), Spread.round(most));
    // Negated so that NaN also fails.
    if (!(cost.median() <= most)) {
      System.out.println(
          "That exceeds the limit. Find the regression, or update the baseline in " + args[0]);
      System.exit(1);
    }
  }

  private Spread measure() throws IOException {
    Path store = Files.createTempDirectory("agent-sync-arrivals-");
    List<Double> costs = new ArrayList<>();
    try (AgentSynchronizer synchronizer =
        AgentSynchronizer.builder().store(store).durability(Durability.PROCESS).build()) {
      AGENTS.forEach(agent -> start(synchronizer, agent));
      slice(WARM_UP_MILLIS);
      for (int slice = 0; slice < SLICES; slice++) {
        costs.add(slice(SLICE_MILLIS));
      }
      measured = true;
    }
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
    return Spread.of(costs);
  }

  /** Lets an agent meet the others until the synchronizer is closed. */
  private void start(AgentSynchronizer synchronizer, String name) {
    Agent agent = synchronizer.agent(name).with(AGENTS.toArray(String[]::new)).join();
    Thread.ofPlatform()
        .daemon()
        .name(name)
        .start(() -> {
          try {
            while (agent.meet("benchmark").success()) {
              arrivals.increment();
            }
          } catch (AgentSyncException | InterruptedException e) {
            if (!measured) {
              throw new IllegalStateException(e);
            }
          }
        });
  }

  /** Returns the processor time of an arrival in reference loops. */
  private double slice(int millis) {
    long arrivedBefore = arrivals.sum();
    long othersBefore = othersNanos();
    long ownBefore = threads.getCurrentThreadCpuTime();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    long loops = 0;
    do {
      for (byte each : hashed) {
        hash = (hash ^ each) * HASH_PRIME;
      }
      loops++;
    } while (System.nanoTime() - end < 0);
    double loop = (double) (threads.getCurrentThreadCpuTime() - ownBefore) / loops;
    double arrival = (double) (othersNanos() - othersBefore) / (arrivals.sum() - arrivedBefore);
    return arrival / loop;
  }

  private long othersNanos() {
    long own = Thread.currentThread().threadId();
    long nanos = 0;
    for (long thread : threads.getAllThreadIds()) {
      if (thread != own) {
        nanos += Math.max(0, threads.getThreadCpuTime(thread));
      }
    }
    return nanos;
  }
}
