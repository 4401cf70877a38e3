package io.agentsync.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Durability;
import java.io.File;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The test kit can start and kill processes on every platform. */
@Tag("needs-time")
class ClientProcessTest {

  @Test
  void theKillSignalEndsAProcess() throws Exception {
    try (ClientPool clients = new ClientPool("memory://kill", Durability.PROCESS, 1)) {
      assertThat(clients.get(0).signal("KILL")).isTrue();

      assertThat(clients.get(0).exits(Eventually.MAX_WAIT)).isTrue();
    }
  }

  @Test
  void aClassPathMayBeLongerThanACommandLine() throws Exception {
    // Linux allows 128 KiB in one argument, and Windows allows less.
    String padding = (File.pathSeparator + "no such\\directory".repeat(10)).repeat(800);
    ProcessBuilder java =
        new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    java.command().addAll(ClassPathOption.of(System.getProperty("java.class.path") + padding));
    java.command().add(ClientMain.class.getName());
    java.command().add("memory://long");
    java.command().add(Durability.PROCESS.name());
    Process process = java.redirectErrorStream(true).start();
    process.getOutputStream().close();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).contains("ready");
  }
}
