package io.agentsync.cli.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Checkout;
import io.agentsync.cli.testing.LocalPostgres;
import io.agentsync.cli.testing.Page;
import io.agentsync.cli.testing.ShortPath;
import io.agentsync.cli.testing.Tool;
import java.io.File;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A shell job that was killed under a released commit finishes with today's tool, and repeats no
 * call that has a result. Each engine's module holds the recorded store.
 */
@Tag("ci")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReleasedScriptTest {

  private static final Path SCRIPT = Path.of("src/test/resources/sample-resumed-job.sh");

  @TempDir(factory = ShortPath.class)
  private Path directory;

  @Test
  void aKilledScriptFinishesInADirectory() throws Exception {
    Path source = recorded("sdk").resolve("store");
    Path store = directory.resolve("store");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, store.resolve(source.relativize(file)));
      }
    }

    assertFinishes(store.toString());
  }

  @Test
  void aKilledScriptFinishesOnPostgres() throws Exception {
    LocalPostgres.run(
        location -> {
          String url = "jdbc:" + location.replace("agents@", "");
          try (Connection connection = DriverManager.getConnection(url, "agents", "");
              Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(recorded("engines/postgresql").resolve("dump.sql")));
          }

          assertFinishes(location);
        });
  }

  @Test
  void aKilledScriptFinishesOnZooKeeper() throws Exception {
    Path data = Files.createDirectories(directory.resolve("zookeeper/version-2"));
    try (DirectoryStream<Path> snapshots =
        Files.newDirectoryStream(recorded("engines/zookeeper"), "snapshot.*")) {
      for (Path snapshot : snapshots) {
        Files.copy(snapshot, data.resolve(snapshot.getFileName()));
      }
    }
    InstanceSpec spec =
        new InstanceSpec(
            data.getParent().toFile(),
            -1,
            -1,
            -1,
            false,
            -1,
            2000,
            1000,
            Map.of("clientPortAddress", "127.0.0.1"));

    try (TestingServer server = new TestingServer(spec, true)) {
      assertFinishes(
          "zookeeper://%s/agents?connect-timeout=30s".formatted(server.getConnectString()));
    }
  }

  private static Path recorded(String module) {
    return Page.ROOT.resolve(module).resolve("src/test/resources/stores/56382627-resumed");
  }

  private void assertFinishes(String store) throws Exception {
    Path bin = Files.createDirectory(directory.resolve("bin"));
    String tool =
        Tool.java(Main.class.getName()).stream().collect(Collectors.joining("' '", "'", "'"));
    Checkout.makeExecutable(
        Files.writeString(bin.resolve("sync-diag"), "#!/bin/sh\nexec " + tool + " \"$@\"\n"));
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder("sh", SCRIPT.toAbsolutePath().toString())
            .directory(directory.toFile())
            .redirectInput(new File("/dev/null"))
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().put("PATH", bin + File.pathSeparator + System.getenv("PATH"));
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.environment().put("AGENT_SYNC_STORE", store);

    Process script = builder.start();
    try {
      assertThat(script.waitFor()).as(Files.readString(err)).isZero();
    } finally {
      script.descendants().forEach(ProcessHandle::destroyForcibly);
      script.destroyForcibly();
    }

    assertThat(Files.readAllLines(directory.resolve("calls")))
        .containsExactlyInAnyOrder("in-flight-worker", "in-flight-step", "not-started");
    assertThat(Files.readAllLines(out))
        .containsExactly(
            "plan by the release",
            "notes by the release",
            "empty by the release",
            "not-started by today",
            "in-flight-step by today",
            "solar by the release",
            "in-flight-worker by today",
            "{\"text\":\"wind by the release\"}");
  }
}
