package io.agentsync.benchmark;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.AgentSynchronizer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JobServiceTest {

  @TempDir Path directory;

  @Test
  void eachOrderGetsOneAnswer() throws Exception {
    assertThat(answersTo("run 2 1\nrun 4 2\n")).hasLineCount(2);
  }

  @Test
  void aListingWithoutTheHeldJobsIsNotMeasured() {
    assertThatThrownBy(() -> answersTo("run 1 1\nlist\n")).hasMessageContaining("running jobs");
  }

  private String answersTo(String orders) throws Exception {
    ByteArrayOutputStream answers = new ByteArrayOutputStream();
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      new AgentSyncJobs(sync)
          .serve(
              new ByteArrayInputStream(orders.getBytes(UTF_8)),
              new PrintStream(answers, true, UTF_8));
    }
    return answers.toString(UTF_8);
  }
}
