package io.agentsync.cli.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.testing.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("needs-time")
class StoreNamedLikeAFileTest {

  private static String register(Path store) throws IOException {
    Process tool = new ProcessBuilder(Tool.command(store, "register", "a")).start();
    return new String(tool.getErrorStream().readAllBytes(), UTF_8);
  }

  @Test
  void itsCreationIsLoggedOnce(@TempDir Path directory) throws IOException {
    Path store = directory.resolve("registry.json");

    assertThat(register(store)).containsOnlyOnce("it is a directory");
    assertThat(register(store)).isEmpty();
  }
}
