package io.agentsync.cli.health;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.cli.health.SiteAgent.Kind;
import io.agentsync.cli.testing.Container;
import io.agentsync.cli.testing.ProcessTree;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.testing.AgentThreads;
import io.agentsync.testing.TestSize;
import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import tools.jackson.databind.json.JsonMapper;

/**
 * What the check says when a real process ends while nobody is waiting for it, on the host and in
 * containers, and that {@link SiteAgent} records the same.
 */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class RealEndingsTest {
  /**
   * One column for each {@link Runner}. In a job, a cell is the outcome, and ! marks an alarm. A
   * freeze is checked two minutes later. Of two verdicts, the second is for a check that cannot see
   * the agent's processes. In the row "trap", the whole process group gets SIGTERM, which the
   * command answers with exit code 1. In the row "exit", the agent calls System.exit.
   */
  private static final String TABLE =
      """
      ending   in   CLASS     CLASS_MEMBER  BLOCK     BLOCK_MEMBER  EXEC              PHASES
      error    -    alarm     alarm         alarm     alarm         alarm             alarm
      TERM     -    quiet     quiet         quiet     quiet         quiet             quiet
      INT      -    quiet     quiet         quiet     quiet         quiet             quiet
      trap     -    -         -             -         -             quiet             quiet
      exit     -    quiet     quiet         quiet     quiet         -                 -
      KILL     -    alarm     alarm         alarm     alarm         alarm             alarm
      freeze   -    alarm     alarm         alarm     alarm         alarm             alarm
      restart  -    quiet     quiet         quiet     quiet         quiet             quiet
      error    job  failed!   failed!       failed!   failed!       failed!           failed!
      TERM     job  good      abandoned     good      abandoned     failed!           abandoned
      INT      job  good      abandoned     good      abandoned     failed!           abandoned
      trap     job  -         -             -         -             failed!           abandoned
      exit     job  good      abandoned     good      abandoned     -                 -
      KILL     job  failed!   failed!       failed!   failed!       failed!/running!  failed!
      freeze   job  running!  running!      running!  running!      running!          running!
      restart  job  running   running       running   running       running           running
      """;

  /** The endings that are played at the small size. */
  private static final Map<Place, Set<String>> SAMPLE =
      Map.of(
          Place.HOST, Set.of("error", "TERM", "INT", "trap", "exit", "KILL"),
          Place.CONTAINER, Set.of("error", "KILL", "freeze"),
          Place.UNDER_INIT, Set.of("restart"));

  /** The fields of a record that do not depend on its process or its time. */
  private static final List<String> FIELDS =
      List.of(
          "/kind",
          "/status",
          "/action",
          "/stopped",
          "/teams",
          "/exited",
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

  /** Where an agent runs. */
  enum Place {
    HOST,
    /** As the first process of a container. */
    CONTAINER,
    /** As the child of that process. */
    UNDER_INIT;

    List<String> wrap(List<String> command) throws IOException {
      return switch (this) {
        case HOST -> command;
        case CONTAINER -> Container.run(root, command);
        case UNDER_INIT -> Container.runUnderInit(root, command);
      };
    }

    ProcessHandle agentOf(Process process) {
      return switch (this) {
        case HOST -> process.toHandle();
        case CONTAINER -> Container.first(process);
        case UNDER_INIT -> Container.first(process).children().findFirst().orElseThrow();
      };
    }
  }

  record Cell(String ending, boolean inJob, Runner runner, Place place, String verdicts) {
    Path directory() {
      return root.resolve(ending + "-" + inJob + "-" + runner + "-" + place);
    }

    /** The death of a container's first process is as good as seeing its processes. */
    String expected(boolean checkOnHost) {
      boolean hasProof =
          (place == Place.HOST && checkOnHost)
              || (place == Place.CONTAINER && ending.equals("KILL"));
      return verdicts.replaceFirst(hasProof ? "/.*" : ".*/", "");
    }
  }

  @TempDir static Path root;
  private static final List<Process> STARTED = new ArrayList<>();
  private static final Map<Cell, String> ON_HOST = new HashMap<>();
  private static final Map<Cell, String> IN_CONTAINER = new HashMap<>();

  static List<Cell> cells() {
    List<String[]> rows = TABLE.lines().map(it -> it.split(" +", -1)).toList();
    List<Cell> cells = new ArrayList<>();
    for (Place place : Container.WORKS ? List.of(Place.values()) : List.of(Place.HOST)) {
      for (String[] row : rows.subList(1, rows.size())) {
        for (int i = 2; i < row.length; i++) {
          Runner runner = Runner.valueOf(rows.get(0)[i]);
          cells.add(new Cell(row[0], row[1].equals("job"), runner, place, row[i]));
        }
      }
    }
    cells.removeIf(it -> it.verdicts().equals("-"));
    // In a container, the process that the test has started is in the agent's process group.
    cells.removeIf(it -> it.ending().equals("trap") && it.place() != Place.HOST);
    cells.removeIf(it -> !TestSize.FULL && !SAMPLE.get(it.place()).contains(it.ending()));
    return cells;
  }

  @BeforeAll
  @Timeout(1200)
  static void playEndings() throws Exception {
    // A container that started later could get the namespace IDs of a dead one, which is proof too.
    Optional<Process> check = Container.WORKS ? Optional.of(startCheck()) : Optional.empty();
    for (List<Cell> cells :
        cells().stream().collect(groupingBy(it -> List.of(it.ending(), it.place()))).values()) {
      List<Process> processes = play(cells.get(0).ending(), cells.get(0).place(), cells);
      for (Cell cell : cells) {
        check(cell, check);
      }
      for (Process process : processes) {
        ProcessTree.kill(process);
      }
    }
  }

  private static Process startCheck() throws Exception {
    List<String> java = Tool.java(EndingCheck.class.getName());
    // Java would warn on standard output that another process has the same ID.
    java.add(1, "-XX:-UsePerfData");
    java.add(root.toString());
    Process check =
        new ProcessBuilder(Container.run(root, java)).redirectError(Redirect.INHERIT).start();
    STARTED.add(check);
    SituationMaker.until("the check has started", () -> check.children().findAny().isPresent());
    return check;
  }

  private static void check(Cell cell, Optional<Process> container) throws IOException {
    Path store = cell.directory().resolve("store");
    Duration later = Duration.ofMinutes(cell.ending().equals("freeze") ? 2 : 0);
    if (container.isPresent()) {
      BufferedWriter request = container.get().outputWriter();
      request.write(root.relativize(store) + " " + cell.inJob() + " " + later + "\n");
      request.flush();
      IN_CONTAINER.put(cell, container.get().inputReader().readLine());
    }
    ON_HOST.put(cell, EndingCheck.verdict(store, cell.inJob(), later));
  }

  /** Returns the processes that may still be running. */
  private static List<Process> play(String ending, Place place, List<Cell> cells) throws Exception {
    List<Process> processes = startAgents(place, cells);
    for (Process process : processes) {
      switch (ending) {
        case "error", "exit" -> process.getOutputStream().close();
        case "trap" -> signal(-process.pid(), "TERM");
        case "KILL", "restart" -> ProcessTree.kill(process);
        case "freeze" -> freeze(place.agentOf(process));
        default -> signal(place.agentOf(process).pid(), ending);
      }
    }
    if (ending.equals("freeze")) {
      return processes;
    }
    for (Process process : processes) {
      process.waitFor();
    }
    return ending.equals("restart") ? startAgents(place, cells) : List.of();
  }

  private static List<Process> startAgents(Place place, List<Cell> cells) throws Exception {
    List<Process> processes = new ArrayList<>();
    List<String> java = Tool.java(EndingAgentsMain.class.getName());
    java.addAll(1, AgentThreads.options());
    java.add(cells.get(0).ending());
    for (Cell cell : cells) {
      Runner runner = cell.runner();
      Files.deleteIfExists(Files.createDirectories(cell.directory()).resolve("up"));
      if (runner.kind == Kind.COMMANDS) {
        processes.add(start(cell.directory(), place.wrap(commandOf(cell))));
      } else {
        java.addAll(
            List.of(
                cell.directory().toString(),
                runner.kind.name(),
                runner.agent,
                String.valueOf(cell.inJob())));
      }
    }
    if (processes.size() < cells.size()) {
      processes.add(start(root, place.wrap(java)));
    }
    for (Cell cell : cells) {
      awaitStart(cell.directory());
      if (cell.runner() == Runner.EXEC) {
        // The command may be running before exec has registered its process.
        SituationMaker.until("the command is registered", () -> isRegistered(cell.directory()));
      }
    }
    return processes;
  }

  /** Each start of exec registers first itself, and then its command. */
  private static boolean isRegistered(Path directory) throws IOException {
    long records = records(directory, "pod").stream().filter(it -> it.contains("register")).count();
    return records % 2 == 0;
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
            switch (cell.ending()) {
              case "error" -> ": >up; echo boom >&2; exit 1";
              case "trap" -> "trap 'exit 1' TERM; sleep 400 & : >up; wait";
              default -> ": >up; exec sleep 400";
            }));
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

  private static void signal(long pid, String signal) throws Exception {
    new ProcessBuilder("sh", "-c", "kill -s " + signal + " -- " + pid).start().waitFor();
  }

  private static void freeze(ProcessHandle agent) throws Exception {
    signal(agent.pid(), "STOP");
    for (ProcessHandle command : agent.descendants().toList()) {
      signal(command.pid(), "STOP");
    }
  }

  @AfterAll
  static void endAll() throws Exception {
    for (Process process : STARTED) {
      if (process.isAlive()) {
        ProcessTree.kill(process);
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
    assertThat(ON_HOST.get(cell)).as("%s", cell).isEqualTo(cell.expected(true));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aCheckInAContainerHasTheSameVerdict(Cell cell) {
    assumeTrue(Container.WORKS, "needs namespaces");

    assertThat(IN_CONTAINER.get(cell)).as("%s", cell).isEqualTo(cell.expected(false));
  }

  static Stream<Cell> simulatedCells() {
    return cells().stream()
        .filter(it -> it.place() == Place.HOST)
        .filter(it -> Set.of("error", "TERM", "exit", "KILL").contains(it.ending()));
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
                case "exit" -> " quits";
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
              .filter(it ->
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
      strings = {"trap 'kill -KILL $$' TERM; kill $PPID; while :; do sleep 0.1; done", "kill $$"})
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
    command.addAll(List.of("TERM", directory.toString(), "BLOCKS", "pod", "false"));
    Process exec = start(directory, command);
    awaitStart(directory);

    signal(exec.pid(), "TERM");

    assertThat(exec.waitFor()).isEqualTo(143);
    assertThat(check(directory, "--require-alive=pod").code()).isZero();
  }
}
