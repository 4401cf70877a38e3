package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.testing.Container;
import io.agentsync.cli.testing.Tool;
import io.agentsync.testing.NeedsProc;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("needs-time")
@NeedsProc
@Timeout(120)
class HiddenProcessesTest {

  /** Has the effect of hidepid that matters, and unlike hidepid needs no second user. */
  private static final String HIDE = "mount -t tmpfs none /proc/1 && exec \"$@\"";

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void r02_doctorSaysThatDeathsAreNotProven(boolean storeExists, @TempDir Path directory)
      throws Exception {
    assumeTrue(Container.WORKS, "needs namespaces");
    Path store = directory.resolve("store");
    if (storeExists) {
      Tool.on(store).run("register", "worker");
    }
    List<String> command =
        new ArrayList<>(List.of("unshare", "--map-root-user", "--mount", "sh", "-c", HIDE, "sh"));
    command.addAll(Tool.command(store, "doctor", "-o", "plain"));

    Process doctor = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(doctor.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    doctor.waitFor();

    assertThat(output).contains("hidepid");
  }
}
