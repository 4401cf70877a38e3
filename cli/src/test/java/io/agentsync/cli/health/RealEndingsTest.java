package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.health.SiteAgent.Kind;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the check says when a real process ends while nobody is waiting for it, and that {@link
 * SiteAgent} records the same.
 */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class RealEndingsTest {
  /**
   * One column for each {@link Runner}. In a job, a cell is the outcome, and only a failure raises
   * an alarm.
   */
  private static final String TABLE =
      """
      ending  in   CLASS   CLASS_MEMBER  BLOCK   BLOCK_MEMBER  EXEC    PHASES
      error   -    alarm   alarm         alarm   alarm         alarm   alarm
      TERM    -    quiet   quiet         quiet   quiet         quiet   quiet
      INT     -    quiet   quiet         quiet   quiet         quiet   quiet
      KILL    -    alarm   alarm         alarm   alarm         alarm   alarm
      error   job  failed  failed        failed  failed        failed  failed
      TERM    job  good    abandoned     good    abandoned     failed  abandoned
      INT     job  good    abandoned     good    abandoned     failed  abandoned
      KILL    job  failed  failed        failed  failed        failed  failed
      """;

  /** The fields of a record that do not depend on its process or its time. */
  private static final List<String> FIELDS =
      List.of(
          "/kind",
          "/status",
          "/action",
          "/stopped",
          "/teams",
          "/process/starter",
          "/detail/errorLine",
          "/detail/rootException",
          "/detail/stderrNotKept",
          "/failure/error",
          "/failure/run",
          "/failure/passedOn");

  enum Runner {
    CLASS(Kind.CLASSES, "pod"),
    CLASS_MEMBER(Kind.CLASSES, "crawler"),
    BLOCK(Kind.BLOCKS, "pod"),
    BLOCK_MEMBER(Kind.BLOCKS, "crawler"),
    EXEC(Kind.COMMANDS, "pod"),
    PHASES(Kind.COMMANDS, "crawler");

    final Kind kind;
    final String agent;

    Runner(Kind kind, String agent) {
      this.kind = kind;
      this.agent = agent;
    }
  }

  record Cell(String ending, boolean inJob, Runner runner, String verdict) {
    Path directory() {
      return root.resolve(ending + "-" + inJob + "-" + runner);
    }
  }

  @TempDir static Path root;
  private static final List<Process> STARTED = new ArrayList<>();

  static List<Cell> cells() {
    List<String[]> rows = TABLE.lines().map(it -> it.split(" +", -1)).toList();
    List<Cell> cells = new ArrayList<>();
    for (String[] row : rows.subList(1, rows.size())) {
      for (int i = 2; i < row.length; i++) {
        cells.add(new Cell(row[0], row[1].equals("job"), Runner.valueOf(rows.get(0)[i]), row[i]));
      }
    }
    return cells;
  }

  @BeforeAll
  @Timeout(400)
  static void playEndings() throws Exception {
    for (String ending : cells().stream().map(Cell::ending).distinct().toList()) {
      play(ending, cells().stream().filter(it -> it.ending().equals(ending)).toList());
    }
  }

  private static void play(String ending, List<Cell> cells) throws Exception {
    List<Process> processes = new ArrayList<>();
    List<String> java = Tool.java(EndingAgentsMain.class.getName());
    for (Cell cell : cells) {
      Runner runner = cell.runner();
      if (runner.kind == Kind.COMMANDS) {
        processes.add(start(cell.directory(), commandOf(cell)));
      } else {
        Files.createDirectories(cell.directory());
        java.addAll(
            List.of(
                cell.directory().toString(),
                runner.kind.name(),
                runner.agent,
                String.valueOf(cell.inJob())));
      }
    }
    processes.add(start(root, java));
    for (Cell cell : cells) {
      awaitStart(cell.directory());
      if (cell.runner() == Runner.EXEC) {
        // The command may be running before exec has registered its process.
        SituationMaker.until(
            "the command is registered", () -> records(cell.directory(), "pod").size() > 2);
      }
    }
    for (Process process : processes) {
      end(process, ending);
    }
    for (Process process : processes) {
      process.waitFor();
    }
  }

  private static List<String> commandOf(Cell cell) {
    List<String> command = Tool.command(cell.directory().resolve("store"));
    command.addAll(
        cell.runner() == Runner.EXEC
            ? List.of("exec")
            : List.of("phases", "--agent=crawler", "--with=" + String.join(",", Site.TEAM)));
    if (cell.inJob()) {
      command.add("--job=j");
    }
    command.add(cell.runner() == Runner.EXEC ? "pod" : String.join(",", Site.PHASES));
    command.addAll(
        List.of(
            "sh",
            "-c",
            ": >up; "
                + (cell.ending().equals("error") ? "echo boom >&2; exit 1" : "exec sleep 400")));
    return command;
  }

  /** A build in the background ignores SIGINT, and on a terminal, exec would not pass it on. */
  private static Process start(Path directory, List<String> command) throws IOException {
    List<String> words = new ArrayList<>(List.of("setsid", "env", "--default-signal=INT"));
    words.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(Files.createDirectories(directory).toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile());
    builder.environment().put("TMPDIR", directory.toString());
    Process process = builder.start();
    STARTED.add(process);
    return process;
  }

  private static void awaitStart(Path directory) throws InterruptedException {
    while (!Files.exists(directory.resolve("up"))) {
      Thread.sleep(20);
    }
  }

  private static void end(Process process, String ending) throws Exception {
    switch (ending) {
      case "error" -> process.getOutputStream().close();
      case "KILL" -> kill(process);
      default ->
          new ProcessBuilder("sh", "-c", "kill -s " + ending + " " + process.pid())
              .start()
              .waitFor();
    }
  }

  private static void kill(Process process) throws InterruptedException {
    List<ProcessHandle> commands = process.descendants().toList();
    process.toHandle().destroyForcibly();
    process.waitFor();
    commands.forEach(ProcessHandle::destroyForcibly);
  }

  @AfterAll
  static void endAll() throws InterruptedException {
    for (Process process : STARTED) {
      if (process.isAlive()) {
        kill(process);
      }
    }
  }

  private static Tool.Ran check(Path directory, String... options) {
    return Tool.on(directory.resolve("store"))
        .run(Tool.plus(new String[] {"stats", "--check"}, options));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void anEndingHasItsVerdict(Cell cell) {
    Tool.Ran check = check(cell.directory());

    assertThat(check.code())
        .as("%s: %s", cell, check)
        .isEqualTo(Set.of("alarm", "failed").contains(cell.verdict()) ? 1 : 0);
    if (cell.inJob()) {
      JsonNode jobs =
          Tool.on(cell.directory().resolve("store")).run("jobs", "--job=j", "--json").json();
      assertThat(jobs.at("/jobs/0/outcome").asString()).isEqualToIgnoringCase(cell.verdict());
    }
  }

  static Stream<Cell> simulatedCells() {
    return cells().stream().filter(it -> !it.ending().equals("INT"));
  }

  @ParameterizedTest
  @MethodSource("simulatedCells")
  void aSimulatedEndingLeavesTheSameRecords(Cell cell, @TempDir Path directory) throws Exception {
    String agent = cell.runner().agent;
    try (Site site = new Site(directory, new ManualTime())) {
      site.play("as " + cell.runner().kind);
      if (cell.inJob()) {
        site.play("in job j");
      }
      site.play(agent + " starts");
      site.play(
          agent
              + switch (cell.ending()) {
                case "error" -> " throws boom";
                case "KILL" -> " dies";
                default -> " stops";
              });

      assertThat(records(directory, agent))
          .as("%s", cell)
          .isEqualTo(records(cell.directory(), agent));
    }
  }

  private static List<String> records(Path directory, String agent) throws IOException {
    Path journal;
    try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
      journal =
          files
              .filter(
                  it ->
                      it.endsWith(agent + ".jsonl")
                          && directory.relativize(it).toString().contains("agents"))
              .findFirst()
              .orElseThrow();
    }
    return Files.readAllLines(journal).stream()
        .filter(it -> it.endsWith("}"))
        .map(JsonMapper.shared()::readTree)
        .filter(it -> !it.path("kind").asString().equals("beat"))
        .map(it -> FIELDS.stream().map(it::at).toList().toString())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"trap 'exit 130' TERM; kill $PPID; while :; do sleep 0.1; done", "kill $$"})
  void aSignalThatExecHasNotReceivedIsAFailure(String script, @TempDir Path directory)
      throws Exception {
    start(directory, Tool.command(directory.resolve("store"), "exec", "pod", "sh", "-c", script))
        .waitFor();

    assertThat(check(directory).code()).isEqualTo(1);
  }

  @Test
  void aJavaAgentUnderExecStopsCleanly(@TempDir Path directory) throws Exception {
    List<String> command = Tool.command(directory.resolve("store"), "exec", "pod");
    command.addAll(Tool.java(EndingAgentsMain.class.getName()));
    command.addAll(List.of(directory.toString(), "BLOCKS", "pod", "false"));
    Process exec = start(directory, command);
    awaitStart(directory);

    end(exec, "TERM");

    assertThat(exec.waitFor()).isEqualTo(143);
    assertThat(check(directory, "--require-alive=pod").code()).isZero();
  }
}
