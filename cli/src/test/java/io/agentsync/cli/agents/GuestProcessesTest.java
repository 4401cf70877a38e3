package io.agentsync.cli.agents;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.cli.testing.Tool.Ran;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.Installed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code phases --guest} as the process g. The test itself is the team's named member, a. */
@Tag("needs-time")
@EnabledOnOs(OS.LINUX)
@Timeout(120)
class GuestProcessesTest {

  private static final String HOLD = "touch held; until [ -e go ]; do sleep 0.05; done; ";
  private static final String WORK = "echo $AGENT_SYNC_MEMBERS | tee -a log";

  @TempDir Path directory;
  private final List<Process> started = new ArrayList<>();
  private Tool tool;
  private AgentSynchronizer sync;
  private Agent named;
  private Phases team;

  @BeforeEach
  void startTeam() throws Exception {
    Path store = directory.resolve("store");
    QuickStore.create(store);
    tool = Tool.on(store);
    sync = AgentSynchronizer.open(store.toString());
    named = sync.agent("a").join();
    team = named.joinPhases(Set.of("a"), "x");
    team.advance();
  }

  @AfterEach
  void endAll() {
    started.forEach(it -> it.descendants().forEach(ProcessHandle::destroyForcibly));
    started.forEach(it -> it.destroyForcibly().onExit().join());
    named.close();
    sync.close();
  }

  private Process start(List<String> launcher, String script, String... options)
      throws IOException {
    String[] words = Tool.plus(new String[] {"phases", "x", "--agent=g", "--guest"}, options);
    List<String> command = new ArrayList<>(launcher);
    command.addAll(
        Tool.command(directory.resolve("store"), Tool.plus(words, "--stdout", "sh", "-c", script)));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile());
    builder.environment().put("TMPDIR", directory.toString());
    Process process = builder.start();
    started.add(process);
    return process;
  }

  private Process guest(String script, String... options) throws Exception {
    Process guest = start(List.of(), script, options);
    admit();
    return guest;
  }

  private void admit() throws Exception {
    while (!team.members().contains("g")) {
      Thread.sleep(50);
      team.advance();
    }
  }

  private void awaitHold() throws Exception {
    until(() -> Files.exists(directory.resolve("held")));
  }

  private void release() throws IOException {
    Files.createFile(directory.resolve("go"));
  }

  private void awaitArrival() throws Exception {
    until(this::isWaiting);
  }

  private boolean isWaiting() {
    return tool.run("list", "-o", "plain").out().contains("1/2");
  }

  private String said() throws IOException {
    return Files.readString(directory.resolve("out"));
  }

  private void askToLeave(Process guest) throws Exception {
    guest.toHandle().destroy();
    until(() -> said().contains("g will leave its team"));
  }

  private static void signal(String name, long target) throws Exception {
    new ProcessBuilder("sh", "-c", "kill -s %s -- %d".formatted(name, target)).start().waitFor();
  }

  private void assertLeavesWithItsWork(Process guest) throws Exception {
    SyncResult last = team.advance();

    assertThat(last.payload("g", String.class)).contains("a,g\n");
    assertThat(team.members()).containsExactly("a");
    assertThat(guest.waitFor()).isEqualTo(143);
    assertThat(said()).endsWith("g has left its team.\n");
    assertThat(directory.resolve("log")).hasContent("a,g");
  }

  @Test
  void sigtermLetsTheCommandFinish() throws Exception {
    Process guest = guest(HOLD + WORK);
    awaitHold();

    askToLeave(guest);
    release();

    assertLeavesWithItsWork(guest);
  }

  @Test
  void sigtermKeepsTheArrivalOfAWaitingGuest() throws Exception {
    Process guest = guest(WORK);
    awaitArrival();

    askToLeave(guest);

    assertLeavesWithItsWork(guest);
  }

  @Test
  void afterSigtermDuringItsCondition_aGuestStillDoesThePhase() throws Exception {
    Process guest = guest(WORK, "--until", HOLD + "test $AGENT_SYNC_MEMBERS != a,g");
    awaitHold();

    askToLeave(guest);
    release();

    assertLeavesWithItsWork(guest);
  }

  @Test
  void aRestartedGuestLeavesWithItsEarlierArrival() throws Exception {
    Process killed = guest(WORK);
    awaitArrival();
    killed.destroyForcibly().waitFor();
    Path journal = directory.resolve("store/syncpoints/x.jsonl");
    long before = Files.size(journal);
    Process guest = start(List.of(), WORK);
    until(() -> Files.size(journal) > before);

    askToLeave(guest);

    assertLeavesWithItsWork(guest);
  }

  @Test
  void sigtermJustAfterTheAdmissionCostsNoWork() throws Exception {
    Process guest = start(List.of(), WORK);
    Path journal = directory.resolve("store/syncpoints/x.jsonl");
    until(() -> Files.readString(journal).contains("\"g\""));
    signal("STOP", guest.pid());
    admit();

    guest.toHandle().destroy();
    signal("CONT", guest.pid());
    until(() -> said().contains("g will leave its team"));

    assertLeavesWithItsWork(guest);
  }

  @Test
  void aGuestThatHasLeftIsRecordedAsFinished() throws Exception {
    named.close();
    try (AgentSynchronizer inJob = sync.job("j").synchronizer()) {
      named = inJob.agent("a").join();
      team = named.joinPhases(Set.of("a"), "x");
      Process guest = guest(HOLD + WORK, "--job=j");
      awaitHold();
      askToLeave(guest);
      release();
      team.advance();
      guest.waitFor();
      named.close();
    }

    assertThat(tool.run("jobs").out()).contains("completed").doesNotContain("stopped");
    assertThat(tool.run("stats", "--check").code()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"true, TERM, 143", "false, HUP, 129"})
  void anyOtherSignalStopsAGuest(boolean isLeaving, String signal, int code) throws Exception {
    // Under nohup, the guest would inherit that SIGHUP is ignored.
    Process guest = start(List.of("env", "--default-signal=HUP"), HOLD + WORK);
    admit();
    awaitHold();
    if (isLeaving) {
      askToLeave(guest);
    }

    signal(signal, guest.pid());

    assertThat(guest.waitFor()).isEqualTo(code);
    assertThat(said()).contains("g was stopped at x");
    assertThat(team.advance().excused()).containsExactly("g");
  }

  @Test
  void sigtermToTheProcessGroupIsAStop_evenIfTheCommandExitsWithZero() throws Exception {
    Installed.assumeInstalled("setsid");
    Process guest = start(List.of("setsid"), "trap 'echo half; exit 0' TERM; " + HOLD);
    admit();
    awaitHold();

    signal("TERM", -guest.pid());

    assertThat(guest.waitFor()).isEqualTo(143);
    assertThat(team.advance().excused()).containsExactly("g");
  }

  @Test
  void aDroppedGuestStopsItsCommand_andExitsWith1() throws Exception {
    Process guest = guest(HOLD + WORK);
    awaitHold();
    List<ProcessHandle> commands = guest.descendants().toList();

    team.dropGuestsAfter(Duration.ofSeconds(1));
    assertThat(team.advance().excused()).containsExactly("g");

    assertThat(guest.waitFor()).isEqualTo(1);
    until(() -> commands.stream().noneMatch(ProcessHandle::isAlive));
    assertThat(said()).contains("has been dropped");
    assertThat(directory.resolve("log")).doesNotExist();
    assertThat(tool.run("stats", "-o", "nagios").out()).contains("WARNING", "dropped");
  }

  @Test
  void aLeavingGuestExitsOnceANamedMemberHasBeenStopped_andKeepsItsArrival() throws Exception {
    Process guest = guest(WORK);
    awaitArrival();
    Thread.currentThread().interrupt();
    named.close();
    assertThat(Thread.interrupted()).isTrue();

    askToLeave(guest);

    assertThat(guest.waitFor()).isEqualTo(143);
    assertThat(said()).contains("g has left its team", "a has been stopped");
    named = sync.agent("a").join();
    SyncResult result = named.joinPhases(Set.of("a"), "x").advance();
    assertThat(result.payloads().containsKey("g")).isEqualTo(!result.excused().contains("g"));
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 1"})
  void aGuestThatComesAfterTheEndOfAJobLeavesThatJobCompleted(boolean until, int code)
      throws Exception {
    try (AgentSynchronizer inJob = sync.job("j").synchronizer()) {
      inJob.agent("a").run(me -> me.joinPhases(Set.of("a"), "x").advance());
    }

    Process guest = start(List.of(), WORK, "--job=j", "--until=" + until);

    assertThat(guest.waitFor()).isEqualTo(code);
    assertThat(directory.resolve("log")).doesNotExist();
    assertThat(tool.run("jobs").out()).contains("completed").doesNotContain("failed");
  }

  @Test
  void aGuestHasItsRoleAndCapabilities() throws Exception {
    guest(WORK, "--role=scorer", "--capability=ocr,pdf");

    AgentInfo info = sync.registry().getAgent("g").orElseThrow();

    assertThat(info.role()).isEqualTo("scorer");
    assertThat(info.syncCapabilities()).containsExactlyInAnyOrder("ocr", "pdf");
  }

  @Test
  void aRequiredCapabilityCountsTheLiveAgents() throws Exception {
    guest(WORK, "--capability=ocr,pdf");

    assertThat(tool.run("stats", "--require-capability=ocr=1,pdf=1").code()).isZero();
    assertThat(tool.run("stats", "--require-capability=ocr=2", "-o", "nagios").out())
        .contains("CRITICAL", "capability ocr: 1 running agent has it, but 2 are required")
        .doesNotContain("agent capability");
    assertThat(tool.run("stats", "--require-capability=ocr").code()).isEqualTo(2);
  }

  @Test
  void aMemberWithALimitContinuesWithoutAHungGuest() throws Exception {
    try (Agent hung = sync.agent("h").join();
        ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Phases> joined = thread.submit(() -> hung.joinPhasesAsGuest("y"));
      until(() -> sync.registry().getAgent("h").flatMap(AgentInfo::lastAction).isPresent());

      Process member =
          new ProcessBuilder(
                  Tool.command(
                      directory.resolve("store"),
                      "phases",
                      "y",
                      "--agent=b",
                      "--with=b",
                      "--drop-after=1s",
                      "--until=test $AGENT_SYNC_ROUND -gt 1",
                      "true"))
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("out").toFile())
              .start();
      started.add(member);

      assertThat(member.waitFor()).isZero();
      assertThat(said()).contains("continues without the guest h");
      assertThatThrownBy(joined.get()::advance).hasMessageContaining("has been dropped");
    }
  }

  /** A Java guest whose work lasts until the file "go" exists. The argument says how it leaves. */
  static final class JavaGuest {
    private JavaGuest() {}

    public static void main(String[] args) throws Exception {
      Duration grace = args[0].equals("grace") ? Duration.ofMinutes(1) : Duration.ZERO;
      try (AgentSynchronizer own =
          AgentSynchronizer.builder().store("store").shutdownGrace(grace).build()) {
        own.agent("g")
            .run(me -> {
              Phases phases = me.joinPhasesAsGuest("x");
              if (args[0].startsWith("hook")) {
                Runtime.getRuntime().addShutdownHook(new Thread(phases::leave));
              }
              Files.createFile(Path.of("held"));
              if (args[0].equals("hook and exit")) {
                CompletableFuture.runAsync(() -> System.exit(3)).join();
              }
              if (args[0].equals("hook and virtual exit")) {
                Thread.startVirtualThread(() -> System.exit(3)).join();
              }
              while (phases.members().contains("g")) {
                until(() -> Files.exists(Path.of("go")));
                phases.advanceWith("paid");
              }
            });
      }
    }
  }

  private Process javaGuest(String way) throws Exception {
    Process guest =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-cp",
                System.getProperty("java.class.path"),
                JavaGuest.class.getName(),
                way)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile())
            .start();
    started.add(guest);
    admit();
    awaitHold();
    return guest;
  }

  @ParameterizedTest
  @ValueSource(strings = {"hook", "grace"})
  void aJavaGuestLeavesOnSigterm_withItsLastPayload(String way) throws Exception {
    Process guest = javaGuest(way);

    guest.toHandle().destroy();
    until(() -> tool.run("list").out().contains("g leaving"));
    assertThat(guest.waitFor(2, TimeUnit.SECONDS)).isFalse();
    release();

    assertThat(team.advance().payload("g", String.class)).contains("paid");
    assertThat(team.members()).containsExactly("a");
    assertThat(guest.waitFor()).isEqualTo(143);
  }

  @Test
  void aJavaGuestWithNeitherIsStopped_andIsToldOfBothWays() throws Exception {
    Process guest = javaGuest("neither");

    guest.toHandle().destroy();

    assertThat(guest.waitFor()).isEqualTo(143);
    assertThat(said()).contains("leave()", "shutdownGrace");
    assertThat(team.advance().excused()).containsExactly("g");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hook and exit", "hook and virtual exit"})
  void aProgramsOwnExitDoesNotWaitForItsGuest(String way) throws Exception {
    assertThat(javaGuest(way).waitFor(20, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void sigtermEndsAnApplication() throws Exception {
    Process applicant = start(List.of(), WORK);
    Path journal = directory.resolve("store/syncpoints/x.jsonl");
    until(() -> Files.readString(journal).contains("\"g\""));

    applicant.toHandle().destroy();

    assertThat(applicant.waitFor()).isEqualTo(143);
    assertThat(said()).endsWith("g is no longer waiting to join.\n");
    team.advance();
    assertThat(team.members()).containsExactly("a");
  }

  @Test
  void sigtermStopsAGuestThatHasBecomeANamedMember() throws Exception {
    Process guest = guest("[ ! -e log ] || { %s }; %s".formatted(HOLD, WORK));
    named.joinPhases(Set.of("a", "g"), "x").advance();
    awaitHold();

    guest.toHandle().destroy();

    assertThat(guest.waitFor()).isEqualTo(143);
    assertThat(said()).contains("g was stopped at x", "--with").doesNotContain("will leave");
  }

  @Test
  void aDroppedGuestSaysSo() throws Exception {
    Process guest = guest(HOLD + WORK);
    awaitHold();
    Thread waiting =
        new Thread(() ->
            tool.run(
                "phases",
                "x",
                "--agent=a",
                "--with=a",
                "--until",
                "test $AGENT_SYNC_MEMBERS = a",
                "true"));
    named.close();
    waiting.start();
    until(this::isWaiting);
    tool.run("excuse", "x", "g");
    waiting.join();

    release();

    assertThat(guest.waitFor()).isEqualTo(1);
    assertThat(said()).contains("has been dropped");
  }

  @ParameterizedTest
  @CsvSource({"'x,y', g, the team's phases are x", "x, a, is a named member"})
  void aRefusedGuestLeavesTheRegistryAlone(String phases, String name, String message) {
    Ran refused = tool.run("phases", phases, "--agent", name, "--guest", "true");

    assertThat(refused.err()).contains(message);
    assertThat(refused.code()).isEqualTo(2);
    assertThat(tool.run("registry", "-o", "plain").out().lines()).hasSize(1);
  }
}
