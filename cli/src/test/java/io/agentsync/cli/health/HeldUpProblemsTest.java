package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.live.PolledMonitor;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One script hangs, and the others time out and exit. People see the hung one first. */
@Tag("needs-time")
@Timeout(60)
@DisabledOnOs(OS.WINDOWS)
class HeldUpProblemsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String AFTER_P = "failed after a wait at p that did not succeed";
  private static final String EXIT = "reported status ERROR: exit code 1";

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private final Map<String, Process> commands = new HashMap<>();
  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().store(directory.resolve("store")).time(time).build();
    InternalAccess.admin(sync).commands().actAsExec();
  }

  @AfterEach
  void close() {
    commands.values().forEach(it -> it.destroyForcibly().onExit().join());
    sync.close();
  }

  @ParameterizedTest
  @CsvSource({
    "stats, 1",
    "stats, 40",
    "stats --check, 40",
    "stats --check -q, 40",
    "stats --changes, 1",
    "stats --changes, 40"
  })
  void theCauseComesFirst_andTheOthersShareALine(String command, int count) {
    timeOut("p", "slow", names(count)).forEach(this::exit);

    assertThat(subjects(command)).containsExactly("p", "a00");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "stats",
        "stats --check",
        "stats --check -q",
        "stats --changes",
        "explain -o html"
      })
  void theLineMentionsTheWait(String command) {
    timeOut("p", "slow", "a", "b", "c").forEach(this::exit);

    assertThat(output(command).replaceAll("\\s+", " "))
        .contains(AFTER_P + " (so did b and c; check slow first): " + EXIT)
        .doesNotContain("no error is stored");
  }

  @Test
  void theOtherProblemsKeepTheirOrder() {
    fail("a", "m");
    timeOut("p", "slow", "b", "x").forEach(this::exit);

    assertThat(subjects("stats")).containsExactly("a", "p", "m", "b");
  }

  @Test
  void eachWaitHasItsOwnLine_whichDisplacesNoCause() {
    for (String id : List.of("p", "q", "r", "s")) {
      timeOut(id, "slow-" + id, id + "1", id + "2").forEach(this::exit);
    }

    assertThat(subjects("stats")).hasSize(5).startsWith("p", "q", "r", "s");
    assertThat(subjects("stats --changes")).hasSize(8);
  }

  @Test
  void aDeadAgentComesFirstIfTheOthersHaveGivenUpTheirWait() {
    List<CompletableFuture<SyncResult>> waits = arrive("p", "slow", "a", "b");
    waits.forEach(it -> it.cancel(false));
    List.of("a", "b", "slow").forEach(this::exit);

    assertThat(subjects("stats")).containsExactly("slow", "a");
    assertThat(output("stats -o nagios")).startsWith("AGENT-SYNC CRITICAL: agent slow: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stats", "stats --changes"})
  void anErrorOfItsOwnStaysVisible(String command) {
    timeOut("p", "slow", "a", "b", "c", "d");
    List.of("a", "b").forEach(this::exit);
    exit("c", 1, ErrorDetail.ofStderr("no quota", Optional.of("no quota")));
    exit("d", 3, ErrorDetail.STDERR_NOT_KEPT);

    assertThat(output(command).replaceAll("\\s+", " "))
        .contains("(so did b; ", EXIT + "; no quota", "exit code 3");
  }

  @Test
  void anotherExitCodeKeepsThePointerToTheLog() {
    timeOut("p", "slow", "a");
    exit("a", 28, ErrorDetail.STDERR_NOT_KEPT);

    assertThat(output("stats --changes")).contains("exit code 28; no error is stored");
  }

  @Test
  void theCauseComesFirstIfTheSlowAgentHasTimedOutToo() {
    timeOut("p", "slow", "a", "b").forEach(this::exit);
    time.advance(Duration.ofSeconds(1));
    CompletableFuture<SyncResult> late =
        sync.joinOrCreateSyncPoint("p", "slow", Set.of("a", "b", "slow"), TIMEOUT);
    time.advance(TIMEOUT);
    late.join();
    exit("slow");

    assertThat(subjects("stats")).containsExactly("p", "a", "slow");
  }

  @Test
  void theAgentsInADeadlockAreNotToldToCheckEachOther() {
    Set<String> team = Set.of("a", "b");
    team.forEach(this::register);
    List<CompletableFuture<SyncResult>> waits =
        team.stream().map(it -> sync.joinOrCreateSyncPoint("at-" + it, it, team, TIMEOUT)).toList();
    time.advance(TIMEOUT);
    waits.forEach(CompletableFuture::join);
    team.forEach(this::exit);

    assertThat(output("stats --changes")).contains("after a wait").doesNotContain(" first)");
  }

  @Test
  void anAgentThatFailsLongAfterTheWaitIsNotHeldUp() {
    timeOut("p", "slow", "a");
    time.advance(Duration.ofSeconds(31));
    exit("a");

    assertThat(output("stats --changes"))
        .contains("New: agent a: " + EXIT + "; no error is stored");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stats --changes", "registry"})
  void anAgentThatHasFailedBeforeTheWaitEndedIsNotHeldUp(String command) {
    register("a");
    output("arrive p --agent a --with a,b,slow --timeout 10s");
    exit("a");
    CompletableFuture<SyncResult> other =
        sync.joinOrCreateSyncPoint("p", "b", Set.of("a", "b", "slow"), TIMEOUT);
    time.advance(TIMEOUT);
    other.join();

    assertThat(output(command)).contains("no error is stored").doesNotContain("after a wait");
  }

  @Test
  void requiredAgentsAreHeldUpToo() {
    timeOut("p", "slow", "a", "b").forEach(this::exit);

    assertThat(subjects("stats --changes --require-alive a,b")).containsExactly("p", "a");
  }

  @Test
  void programsGetEachProblemAsItIs() {
    timeOut("p", "slow", "a", "b").forEach(this::exit);

    assertThat(output("stats --check -o plain").lines())
        .endsWith("unhealthy\tagent\ta\t" + EXIT, "unhealthy\tagent\tb\t" + EXIT);
    assertThat(tool().run("stats", "--check", "--json").json().get("unhealthy"))
        .map(it -> it.get("id").asString())
        .containsExactly("p", "a", "b");
  }

  @Test
  void anAgentThatExitsAfterACheckIsTheOnlyNews() {
    timeOut("p", "slow", "a", "b");
    exit("a");
    output("stats --changes");
    exit("b");

    assertThat(output("stats --changes").lines().filter(it -> it.startsWith("New")))
        .containsExactly("New: agent b: " + AFTER_P + " (check slow first): " + EXIT);
  }

  @Test
  void theAllClearOfTheWaitIsNotCutOff() {
    List<String> agents = timeOut("p", "slow", names(40));
    agents.forEach(this::exit);
    output("stats --changes");
    agents.forEach(sync.registry()::deregisterAgent);
    output("cleanup --older-than=0s --state=error");

    assertThat(output("stats --changes"))
        .contains("agent a00: " + AFTER_P, "sync point p: ", "with the all-clear for 24 alarms");
  }

  @Test
  void theMonitorSendsTheCauseFirst_andThenEachAgentWithItsWait() throws IOException {
    timeOut("p", "slow", "a", "b").forEach(this::exit);
    Path inbox = directory.resolve("inbox");

    var _ =
        new PolledMonitor(sync, time, "echo \"$CAUSE_AGENTS: $CAUSE\" >>'" + inbox + "'").poll();

    assertThat(Files.readAllLines(inbox))
        .satisfiesExactly(
            it -> assertThat(it).startsWith("slow: "),
            it -> assertThat(it).startsWith("a: agent a: " + AFTER_P),
            it -> assertThat(it).startsWith("b: agent b: " + AFTER_P));
  }

  private static String[] names(int count) {
    return IntStream.range(0, count).mapToObj("a%02d"::formatted).toArray(String[]::new);
  }

  /** Lets some agents wait for another one until their deadline, and returns them. */
  private List<String> timeOut(String id, String missing, String... agents) {
    List<CompletableFuture<SyncResult>> waits = arrive(id, missing, agents);
    time.advance(TIMEOUT);
    waits.forEach(CompletableFuture::join);
    return List.of(agents);
  }

  private List<CompletableFuture<SyncResult>> arrive(String id, String missing, String... agents) {
    Set<String> team = new HashSet<>(List.of(agents));
    team.add(missing);
    team.forEach(this::register);
    return Stream.of(agents).map(it -> sync.joinOrCreateSyncPoint(id, it, team, TIMEOUT)).toList();
  }

  private void register(String agent) {
    try {
      commands.put(agent, sync.registry().startAgent(agent, "", new ProcessBuilder("cat")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void fail(String... agents) {
    for (String agent : agents) {
      register(agent);
      exit(agent);
    }
  }

  private void exit(String agent) {
    exit(agent, 1, ErrorDetail.STDERR_NOT_KEPT);
  }

  private void exit(String agent, int code, ErrorDetail detail) {
    Process command = Objects.requireNonNull(commands.get(agent));
    command.destroyForcibly().onExit().join();
    InternalAccess.admin(sync).commands().recordExit(agent, code, detail);
    var _ = InternalAccess.admin(sync).commands().handOver(command);
  }

  /** Returns the ID in each line about a problem. */
  private List<String> subjects(String command) {
    return Pattern.compile("(?m)^(?:New: |sync-diag: )?(?:agent|sync point) +(\\w+)")
        .matcher(output(command))
        .results()
        .map(it -> it.group(1))
        .toList();
  }

  private String output(String command) {
    Tool.Ran ran = tool().run(command.isEmpty() ? new String[0] : command.split(" ", -1));
    return ran.out() + ran.err();
  }

  private Tool tool() {
    return Tool.in(
            Map.of("AGENT_SYNC_STORE", sync.location(), "XDG_STATE_HOME", directory.toString()))
        .by(time);
  }
}
