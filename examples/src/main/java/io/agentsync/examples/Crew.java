package io.agentsync.examples;

import io.agentsync.Agent;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs several agents, one per thread. They would behave the same way in separate processes. */
final class Crew {

  private Crew() {}

  /** The work that each agent does. */
  interface Work {
    void run(Agent agent) throws Exception;
  }

  /** Runs the named agents concurrently as one team, and returns when all have finished. */
  static void run(SyncJob job, Set<String> names, Work work)
      throws InterruptedException, ExecutionException {
    together(names.stream().map(name -> task(job, name, names, work)).toList());
  }

  private static Callable<String> task(SyncJob job, String name, Set<String> names, Work work) {
    return () -> {
      try (Agent agent = job.agent(name).with(names.toArray(String[]::new)).join()) {
        work.run(agent);
        return name;
      }
    };
  }

  /** Executes the agents concurrently, and returns their results in order. */
  static List<Map<String, Object>> execute(List<? extends SynchronizedAgent> agents)
      throws InterruptedException, ExecutionException {
    return together(
        agents.stream().<Callable<Map<String, Object>>>map(agent -> agent::execute).toList());
  }

  private static <T> List<T> together(List<Callable<T>> tasks)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(tasks.size());
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> one : threads.invokeAll(tasks)) {
        results.add(one.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }
}
