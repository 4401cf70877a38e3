package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Causes in a store that an earlier version shares. */
@Tag("needs-time")
@Timeout(300)
class CausesAcrossVersionsTest {

  private static final int GENERATIONS = TestSize.of(100, 1_000);

  /** Takes part as the agent of its second argument, and prints each outcome. */
  private static final String PROGRAM =
      """
      import io.agentsync.*;
      import io.agentsync.model.*;
      import java.util.Set;

      class Rounds {
        public static void main(String[] args) throws Exception {
          try (AgentSynchronizer sync = AgentSynchronizer.open(args[0])) {
            for (int i = 1; i <= %d; i++) {
              boolean fails = i %% 10 >= 7;
              SyncOptions options = SyncOptions.builder().timeout(java.time.Duration.ofMinutes(1)).build();
              Set<String> team = fails ? Set.of("old", "new", "c", "ghost") : Set.of("old", "new");
              var result = sync.joinOrCreateSyncPoint("p", args[1], team, options);
              if (fails && args[1].equals(i %% 20 < 10 ? "old" : "new")) {
                while (!sync.getSyncStatus("p").open() || sync.getSyncStatus("p").arrived().size() < 2) {}
                sync.beginAnew("c");
                sync.joinOrCreateSyncPoint("p", "c", team, java.time.Duration.ofMillis(5));
              }
              SyncResult end = result.join();
              System.out.println(end.generation() + " " + end.outcome() + " " + end.arrived() + end.reason());
            }
          }
        }
      }
      """
          .formatted(GENERATIONS);

  @TempDir Path directory;

  @Test
  void sp21_commit65662baAgreesOnEveryOutcome() throws Exception {
    String classPath = System.getProperty("java.class.path");
    Path old = compile("65662ba", classPath);
    Files.writeString(directory.resolve("Rounds.java"), PROGRAM);
    List<Process> agents = List.of(start("old", old + ":" + classPath), start("new", classPath));
    try {
      for (Process agent : agents) {
        assertThat(agent.waitFor()).isZero();
      }
    } finally {
      agents.forEach(Process::destroyForcibly);
    }

    assertThat(Files.readAllLines(directory.resolve("new.txt")))
        .hasSize(GENERATIONS)
        .isEqualTo(Files.readAllLines(directory.resolve("old.txt")))
        .filteredOn(line -> line.contains("TIMED_OUT"))
        .hasSize(GENERATIONS * 3 / 10);
    if (!TestSize.FULL) {
      // A cold JVM on a busy machine finds no cause within such short timeouts.
      return;
    }
    assertThat(Files.readAllLines(directory.resolve("store/syncpoints/p.jsonl")))
        .filteredOn(line -> line.startsWith("{\"kind\":\"timeout\""))
        .as("each version has ended some")
        .anyMatch(line -> line.contains("\"cause\""))
        .anyMatch(line -> !line.contains("\"cause\""));
  }

  private Path compile(String commit, String classPath) throws Exception {
    String unpack =
        "git -C .. archive %s sdk/src/main/java/io | tar -x -C '%s'".formatted(commit, directory);
    ProcessBuilder git = new ProcessBuilder("sh", "-c", unpack);
    // Git may need the developer's settings to trust this checkout.
    git.environment()
        .compute("HOME", (name, home) -> System.getProperty("agentsync.developerHome", home));
    assumeTrue(git.start().waitFor() == 0, "needs the history");
    Path classes = directory.resolve("classes");
    try (Stream<Path> files = Files.walk(directory.resolve("sdk"))) {
      Stream<String> options =
          Stream.of("-proc:none", "-encoding", "UTF-8", "-cp", classPath, "-d", classes.toString());
      String[] arguments =
          Stream.concat(options, files.map(Path::toString).filter(it -> it.endsWith(".java")))
              .toArray(String[]::new);
      assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    }
    return classes;
  }

  private Process start(String agent, String classPath) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(
            java,
            "-XX:TieredStopAtLevel=1",
            "-cp",
            classPath,
            "Rounds.java",
            directory.resolve("store").toString(),
            agent)
        .directory(directory.toFile())
        .redirectOutput(directory.resolve(agent + ".txt").toFile())
        .redirectError(directory.resolve(agent + ".log").toFile())
        .start();
  }
}
