package io.agentsync.cli.waits;

import static io.agentsync.testing.Installed.assumeInstalled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Container;
import io.agentsync.cli.testing.ProcessTree;
import io.agentsync.internal.directory.DirectoryEngine;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts take part without the library, by the published format of journals. */
@Tag("needs-time")
class OtherLanguagesTest {

  private static final Path PARTICIPANTS = Path.of("..", "shared-state", "participants");
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);
  private static final Set<String> ALL = Set.of("java", "shell", "python");

  @TempDir Path store;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void killTheRest() throws Exception {
    for (Process process : started) {
      ProcessTree.kill(process);
    }
  }

  @Test
  void shellPythonAndJavaCompleteGenerationsTogether() throws Exception {
    assumeInstalled("bash", "python3");
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(store)) {
      for (int round = 1; round <= 3; round++) {
        Process shell = start("bash", "arrive.sh", "shell");
        Process python = start("python3", "arrive.py", "python");

        SyncResult result =
            synchronizer
                .joinOrCreateSyncPoint("build", "java", ALL, MAX_WAIT)
                .get(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);

        assertThat(result.outcome()).isEqualTo(SyncOutcome.COMPLETED);
        assertThat(result.generation()).isEqualTo(round);
        assertThat(result.arrived()).isEqualTo(ALL);
        assertEnded(shell, 0, "COMPLETED");
        assertEnded(python, 0, "COMPLETED");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "bash, arrive.sh, perl, false",
    "bash, arrive.sh, perl, true",
    "python3, arrive.py, python3, false",
    "python3, arrive.py, python3, true"
  })
  @NeedsProc
  void sp11_scriptsWriteTheClockThatAllProcessesShare(
      String interpreter, String script, String clock, boolean inContainer) throws Exception {
    assumeInstalled(interpreter, clock);
    assumeTrue(!inContainer || Container.WORKS, "needs namespaces");
    Moment before = SystemTime.INSTANCE.now();
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(store);
        JournalStore journals = new DirectoryEngine().open(store.toString(), Durability.PROCESS)) {
      synchronizer.createSyncPoint("build", ALL);
      List<String> command = command(interpreter, script, "shell");
      launch((inContainer ? Container.run(store, command) : command).toArray(String[]::new));
      awaitArrivals(synchronizer, 1);

      SyncPoint build =
          new SyncPointReader(journals)
              .read(Space.of("syncpoints").journal("build"))
              .orElseThrow()
              .state();
      Moment arrived = build.open().orElseThrow().first().orElseThrow().at();
      assertThat(before.until(arrived).orElseThrow()).isBetween(Duration.ZERO, MAX_WAIT);
    }
  }

  @Test
  void sp11_pythonReadsJavasClockEvenIfItsOwnStartsAtZero() throws Exception {
    assumeInstalled("python3");
    String script =
        """
        import runpy, sys, time
        time.monotonic_ns = lambda: 0
        print(runpy.run_path(sys.argv[1])["Participant"](None, "a", [], 1).stamped({})["mono"])
        """;
    long before = System.nanoTime();
    Process python = launch("python3", "-c", script, PARTICIPANTS.resolve("arrive.py").toString());

    assertThat(Long.parseLong(python.inputReader().readLine()))
        .isBetween(before, System.nanoTime());
  }

  @Test
  void aPythonScriptGetsTheFailureToo() throws Exception {
    assumeInstalled("bash", "python3");
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(store)) {
      synchronizer.createSyncPoint("build", ALL);
      Process shell = start("bash", "arrive.sh", "shell");
      Process python = start("python3", "arrive.py", "python");
      awaitArrivals(synchronizer, 2);

      assertThat(synchronizer.abortSync("build", "the build is broken")).isTrue();

      assertEnded(shell, 1, "the build is broken");
      assertEnded(python, 1, "the build is broken");
    }
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '|',
      textBlock =
          """
          build,   a,       |a, b|,   30
          build,   a,       |a,,b|,   30
          build,   a,       |a,b,|,   30
          build,   |a"b|,   b,        30
          build,   ü,       b,        30
          build,   |a\\|,    b,        30
          ../x,    a,       b,        30
          build,   a,       b,        0
          build,   a,       b,        1x
          """)
  void aScriptRefusesWhatWouldBeAnInvalidRecord(
      String point, String agent, String agents, String seconds) throws Exception {
    assumeInstalled("bash", "python3");
    for (String script : List.of("arrive.sh", "arrive.py")) {
      assertEnded(run(script, store.toString(), point, agent, agents, seconds), 2, ": Invalid ");
      assertEnded(run(script, "file:/srv/a", "build", "a", "b"), 2, "not a directory");
    }
    assertThat(store).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({
    "arrive.sh, aux",
    "arrive.sh, com1.log",
    "arrive.sh, a.",
    "arrive.py, aux",
    "arrive.py, a."
  })
  void aScriptUsesTheJournalThatAllProcessesUse(String script, String point) throws Exception {
    assumeInstalled("bash", "python3");
    try (AgentSynchronizer synchronizer = AgentSynchronizer.open(store)) {
      Process arrival = run(script, store.toString(), point, "a+b", "java");

      SyncResult result =
          synchronizer
              .joinOrCreateSyncPoint(point, "java", Set.of("a+b"), MAX_WAIT)
              .get(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);

      assertThat(result.arrived()).containsExactly("a+b", "java");
      assertEnded(arrival, 0, "COMPLETED");
    }
  }

  @Test
  void theRecordsOfShellsThatWriteAtTheSameTimeStayWhole() throws Exception {
    assumeInstalled("bash");
    String appends =
        """
        journal=$1
        eval "$(sed -n '/^append()/,/^}/p' "$2")"
        record=$(printf '%200000s' '' | tr ' ' "$3")
        for i in 1 2 3 4 5 6 7 8 9 10; do append "$record"; done
        """;
    Path journal = store.resolve("journal");
    String script = PARTICIPANTS.resolve("arrive.sh").toString();
    for (String letter : List.of("a", "b", "c", "d")) {
      launch("bash", "-c", appends, "bash", journal.toString(), script, letter);
    }
    for (Process writer : started) {
      assertEnded(writer, 0, "");
    }

    assertThat(Files.readAllLines(journal).stream().filter(line -> !line.isEmpty()))
        .hasSize(40)
        .allMatch(line -> line.length() == 200_000 && line.chars().distinct().count() == 1);
  }

  private static void awaitArrivals(AgentSynchronizer synchronizer, int count) {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (synchronizer.getSyncStatus("build").arrived().size() < count) {
      assertThat(System.nanoTime()).isLessThan(deadline);
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  private Process start(String interpreter, String script, String agent) throws IOException {
    return launch(command(interpreter, script, agent).toArray(String[]::new));
  }

  private List<String> command(String interpreter, String script, String agent) {
    return List.of(
        interpreter,
        PARTICIPANTS.resolve(script).toString(),
        store.toString(),
        "build",
        agent,
        "java,python,shell",
        String.valueOf(MAX_WAIT.toSeconds()));
  }

  /** Runs a script as cron does, without a locale. */
  private Process run(String script, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "LC_ALL=C"));
    command.add(script.endsWith(".py") ? "python3" : "bash");
    command.add(PARTICIPANTS.resolve(script).toString());
    command.addAll(List.of(arguments));
    return launch(command.toArray(String[]::new));
  }

  private Process launch(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    started.add(process);
    return process;
  }

  private static void assertEnded(Process process, int code, String saying) throws Exception {
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(said).contains(saying);
    assertThat(process.waitFor()).isEqualTo(code);
  }
}
