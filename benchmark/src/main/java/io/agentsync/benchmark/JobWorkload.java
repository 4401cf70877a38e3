package io.agentsync.benchmark;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Compares a job that fans out with {@code invokeAll}. The workers return immediately. */
final class JobWorkload {

  private interface Job {
    List<String> run(List<Integer> inputs) throws InterruptedException, ExecutionException;
  }

  private record Implementation(String title, Job job) {
    @Override
    public String toString() {
      return title;
    }
  }

  private JobWorkload() {}

  /** Returns the rows of the table, after as many turns to warm up as are measured. */
  static List<String> measure(Path memory, Path disk, int workers, int turns, Duration span)
      throws IOException {
    List<Integer> inputs = IntStream.range(0, workers).boxed().toList();
    ExecutorService pool = Executors.newCachedThreadPool();
    try (AgentSynchronizer inMemory =
            AgentSynchronizer.open(Files.createTempDirectory(memory, ""));
        AgentSynchronizer onDisk = AgentSynchronizer.open(Files.createTempDirectory(disk, ""))) {
      List<Implementation> implementations =
          new ArrayList<>(
              List.of(
                  new Implementation(PeerKind.AGENT_SYNC.title(), each -> fanOut(inMemory, each)),
                  new Implementation(
                      PeerKind.AGENT_SYNC_ON_DISK.title(), each -> fanOut(onDisk, each)),
                  new Implementation(
                      "`invokeAll`, which stores nothing", each -> invokeAll(pool, each))));
      Comparison.Reading<Implementation> rate =
          implementation -> jobsPerSecond(implementation, inputs, span);
      Comparison.inTurn(turns, implementations, rate);
      return Comparison.inTurn(turns, implementations, rate)
          .rows("jobs/s, one at a time, with %d workers".formatted(workers));
    } finally {
      pool.shutdown();
    }
  }

  private static double jobsPerSecond(
      Implementation implementation, List<Integer> inputs, Duration span) throws IOException {
    List<String> expected = inputs.stream().map(JobWorkload::work).toList();
    long start = System.nanoTime();
    int jobs = 0;
    try {
      do {
        if (!implementation.job().run(inputs).equals(expected)) {
          throw new IOException(implementation + " returned wrong results");
        }
        jobs++;
      } while (System.nanoTime() - start < span.toNanos());
    } catch (InterruptedException | ExecutionException e) {
      throw new IOException(e);
    }
    return jobs * 1e9 / (System.nanoTime() - start);
  }

  private static List<String> fanOut(AgentSynchronizer sync, List<Integer> inputs)
      throws InterruptedException {
    try (SyncJob job = sync.job()) {
      return List.copyOf(
          job.fanOut("results", inputs, String.class, (me, input) -> work(input))
              .await()
              .values()
              .values());
    }
  }

  private static List<String> invokeAll(ExecutorService pool, List<Integer> inputs)
      throws InterruptedException, ExecutionException {
    List<String> results = new ArrayList<>();
    for (Future<String> result :
        pool.invokeAll(
            inputs.stream().<Callable<String>>map(input -> () -> work(input)).toList())) {
      results.add(result.get());
    }
    return results;
  }

  private static String work(int input) {
    return "result " + input;
  }
}
