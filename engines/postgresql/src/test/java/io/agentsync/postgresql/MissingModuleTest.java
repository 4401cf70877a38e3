package io.agentsync.postgresql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.Engines;
import io.agentsync.model.Durability;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM without java.sql, as a named module gets unless it requires that module. */
@Timeout(60)
class MissingModuleTest {

  static final class Program {
    private Program() {}

    public static void main(String[] args) {
      Engines.open(args[0], Durability.POWER).close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"agents", "agents:password"})
  void theErrorNamesTheLineToAdd(String login) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--limit-modules=java.base",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                "postgresql://" + login + "@127.0.0.1:1/agents")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();

    assertThat(output).contains("InvalidRequestException", "`requires java.sql;`");
  }
}
