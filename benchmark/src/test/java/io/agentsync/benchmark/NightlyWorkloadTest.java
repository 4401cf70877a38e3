package io.agentsync.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NightlyWorkloadTest {

  @Test
  void bothJobsGetTheirTimesAndSizesAtTwoNights(@TempDir Path directory) throws IOException {
    assertThat(new NightlyWorkload(directory, 4).measureRuns())
        .hasSize(8)
        .anyMatch(it -> it.startsWith("| ms for run 1 | without a cleanup |"))
        .last()
        .asString()
        .contains("with a cleanup every night");
  }
}
