package io.agentsync.results;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.barriers.RoundsMain;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What has ended costs a process next to no memory. */
@Timeout(600)
@Tag("full-size-only")
class SmallHeapTest {

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"24, 10, 2000, 0", "48, 30, 60, 20000", "24, 15000, 1, 0"})
  void neitherRoundsNorPayloadsNorSyncPointsFillTheHeap(
      int megabytes, int points, int rounds, int payload) throws Exception {
    assertThat(run(megabytes, points, rounds, payload)).endsWith("done\n");
  }

  @Test
  @EnabledIfSystemProperty(named = "agentsync.torture", matches = "full")
  void sixtySyncPointsOfFourThousandRoundsFitInto96Megabytes() throws Exception {
    assertThat(run(96, 60, 4000, 0)).endsWith("done\n");
  }

  private String run(int megabytes, int points, int rounds, int payload) throws Exception {
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx" + megabytes + "m",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                RoundsMain.class.getName(),
                directory.resolve("store").toString(),
                Integer.toString(points),
                Integer.toString(rounds),
                Integer.toString(payload))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(500, TimeUnit.SECONDS)).isTrue();
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }
}
