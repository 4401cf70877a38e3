package io.agentsync.cli.waits;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.TestStore;
import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An agent counts as waiting only while a process is really blocked for it. */
class WaitingScriptTest {

  @TempDir private Path directory;

  @Test
  void anAgentIsWaitingUntilItsSyncCommandIsKilled() throws IOException, InterruptedException {
    try (TestStore store = new TestStore(directory)) {
      Tool.on(directory).run("register", "a");
      Process sync =
          new ProcessBuilder(
                  Tool.command(
                      directory, "sync", "p", "--agent", "a", "--with", "b", "--timeout", "10m"))
              .redirectErrorStream(true)
              .redirectOutput(Redirect.DISCARD)
              .start();
      try {
        store.awaitArrival("p", "a");
        assertThat(waitingAt()).isEqualTo("\"p\"");
      } finally {
        sync.destroyForcibly().waitFor();
      }
      assertThat(waitingAt()).isEqualTo("null");
    }
  }

  @Test
  void anAgentThatArrivedWithoutBlockingIsNotWaiting() {
    Tool.on(directory).run("register", "a");
    Tool.on(directory).run("arrive", "p", "--agent", "a", "--with", "b");

    assertThat(waitingAt()).isEqualTo("null");
  }

  private String waitingAt() {
    return Tool.on(directory).run("registry", "--json").json().at("/agents/0/waitingAt").toString();
  }
}
