package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.GatherRecord.Deliver;
import io.agentsync.internal.syncpoint.ResultReference;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Journal;
import io.agentsync.model.Durability;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.JobProcesses;
import io.agentsync.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What large results cost a job that has many of them, or none (G-17). */
class LargeResultCostTest {

  @TempDir Path directory;

  /** A success without a result takes the path that knows nothing of large results. */
  @Test
  void g17_aSmallResultNeedsNoMoreWritesThanNoResult() {
    try (JobProcesses jobs = new JobProcesses(directory)) {
      jobs.in("first").gathers().deliver("g", "w", "creates the store");

      assertThat(writesToDeliver(jobs, "small", "x".repeat(12_000)))
          .isEqualTo(writesToDeliver(jobs, "none", Optional.empty()));
    }
  }

  /** Reads depend on when notifications arrive, and any thread may do the writing. */
  private static List<String> writesToDeliver(JobProcesses jobs, String job, Object result) {
    List<String> calls = new CopyOnWriteArrayList<>();
    AgentSynchronizer worker =
        jobs.in(
            job,
            call -> {
              if (call.startsWith("create") || call.startsWith("append")) {
                calls.add(call);
              }
            });
    worker.gathers().deliver("g", "w", result);
    return List.copyOf(calls);
  }

  @Test
  void job10_resumeDropsMoreLostResultsThanOneRecordCanName() throws Exception {
    try (JobProcesses jobs = new JobProcesses(directory)) {
      AgentSynchronizer process = jobs.in("j");
      process.gathers().deliver("g", "kept", "small");
      ResultReference missing = new ResultReference("missing", 1, 0, 0, true, "", List.of());
      List<byte[]> records = new ArrayList<>();
      // A record of 256 KiB has room for 2,001 of these names.
      for (int i = 0; i < TestSize.of(2_100, 4_000); i++) {
        String worker = "w%0127d".formatted(i);
        records.add(
            SyncRecordCodec.encode(
                new Deliver(
                    "op" + i, worker, Optional.of(missing), 1, Optional.empty(), jobs.time.now())));
      }
      try (Journal gather = jobs.store.create(SyncSpaces.gathers(Scope.ofJob("j")).journal("g"))) {
        gather.append(records);
      }

      process.job("j").resume(lead -> "nothing to do");

      assertThat(InternalAccess.admin(process).job().results("g")).containsOnlyKeys("kept");
    }
  }

  @Test
  @Tag("full-size-only")
  @Timeout(1800)
  void g17_ninetyRunsWithChangedInputsReachNoLimit() throws Exception {
    List<String> files = new ArrayList<>(IntStream.range(0, 1_000).mapToObj(i -> "f" + i).toList());
    for (int run = 1; run <= 90; run++) {
      for (int i = 0; i < 50; i++) {
        int changed = (run * 50 + i) % files.size();
        files.set(changed, "f%d-v%d".formatted(changed, run));
      }
      long start = System.nanoTime();

      assertThat(callsOfRun(files)).as("run %d", run).isEqualTo(run == 1 ? 1_000 : 50);

      System.out.printf("Run %d took %,d ms.%n", run, (System.nanoTime() - start) / 1_000_000);
    }
    try (Stream<Path> all = Files.walk(directory)) {
      long bytes = all.filter(Files::isRegularFile).mapToLong(it -> it.toFile().length()).sum();
      System.out.printf("The store has %,d bytes.%n", bytes);
    }
  }

  private int callsOfRun(List<String> files) throws InterruptedException {
    AtomicInteger calls = new AtomicInteger();
    try (AgentSynchronizer sync =
            AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build();
        SyncJob job = sync.job("nightly")) {
      FanOut<String, String> summaries =
          job.fanOut(
                  "summaries",
                  files,
                  String.class,
                  (me, file) -> {
                    calls.incrementAndGet();
                    return summary(file);
                  })
              .within(Duration.ofMinutes(5));
      List<String> results = job.resume(lead -> summaries.await()).list();
      assertThat(results.equals(files.stream().map(LargeResultCostTest::summary).toList()))
          .isTrue();
    }
    return calls.get();
  }

  private static String summary(String file) {
    return file + "x".repeat(12_000);
  }
}
