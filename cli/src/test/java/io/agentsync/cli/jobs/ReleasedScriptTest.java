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
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.curator.test.InstanceSpec;
import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A shell job that was killed under a released commit finishes with today's tool, and repeats no
 * call that has a result. Each engine's module holds the recorded store.
 */
@Tag("ci")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ReleasedScriptTest {

  /** A script, with the calls that it still has to make and all that it prints. */
  record Sample(String script, List<String> calls, String output) {}

  private static final Sample STEPS =
      new Sample(
          "sample-resumed-job.sh",
          List.of("in-flight-worker", "in-flight-step", "not-started"),
          """
          plan by the release
          notes by the release
          empty by the release
          not-started by today
          in-flight-step by today
          solar by the release
          in-flight-worker by today
          {"text":"wind by the release"}
          """);

  private static final Sample BATCHES =
      new Sample(
          "sample-batches.sh",
          List.of("tides.txt", "summary", "failed", "in-flight", "queued"),
          """
          redone-script: "ABANDONED"
          chapter 9 by the release
          chapter 10 by the release
          chapter 11 by the release
          chapter 2 by the release
          chapter 1 by the release
          plan by the release
          summary by today
          wind.txt by the release
          tides.txt by today
          solar.txt by the release
          small by the release
          failed by today
          in-flight by today
          queued by today
          finished-batch: "GOOD"
          redone-script: "GOOD"
          killed-batch: "GOOD"
          """);

  @TempDir(factory = ShortPath.class)
  private Path directory;

  static Stream<Arguments> recordings() {
    return Stream.of(
        Arguments.of("56382627-resumed", STEPS),
        Arguments.of("9fd4d8fb-resumed", STEPS),
        Arguments.of("9fd4d8fb-stages", BATCHES));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordings")
  void aKilledScriptFinishesInADirectory(String release, Sample sample) throws Exception {
    Path source = recorded("sdk", release).resolve("store");
    Path store = directory.resolve("store");
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, store.resolve(source.relativize(file)));
      }
    }

    assertFinishes(sample, store.toString());
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordings")
  void aKilledScriptFinishesOnPostgres(String release, Sample sample) throws Exception {
    LocalPostgres.run(
        location -> {
          String url = "jdbc:" + location.replace("agents@", "");
          try (Connection connection = DriverManager.getConnection(url, "agents", "");
              Statement statement = connection.createStatement()) {
            statement.execute(
                Files.readString(recorded("engines/postgresql", release).resolve("dump.sql")));
          }

          assertFinishes(sample, location);
        });
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("recordings")
  void aKilledScriptFinishesOnZooKeeper(String release, Sample sample) throws Exception {
    Path data = Files.createDirectories(directory.resolve("zookeeper/version-2"));
    try (DirectoryStream<Path> snapshots =
        Files.newDirectoryStream(recorded("engines/zookeeper", release), "snapshot.*")) {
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
          sample, "zookeeper://%s/agents?connect-timeout=30s".formatted(server.getConnectString()));
    }
  }

  private static Path recorded(String module, String release) {
    return Page.ROOT.resolve(module).resolve("src/test/resources/stores").resolve(release);
  }

  private void assertFinishes(Sample sample, String store) throws Exception {
    Path bin = Files.createDirectory(directory.resolve("bin"));
    String tool =
        Tool.java(Main.class.getName()).stream().collect(Collectors.joining("' '", "'", "'"));
    Checkout.makeExecutable(
        Files.writeString(bin.resolve("sync-diag"), "#!/bin/sh\nexec " + tool + " \"$@\"\n"));
    Path out = directory.resolve("out");
    Path err = directory.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(
                "sh", Path.of("src/test/resources", sample.script()).toAbsolutePath().toString())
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
        .containsExactlyInAnyOrderElementsOf(sample.calls());
    assertThat(Files.readAllLines(out)).isEqualTo(sample.output().lines().toList());
  }
}
