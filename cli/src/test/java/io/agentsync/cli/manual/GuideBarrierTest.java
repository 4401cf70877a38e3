package io.agentsync.cli.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.Main;
import io.agentsync.cli.testing.Page;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Java guide's barrier in three processes. It needs no shell, so it runs anywhere. */
@Tag("needs-time")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class GuideBarrierTest {

  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final String MEET = "agent.meet(\"draft\");";

  private final List<Process> processes = new ArrayList<>();

  @TempDir Path directory;

  /** Adds an editor to the team, and keeps each worker in its step until its input is closed. */
  @BeforeEach
  void compileTheExample() throws IOException {
    String example = Page.of("docs/java.md").program("Coauthor.java");
    assertThat(example).contains("\"reviewer\")", MEET);
    String pause =
        "System.out.println(\"working\"); new java.util.Scanner(System.in).hasNextLine();";
    Path source = directory.resolve("Coauthor.java");
    Files.writeString(
        source,
        example.replace("\"reviewer\")", "\"reviewer\", \"editor\")").replace(MEET, pause + MEET));
    String[] arguments = {"-proc:none", "-cp", CLASS_PATH, source.toString()};
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
  }

  @AfterEach
  void endTheProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void threeWorkersMeet() throws Exception {
    for (Process worker : startTheTeam()) {
      worker.getOutputStream().close();
    }

    for (Process worker : processes) {
      assertThat(output(worker)).contains(" is done");
      assertThat(worker.waitFor()).isZero();
    }
  }

  @Test
  void diagnoseNamesTheKilledWorker() throws Exception {
    List<Process> team = startTheTeam();
    Process editor = team.get(2);
    team.get(0).getOutputStream().close();
    team.get(1).getOutputStream().close();
    awaitTwoArrivals();
    // Unlike the process, its handle leaves the input open, so that the editor cannot continue.
    editor.toHandle().destroyForcibly();

    assertThat(output(team.get(0))).contains("AGENT_LOST", "editor");
    assertThat(output(team.get(1))).contains("AGENT_LOST", "editor");
    assertThat(output(java(Main.class.getName(), "diagnose")))
        .contains("editor died", "pid " + editor.pid())
        .doesNotContain("writer died", "reviewer died");
  }

  private void awaitTwoArrivals() throws InterruptedException {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory.resolve("store").toString())) {
      while (sync.findInAllRuns("draft").stream().noneMatch(it -> it.arrived().size() == 2)) {
        Thread.sleep(50);
      }
    }
  }

  /** Returns the writer, the reviewer and the editor, once all are working. */
  private List<Process> startTheTeam() throws IOException {
    List<Process> team =
        List.of(
            java("Coauthor", "writer"), java("Coauthor", "reviewer"), java("Coauthor", "editor"));
    for (Process worker : team) {
      List<String> lines = new ArrayList<>();
      assertThat(worker.inputReader(UTF_8).lines().peek(lines::add).anyMatch("working"::equals))
          .as("%s", lines)
          .isTrue();
    }
    return team;
  }

  private Process java(String main, String... arguments) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            directory + File.pathSeparator + CLASS_PATH,
            main);
    builder.command().addAll(List.of(arguments));
    builder.environment().put("AGENT_SYNC_STORE", directory.resolve("store").toString());
    Process process = builder.redirectErrorStream(true).start();
    processes.add(process);
    return process;
  }

  private static String output(Process process) {
    return String.join("\n", process.inputReader(UTF_8).lines().toList());
  }
}
