package io.agentsync.internal.session;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncListener;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.session.worker.SyncPointWorkers;
import io.agentsync.internal.thread.StagePool;
import io.agentsync.journal.Engines;
import io.agentsync.model.Cause;
import io.agentsync.model.Durability;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A service that runs each job in its own view, and prints what it holds after 200 jobs and at the
 * end. Its arguments are the store, the {@link Job}, and whether to run at the full size.
 */
final class FinishedJobsMain {

  private static final int AT_A_TIME = 20;

  /** The kinds of jobs. {@link FinishedJobsTest} runs a service for each. */
  enum Job {
    MEETINGS {
      @Override
      void run(AgentSynchronizer view, String id, ExecutorService threads) throws Exception {
        Future<?> reviewer = threads.submit(() -> meet(view, "reviewer-" + id, "writer-" + id));
        meet(view, "writer-" + id, "reviewer-" + id);
        reviewer.get();
      }
    },
    GATHERS {
      @Override
      void run(AgentSynchronizer view, String id, ExecutorService threads) throws Exception {
        List<String> names = List.of("first-" + id, "second-" + id, "third-" + id);
        List<Future<?>> workers = new ArrayList<>();
        for (String name : names) {
          workers.add(threads.submit(() -> view.agent(name).deliver("findings", me -> name)));
        }
        view.agent("lead-" + id).run(me -> me.gather("findings", String.class).from(names).await());
        for (Future<?> worker : workers) {
          worker.get();
        }
      }
    };

    /** Runs one job, with more threads for its other agents. */
    abstract void run(AgentSynchronizer view, String id, ExecutorService threads) throws Exception;

    private static boolean meet(AgentSynchronizer view, String name, String other)
        throws InterruptedException {
      try (Agent agent = view.agent(name).with(other).join()) {
        agent.meet("drafted");
        return agent.at("reviewed").meetAsync().join().orThrow().success();
      }
    }
  }

  private FinishedJobsMain() {}

  public static void main(String[] arguments) throws Exception {
    Job job = Job.valueOf(arguments[1]);
    boolean fullSize = Boolean.parseBoolean(arguments[2]);
    SyncListener alarms =
        new SyncListener() {
          @Override
          public void onCause(Cause cause) {
            System.out.println("ALARM " + cause.message());
          }
        };
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder()
            .environment(Map.of())
            .store(arguments[0])
            .durability(Durability.PROCESS)
            .timeout(Duration.ofMinutes(5))
            .listener(alarms)
            .build()) {
      int done = 0;
      for (int total : List.of(200, fullSize ? 2_000 : 400)) {
        runJobs(sync, job, done, total);
        done = total;
        if (fullSize) {
          Thread.sleep(60_000);
        } else {
          idleQuickly(sync.location());
        }
        sync.causes().stream().filter(Cause::urgent).forEach(alarms::onCause);
        System.out.println(
            "jobs=%d files=%d threads=%d"
                .formatted(
                    total,
                    Objects.requireNonNull(new File("/proc/self/fd").list()).length,
                    ManagementFactory.getThreadMXBean().getThreadCount()));
      }
    }
  }

  /** Runs jobs in views, every other one of which is never closed. */
  private static void runJobs(AgentSynchronizer sync, Job job, int from, int to) throws Exception {
    ExecutorService requests = Executors.newFixedThreadPool(AT_A_TIME);
    ExecutorService others = Executors.newCachedThreadPool();
    List<Callable<String>> jobs = new ArrayList<>();
    for (int number = from; number < to; number++) {
      String id = "job" + number;
      boolean close = number % 2 == 0;
      jobs.add(() -> {
        AgentSynchronizer view = sync.inRun(id);
        job.run(view, id, others);
        if (close) {
          view.close();
        }
        return id;
      });
    }
    try {
      for (Future<String> result : requests.invokeAll(jobs)) {
        result.get();
      }
    } finally {
      for (ExecutorService threads : List.of(requests, others)) {
        threads.shutdownNow();
        threads.awaitTermination(1, TimeUnit.MINUTES);
      }
    }
  }

  /** Lets the sweeps of a minute happen sooner. Gives up after a real minute. */
  private static void idleQuickly(String store) throws InterruptedException {
    StoreHandle handle =
        new StoreHandle(
            Engines.open(store, Durability.PROCESS),
            SystemTime.INSTANCE,
            Duration.ZERO,
            Optional.empty(),
            true);
    SyncPointWorkers workers = handle.session().workers;
    for (int pauses = 0;
        pauses < 600 && (!workers.all().isEmpty() || hasStageThreads());
        pauses++) {
      workers.sweep();
      Thread.sleep(100);
    }
    handle.close();
  }

  /** On a busy machine the pool for stages grows, and its idle threads stay for ten seconds. */
  private static boolean hasStageThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(it -> StagePool.owns(it.getName()));
  }
}
