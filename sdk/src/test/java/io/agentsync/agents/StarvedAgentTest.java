package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A moment without file descriptors costs the calls of that moment, and nothing later. */
@Timeout(60)
@Tag("needs-time")
class StarvedAgentTest {

  @TempDir Path store;

  @Test
  void w02_whereverDescriptorsRunOut_allSyncPointsWorkAgainLater() throws Exception {
    assumeFalse(System.getProperty("os.name").startsWith("Windows"), "no limits here");
    List<String> command =
        List.of(
            "sh",
            "-c",
            "ulimit -n 200 && exec \"$@\"",
            "sh",
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:-MaxFDLimit",
            // A compiler thread may open a cgroup's file, and free its descriptor later.
            "-Xint",
            "-cp",
            System.getProperty("java.class.path"),
            StarvedAgent.class.getName(),
            store.toString());
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(said).matches("starved [1-9], fed %d\n".formatted(StarvedAgent.POINTS));
  }
}
