package io.agentsync.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobWorkloadTest {
  @Test
  void everyImplementationReturnsTheRightResultsAndGetsARow(@TempDir Path directory)
      throws IOException {
    assertThat(JobWorkload.measure(directory, directory, 5, 1, Duration.ZERO))
        .hasSize(3)
        .last()
        .asString()
        .contains("invokeAll");
  }
}
