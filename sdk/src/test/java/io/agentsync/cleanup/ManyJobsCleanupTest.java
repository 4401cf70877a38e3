package io.agentsync.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SyncJob;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.SyncState;
import io.agentsync.testing.JobProcesses;
import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The service keeps running while another process cleans up its jobs. */
@Tag("needs-time")
class ManyJobsCleanupTest {

  private static final CleanupOptions EVERYTHING =
      new CleanupOptions(
          Duration.ZERO,
          Set.of(SyncState.COMPLETED),
          Optional.empty(),
          Optional.of(Duration.ZERO),
          false);

  @TempDir Path directory;
  private JobProcesses store;

  @BeforeEach
  void open() {
    store = new JobProcesses(directory);
  }

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void aCleanupOfManyJobsAddsNeitherFilesNorDiskUse() throws Exception {
    AgentSynchronizer service = store.outside();
    for (int i = 0; i < TestSize.of(200, 2_000); i++) {
      try (SyncJob job = service.job("j" + i)) {
        job.agent("worker").deliver("g", me -> "text");
        job.agent("lead").call(me -> me.gather("g", String.class).expect(1).await());
      }
    }
    store.time.advance(Duration.ofMinutes(1));

    for (CleanupOptions stage : List.of(CleanupOptions.COMPLETED, EVERYTHING)) {
      LongSummaryStatistics before = blocks();
      store.outside().cleanup(stage);
      LongSummaryStatistics after = blocks();
      assertThat(after.getCount()).isLessThan(before.getCount());
      assertThat(after.getSum()).isLessThan(before.getSum());
    }
    assertThat(store.files()).isEmpty();
  }

  /** Returns how many blocks of 4 KiB the files and directories take. */
  private LongSummaryStatistics blocks() throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.mapToLong(it -> (it.toFile().length() + 4095) / 4096).summaryStatistics();
    }
  }
}
