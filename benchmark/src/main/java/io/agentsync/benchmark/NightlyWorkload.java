package io.agentsync.benchmark;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncState;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures one job that is run again and again, as cron would do every night: a fan-out with a few
 * changed inputs, and a step that sums it up. The workers return immediately.
 */
final class NightlyWorkload {

  static final int NIGHTS = 300;

  private static final int INPUTS = 200;
  private static final int CHANGED = 20;
  private static final String RESULT = "x".repeat(2_048);

  /** A cleanup keeps this share of the nights, which stands for the 30 days of history. */
  private static final int KEPT_SHARE = 10;

  /** The time of a night is the median of so many nights up to it. */
  private static final int SAMPLE = 5;

  /** The job in a store of its own. */
  private static final class Job {
    private final Path store;
    private final int keptNights;
    private final List<Instant> starts = new ArrayList<>();
    private final int[] versions = new int[INPUTS];

    /** Creates a job whose store is never cleaned up if {@code keptNights} is 0. */
    Job(Path directory, int keptNights) throws IOException {
      this.store = Files.createTempDirectory(directory, "");
      this.keptNights = keptNights;
    }

    /** Runs the job once more, followed by its cleanup, and returns the time of the run alone. */
    double millisOfNextNight() throws IOException {
      for (int i = 0; i < CHANGED; i++) {
        versions[(starts.size() * CHANGED + i) % INPUTS]++;
      }
      List<String> inputs =
          IntStream.range(0, INPUTS).mapToObj(i -> "note" + i + " v" + versions[i]).toList();

      starts.add(Instant.now());
      long start = System.nanoTime();
      try (AgentSynchronizer sync = AgentSynchronizer.open(store);
          SyncJob job = sync.job("digest")) {
        job.resume(lead -> digest(job, inputs));
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      double millis = (System.nanoTime() - start) / 1e6;

      if (keptNights > 0 && starts.size() > keptNights) {
        cleanUpBefore(starts.get(starts.size() - keptNights));
      }
      return millis;
    }

    private void cleanUpBefore(Instant oldest) {
      try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
        sync.cleanup(
            new CleanupOptions(
                Duration.ofDays(7),
                Set.of(SyncState.COMPLETED, SyncState.ERROR),
                Optional.empty(),
                Optional.of(Duration.between(oldest, Instant.now())),
                false));
      }
    }

    double megabytes() throws IOException {
      try (Stream<Path> files = Files.walk(store)) {
        return files.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum() / 1e6;
      }
    }

    double secondsOfCheck() throws IOException {
      ProcessBuilder check =
          new ProcessBuilder("scripts/sync-diag", "--store", store.toString(), "stats", "--check")
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.INHERIT);
      long start = System.nanoTime();
      int code = check.start().onExit().join().exitValue();
      if (code != 0) {
        throw new IOException(check.command() + " exited with " + code);
      }
      return (System.nanoTime() - start) / 1e9;
    }

    @Override
    public String toString() {
      return keptNights == 0 ? "without a cleanup" : "with a cleanup every night";
    }
  }

  private final int nights;
  private final List<Job> jobs = new ArrayList<>();

  NightlyWorkload(Path directory, int nights) throws IOException {
    this.nights = nights;
    jobs.add(new Job(directory, 0));
    jobs.add(new Job(directory, Math.max(1, nights / KEPT_SHARE)));
  }

  /** Runs all nights, and returns the rows for a quarter of them and for the last one. */
  List<String> measureRuns() throws IOException {
    List<String> rows = new ArrayList<>();
    int done = 0;
    for (int night : List.of(nights / 4, nights)) {
      int measured = Math.min(SAMPLE, night - done);
      Comparison.inTurn(night - done - measured, jobs, Job::millisOfNextNight);
      rows.addAll(
          Comparison.inTurn(measured, jobs, Job::millisOfNextNight).rows("ms for run " + night));
      rows.addAll(Comparison.inTurn(1, jobs, Job::megabytes).rows("MB after run " + night));
      done = night;
    }
    return rows;
  }

  /** Returns the rows for the health check of the stores that the runs have left. */
  List<String> measureCheck(int turns) throws IOException {
    return Comparison.inTurn(turns, jobs, Job::secondsOfCheck)
        .rows("seconds for `stats --check` after run " + nights);
  }

  private static String digest(SyncJob job, List<String> inputs) throws InterruptedException {
    List<String> summaries =
        job.fanOut("summaries", inputs, String.class, (me, input) -> input + RESULT)
            .atATime(4)
            .await()
            .list();
    return job.step(
        "overview", summaries, String.class, Duration.ofMinutes(2), (me, all) -> RESULT);
  }
}
