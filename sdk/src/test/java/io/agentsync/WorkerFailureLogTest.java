package io.agentsync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.PrintedWarnings;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Needs a process of its own, because the tests have no logger. */
@Tag("ci")
class WorkerFailureLogTest {
  static final class Program {
    private Program() {}

    public static void main(String[] args) throws Exception {
      CountDownLatch running = new CountDownLatch(1);
      try (AgentSynchronizer sync = AgentSynchronizer.open("memory://log");
          SyncJob job = sync.job()) {
        job.fanOut(
                "numbers",
                List.of("1", "Bearer madeup42"),
                Integer.class,
                (me, text) -> Integer.valueOf(text))
            .atLeast(1)
            .await();
        job.fanOut(
                "race",
                List.of(1, 2),
                Integer.class,
                (me, number) -> {
                  if (number == 2) {
                    running.countDown();
                    new CountDownLatch(1).await();
                  }
                  running.await();
                  return number;
                })
            .quorum(1)
            .await();
      }
    }
  }

  @Test
  void aFailedWorkerIsLoggedOnceAndAStoppedOneIsNot() throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dslf4j.provider=" + PrintedWarnings.class.getName(),
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(program.getInputStream().readAllBytes(), UTF_8))
        .containsOnlyOnce("\"numbers\" failed.")
        .contains("Bearer ***")
        .doesNotContain("Bearer madeup42", "\"race\" failed.");
    assertThat(program.waitFor()).isZero();
  }
}
