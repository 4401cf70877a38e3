package io.agentsync.testkit;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.Durability;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * One replica of a {@link ReplicatedService}. Each request has a thread and a job, and all workers
 * share one pool. Like a Spring application, it closes its synchronizer in a shutdown hook, and has
 * a health probe.
 *
 * <p>The arguments are the store, the ledger and the replica's name. Each line of standard input is
 * a command, and gets one line in response.
 */
final class ReplicaMain {

  static final int WORKERS = 40;
  static final int AT_A_TIME = 16;
  static final Duration GRACE = Duration.ofMinutes(2);

  private static final List<Integer> CHAPTERS = IntStream.range(0, WORKERS).boxed().toList();

  /** The Spring Boot starter reports DOWN if its small read takes longer. */
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private final AgentSynchronizer sync;
  private final OutputStream ledger;
  private final String name;
  private final Executor pool = Executors.newFixedThreadPool(AT_A_TIME);
  private final Semaphore queued = new Semaphore(0);
  private final List<Thread> callers = new ArrayList<>();
  private final Queue<String> problems = new ConcurrentLinkedQueue<>();
  private volatile long callMillis;
  private Duration deadline = Duration.ofHours(1);

  private ReplicaMain(AgentSynchronizer sync, OutputStream ledger, String name) {
    this.sync = sync;
    this.ledger = ledger;
    this.name = name;
  }

  public static void main(String[] args) throws IOException, InterruptedException {
    AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .store(args[0])
            .durability(Durability.PROCESS)
            .shutdownGrace(GRACE)
            .build();
    Runtime.getRuntime().addShutdownHook(new Thread(sync::close));
    ReplicaMain replica = new ReplicaMain(sync, new FileOutputStream(args[1], true), args[2]);
    everySecond(replica::probe);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      System.out.println(replica.obey(line.split(" ", -1)));
    }
    Runtime.getRuntime().halt(0);
  }

  private Object obey(String[] words) throws InterruptedException {
    switch (words[0]) {
      case "pace" -> callMillis = Long.parseLong(words[1]);
      case "request" -> List.of(words).subList(1, words.length).forEach(this::accept);
      case "survey" -> everySecond(this::survey);
      case "awaitQueued" -> queued.acquire(Integer.parseInt(words[1]));
      case "deadline" -> deadline = Duration.ofMillis(Long.parseLong(words[1]));
      case "interrupt" ->
          callers.stream()
              .filter(it -> it.getName().equals("request-" + words[1]))
              .forEach(Thread::interrupt);
      case "forget" -> problems.clear();
      case "open" -> {
        return callers.stream().filter(Thread::isAlive).count();
      }
      case "threads" -> {
        return ManagementFactory.getThreadMXBean().getPeakThreadCount() - callers.size();
      }
      case "problems" -> {
        return String.join("; ", problems.stream().limit(5).toList());
      }
      default -> throw new IllegalArgumentException(words[0]);
    }
    return "ok";
  }

  private void accept(String id) {
    Duration within = deadline;
    Thread caller = new Thread(() -> serve(id, within), "request-" + id);
    callers.add(caller);
    caller.start();
  }

  private void serve(String id, Duration within) {
    try (SyncJob job = sync.job(id)) {
      List<String> notes =
          job.resume(lead ->
              List.copyOf(
                  job.fanOut("notes", CHAPTERS, String.class, (me, it) -> call(id + "/" + it))
                      .on(this::enqueue)
                      .within(within)
                      .await()
                      .values()
                      .values()));
      if (!notes.equals(CHAPTERS.stream().map(it -> id + "/" + it).toList())) {
        problems.add(id + " got " + notes);
      }
    } catch (InterruptedException | RuntimeException e) {
      problems.add(id + " threw " + e);
    }
  }

  private void enqueue(Runnable worker) {
    pool.execute(worker);
    queued.release();
  }

  private String call(String input) throws IOException, InterruptedException {
    String line = "%s %s %s\n".formatted(name, Thread.currentThread().getName(), input);
    ledger.write(line.getBytes(StandardCharsets.UTF_8));
    Thread.sleep(callMillis);
    return input;
  }

  private void probe() {
    long start = System.nanoTime();
    try {
      ServiceHealth.requireReachable(InternalAccess.admin(sync));
      Duration took = Duration.ofNanos(System.nanoTime() - start);
      if (took.compareTo(PROBE_TIMEOUT) > 0) {
        problems.add("the health probe took " + took);
      }
    } catch (RuntimeException e) {
      problems.add("the health probe threw " + e);
    }
  }

  /** Reads the details of the health indicator, with the starter's pause between two readings. */
  private void survey() {
    long start = System.nanoTime();
    try {
      ServiceHealth.read(InternalAccess.admin(sync), Duration.ofDays(1));
    } catch (RuntimeException e) {
      problems.add("the health details threw " + e);
    }
    Threads.pause(Math.max(TimeUnit.SECONDS.toNanos(5), 20 * (System.nanoTime() - start)));
  }

  private static void everySecond(Runnable task) {
    var _ = Threads.scheduler("health").scheduleWithFixedDelay(task, 1, 1, TimeUnit.SECONDS);
  }
}
