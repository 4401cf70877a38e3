package io.agentsync.benchmark;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.Durability;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures {@code sync-diag list} on a store with many finished jobs, without and with the tool's
 * cache of jobs. Each job has five workers with results of 2 KB, and one job in 50 has failed.
 */
final class ReportWorkload {

  private static final String TOOL = "scripts/sync-diag";
  private static final String SCRIPT = "benchmark/src/main/python/parse_records.py";
  private static final String RESULT = "x".repeat(2_048);
  private static final int JOBS_PER_FAILURE = 50;

  /** The tool does not cache a job whose files have changed in the last three seconds. */
  private static final Duration REST = Duration.ofSeconds(4);

  /**
   * A command that reads the whole store. Each has its own cache, so none can replace another's.
   */
  private record Reader(String title, Path cache, List<String> command) {
    @Override
    public String toString() {
      return title;
    }
  }

  private final Path disk;
  private final Path store;
  private final int jobs;

  ReportWorkload(Path disk, int jobs) throws IOException {
    this.disk = disk;
    this.store = Files.createTempDirectory(disk, "");
    this.jobs = jobs;
  }

  /** Prints the rows. If there is an {@code earlier} checkout, it replaces the script. */
  void measure(int turns, String earlier) throws IOException {
    Reader list = list("`list`", TOOL);
    Reader rival =
        earlier.isEmpty()
            ? reader("Python, parsing every record", "python3", SCRIPT, store.toString())
            : list("`list`, " + Path.of(earlier).getFileName(), earlier + "/" + TOOL);
    List<Reader> readers = new ArrayList<>(List.of(list, rival));
    // After a first run, the launcher builds its class archive while the store is being filled.
    runJobs(1);
    Comparison.inTurn(1, readers, ReportWorkload::seconds);
    runJobs(jobs - 1);
    LockSupport.parkNanos(REST.toNanos());
    String report = "report on %,d finished jobs".formatted(jobs);
    Comparison.inTurn(turns, readers, ReportWorkload::secondsWithoutCache)
        .rows("seconds for the first " + report)
        .forEach(System.out::println);
    Comparison.inTurn(turns, readers, ReportWorkload::seconds)
        .rows("seconds for a later " + report)
        .forEach(System.out::println);
  }

  private Reader list(String title, String tool) throws IOException {
    return reader(title, tool, "--store", store.toString(), "list");
  }

  private Reader reader(String title, String... command) throws IOException {
    return new Reader(title, Files.createTempDirectory(disk, ""), List.of(command));
  }

  private void runJobs(int count) throws IOException {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(store).durability(Durability.PROCESS).build()) {
      for (int number = 1; number <= count; number++) {
        runJob(sync, number % JOBS_PER_FAILURE == 0);
      }
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private static void runJob(AgentSynchronizer sync, boolean fails)
      throws InterruptedException, IOException {
    try (SyncJob job = sync.job()) {
      boolean success =
          job.fanOut("findings", JobService.TOPICS, String.class, (me, topic) -> work(topic, fails))
              .awaitOutcome()
              .success();
      if (success == fails) {
        throw new IOException("job " + job.id() + " had the wrong outcome");
      }
    }
  }

  private static String work(String topic, boolean fails) {
    if (fails && topic.equals(JobService.TOPICS.get(0))) {
      throw new IllegalStateException("context too long");
    }
    return RESULT;
  }

  /** Keeps the launcher's class archive, which is in the same directory. */
  private static double secondsWithoutCache(Reader reader) throws IOException {
    Path cache = Files.createDirectories(reader.cache().resolve("agent-sync"));
    try (DirectoryStream<Path> files = Files.newDirectoryStream(cache, "store-*")) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
    return seconds(reader);
  }

  private static double seconds(Reader reader) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(reader.command())
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT);
    builder.environment().put("XDG_CACHE_HOME", reader.cache().toString());
    long start = System.nanoTime();
    int code = builder.start().onExit().join().exitValue();
    if (code != 0) {
      throw new IOException(reader + " exited with " + code);
    }
    return (System.nanoTime() - start) / 1e9;
  }
}
