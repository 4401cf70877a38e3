package io.agentsync.cli.diagnosis;

import static io.agentsync.testing.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.diagnosis.PlayedAgent.Client;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the reports say about the agent {@code a}, which is killed while it waits (SP-26). */
@Tag("needs-time")
@Timeout(60)
class KilledWaiterTest {

  private static final SyncOptions AN_HOUR =
      SyncOptions.builder().timeout(Duration.ofHours(1)).build();
  private static final String DEATH = "a died while waiting at p";

  @TempDir Path directory;
  private final ManualTime time = new ManualTime();
  private final List<Client> processes = new ArrayList<>();
  private Set<String> team = Set.of("a", "b");

  @AfterEach
  void close() {
    processes.forEach(Client::end);
  }

  @Test
  void noRepairIsOffered_ifNoAgentIsLeftToContinue() throws Exception {
    killWhileWaiting(newProcess());
    run("register", "b");
    run("status", "b", "error");

    assertThat(run("diagnose", "--all").out())
        .contains(DEATH, "its arrival will not count", "b has failed")
        .doesNotContain("excuse", "force", "extend");
    assertThat(tool().onTerminal().answering("n", "diagnose", "--fix").err())
        .contains("nothing that it can repair");
  }

  @Test
  void theAdviceToForceNamesTheDeadAgentToo() throws Exception {
    team = Set.of("a", "b", "c", "d");
    var _ = await(newProcess(), "b");
    killWhileWaiting(newProcess());

    assertThat(run("diagnose", "--all").out()).contains("continue without a, c and d");
  }

  @ParameterizedTest
  @CsvSource({
    "false, cleanup",
    "false, force p",
    "false, excuse p b",
    "false, wait p#1",
    "true,  cleanup",
    "true,  excuse p b",
    "true,  wait p#1 --timeout 1s"
  })
  void theCheckShowsTheDeathAfterTheWithdrawal_untilTheTeamHasPassed(
      boolean declared, String command) throws Exception {
    if (declared) {
      newProcess().synchronizer().createSyncPoint("p", team, AN_HOUR);
    }
    killWhileWaiting(newProcess());
    if (command.matches("cleanup|wait.*")) {
      time.advance(Duration.ofHours(1));
    }
    run(command.split(" ", -1));

    assertThat(run("explain", "p").out()).contains("withdrawn, because its process had died");
    assertThat(run("stats", "--check").out()).contains(DEATH, "UNHEALTHY");

    pass();

    assertThat(run("stats", "--check").code()).isZero();
  }

  @Test
  void theWithdrawalOfTheLastArrivalFailsNoJob() throws Exception {
    Client process = newProcess();
    var _ =
        process
            .synchronizer()
            .job("j")
            .synchronizer()
            .joinOrCreateSyncPoint("p", "a", team, AN_HOUR);
    until(() -> run("explain", "p", "--job", "j").out().contains("arrived"));
    kill(process);
    run("force", "p", "--job", "j");

    assertThat(run("jobs").out()).contains("1 abandoned").doesNotContain("failed");
    assertThat(run("stats", "--check").out()).contains(DEATH);

    run("arrive", "p", "--job", "j", "--agent", "a", "--with", "b");
    run("arrive", "p", "--job", "j", "--agent", "b", "--with", "a");

    assertThat(run("jobs").out()).contains("1 completed");
    assertThat(run("stats", "--check").code()).isZero();
  }

  @Test
  void theNextNightsRunDoesNotMailADeathAgain() throws Exception {
    killWhileWaiting(newProcess());
    assertThat(mail()).contains("New: ", DEATH);
    time.advance(Duration.ofDays(1));

    CompletableFuture<SyncResult> call = await(newProcess(), "b");
    time.advance(Duration.ofSeconds(10));

    assertThat(run("stats", "--check").code()).isZero();
    assertThat(mail()).doesNotContain("New: ", "Worse: ");
    run("arrive", "p", "--agent", "a", "--with", "b");
    assertThat(call.get().success()).isTrue();
  }

  @Test
  void aDeathBetweenTwoChecksIsMailed() throws Exception {
    newProcess().synchronizer().createSyncPoint("other", team, AN_HOUR);
    assertThat(mail()).isEmpty();
    killWhileWaiting(newProcess());
    pass();

    assertThat(mail()).contains(DEATH);
    assertThat(mail()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisabledOnOs(OS.WINDOWS)
  void theLossOfARegisteredAgentSaysWhereItDied(boolean underExec) throws Exception {
    team = Set.of("a", "b", "c");
    Client survivor = newProcess();
    CompletableFuture<SyncResult> call = await(survivor, "b");
    Client process = newProcess();
    if (underExec) {
      AgentSynchronizer exec = newProcess().synchronizer();
      InternalAccess.admin(exec).commands().actAsExec();
      Process command = exec.registry().startAgent("a", "", new ProcessBuilder("cat"));
      killWhileWaiting(process);
      command.destroyForcibly().waitFor();
      exec.registry().updateAgentStatus("a", AgentStatus.ERROR, "exit code 137");
    } else {
      process.synchronizer().registry().registerAgent("a", "", List.of());
      killWhileWaiting(process);
    }
    run("arrive", "p", "--agent", "c", "--with", "a,b");

    assertThat(run("diagnose").out()).contains(DEATH, "Restart a");
    for (int i = 0; i < 100 && !call.isDone(); i++) {
      time.advance(Duration.ofSeconds(2));
      SwitchedEngine.poll(survivor.location);
      Thread.sleep(100);
    }
    assertThat(call).isDone();

    assertThat(call.get().outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
    assertThat(call.get().cause().orElseThrow().message()).isEqualTo(DEATH);
    assertThat(run("diagnose").out()).contains(DEATH + ": p ended early");
  }

  @Test
  void aKilledAgentIsChargedFromItsWithdrawal_untilItIsBack() throws Exception {
    team = Set.of("a", "b", "c");
    var unused = await(newProcess(), "b");
    killWhileWaiting(newProcess());
    unused = await(newProcess(), "c");
    time.advance(Duration.ofSeconds(5));
    await(newProcess(), "a").get();

    assertThat(charges()).isEqualTo(Map.of("a", 2 * 5.0, "c", 60.0));
  }

  @Test
  void aGenerationThatHasDiedOutIsChargedToTheMissingAgent() throws Exception {
    team = Set.of("a", "b", "c");
    CompletableFuture<SyncResult> givenUp = await(newProcess(), "b");
    killWhileWaiting(newProcess());
    givenUp.cancel(false);
    until(() -> !arrived().contains("b"));
    run("force", "p");

    assertThat(charges()).isEqualTo(Map.of("c", 60.0));
  }

  private Map<String, Double> charges() {
    Map<String, Double> charges = new TreeMap<>();
    run("stats", "-o", "json")
        .json()
        .get("waitedFor")
        .forEach(it -> charges.put(it.get("agent").asString(), it.get("seconds").asDouble()));
    return charges;
  }

  private void killWhileWaiting(Client process) {
    var _ = await(process, "a");
    kill(process);
  }

  private void kill(Client process) {
    process.kill();
    process.end();
    time.advance(Duration.ofMinutes(1));
  }

  private void pass() throws Exception {
    CompletableFuture<SyncResult> first = await(newProcess(), "a");
    run("arrive", "p", "--agent", "b", "--with", "a");
    assertThat(first.get().success()).isTrue();
  }

  private CompletableFuture<SyncResult> await(Client process, String agent) {
    long before = arrivals();
    CompletableFuture<SyncResult> call =
        process.synchronizer().joinOrCreateSyncPoint("p", agent, team, AN_HOUR);
    until(() -> call.isDone() || arrivals() > before);
    return call;
  }

  private long arrivals() {
    return run("explain", "p").lines().stream().filter(it -> it.contains("  arrive  ")).count();
  }

  private Set<String> arrived() {
    return newProcess().synchronizer().getSyncStatus("p").arrived();
  }

  private Client newProcess() {
    Client process = new Client(directory.resolve("store"), time);
    processes.add(process);
    return process;
  }

  private String mail() {
    return run("stats", "--check", "--changes").out();
  }

  private Tool.Ran run(String... command) {
    return tool().run(command);
  }

  private Tool tool() {
    return Tool.in(
            Map.of(
                "AGENT_SYNC_STORE", directory.resolve("store").toString(),
                "XDG_STATE_HOME", directory.resolve("state").toString()))
        .by(time);
  }
}
