package io.agentsync.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Programs that were written against a release of the test kit still compile and run. */
@Tag("needs-time")
class ReleasedTestKitApiTest {

  @Test
  void nothingThatProgramsUseOrExtendHasChanged() throws Exception {
    Process comparison =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                "../../sdk/src/test/java/io/agentsync/PublicApi.java",
                "../testkit/target/classes")
            .start();
    String changes = new String(comparison.getInputStream().readAllBytes(), UTF_8);
    String errors = new String(comparison.getErrorStream().readAllBytes(), UTF_8);

    assertThat(comparison.waitFor()).as(errors).isZero();
    assertThat(changes).isEmpty();
  }
}
