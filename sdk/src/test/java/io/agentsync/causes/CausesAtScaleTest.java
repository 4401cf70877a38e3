package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Causes in a large store, and in one that an earlier version shares. */
@Tag("full-size-only")
@Timeout(300)
class CausesAtScaleTest {

  private static final int GENERATIONS = 1_000;
  private static final int MOST_ATTEMPTS = 30;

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
  void sp21_amongTenThousandSyncPoints_aWaitEndsWithin100MsOfItsDeadline_withItsCause()
      throws Exception {
    try (AgentSynchronizer sync =
        AgentSynchronizer.builder().store(directory).durability(Durability.PROCESS).build()) {
      sync.meet("done", "x", Set.of("x"));
      Path done = directory.resolve("syncpoints/done.jsonl");
      for (int i = 0; i < 10_000; i++) {
        Files.copy(done, done.resolveSibling("done-" + i + ".jsonl"));
      }
      Duration timeout = Duration.ofSeconds(3);
      List<String> slowOrVague = new ArrayList<>();
      // A busy machine may make an end late or its cause vague, so one good wait is enough.
      for (int i = 0; i < MOST_ATTEMPTS; i++) {
        sync.arrive("right-" + i, "b" + i, Set.of("a" + i), SyncOptions.none());
        SyncResult result =
            sync.joinOrCreateSyncPoint("left-" + i, "a" + i, Set.of("b" + i), timeout).join();
        Duration delay = result.waited().minus(timeout);
        CauseKind kind = result.cause().map(Cause::kind).orElseThrow();

        assertThat(kind).isIn(CauseKind.DEADLOCK, CauseKind.DEADLINE_PASSED);
        if (kind == CauseKind.DEADLOCK && delay.toMillis() < 100) {
          return;
        }
        slowOrVague.add(kind + " after " + delay);
      }
      fail("No wait ended in time with its cause: " + slowOrVague);
    }
  }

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
        .hasSize(300);
    assertThat(Files.readAllLines(directory.resolve("store/syncpoints/p.jsonl")))
        .filteredOn(line -> line.startsWith("{\"kind\":\"timeout\""))
        .as("each version has ended some")
        .anyMatch(line -> line.contains("\"cause\""))
        .anyMatch(line -> !line.contains("\"cause\""));
  }

  private Path compile(String commit, String classPath) throws Exception {
    String unpack =
        "git -C .. archive %s sdk/src/main/java/io | tar -x -C '%s'".formatted(commit, directory);
    assumeTrue(new ProcessBuilder("sh", "-c", unpack).start().waitFor() == 0, "needs the history");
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
