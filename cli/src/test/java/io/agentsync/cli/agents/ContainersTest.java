package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.testing.Container;
import io.agentsync.cli.testing.ProcessTree;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.testing.NeedsProc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the host learns of a command in a container. {@code RealEndingsTest} has the verdicts of the
 * check.
 */
@Tag("needs-time")
@NeedsProc
@Timeout(120)
class ContainersTest {

  @TempDir private Path directory;
  private final List<Process> started = new ArrayList<>();

  @BeforeEach
  void needsContainers() {
    assumeTrue(Container.WORKS, "needs namespaces");
  }

  @AfterEach
  void killAll() throws Exception {
    for (Process process : started) {
      ProcessTree.kill(process);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void r02_aWaitLosesACommandThatHasFailed_orWhoseContainerWasKilled(boolean killed)
      throws Exception {
    Process container = startWorker(Container.run(directory, exec("read line")));
    SyncOptions options =
        SyncOptions.builder()
            .timeout(Duration.ofMinutes(1))
            .lossGrace(Duration.ofMillis(100))
            .build();
    try (AgentSynchronizer sync = AgentSynchronizer.open(store())) {
      CompletableFuture<SyncResult> wait =
          sync.joinOrCreateSyncPoint("p", "lead", Set.of("lead", "worker"), options);
      SituationMaker.until(
          "the lead has arrived",
          () ->
              sync.syncPointIds().contains("p")
                  && sync.getSyncStatus("p").arrived().contains("lead"));

      if (killed) {
        container.destroyForcibly();
      } else {
        container.getOutputStream().close();
      }

      assertThat(wait.get().outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
    }
  }

  @Test
  void r02_underAnInitTheDiagnosisSaysOnlyThatExecHasEnded() throws Exception {
    Process container = startWorker(Container.runUnderInit(directory, exec("read line")));
    host().run("arrive", "p", "--agent=lead", "--with=worker", "--timeout=1h");

    container.destroyForcibly();
    awaitLiveness("SUSPECT");

    assertThat(host().run("diagnose").out())
        .contains("worker has lost its exec, and may have died");
  }

  @Test
  void r04_aCleanupKeepsTheProofOfTheDeath() throws Exception {
    startWorker(Container.run(directory, exec("read line"))).destroyForcibly();
    awaitLiveness("DEAD");

    assertThat(host().run("cleanup").code()).isZero();

    assertThat(liveness()).isEqualTo("DEAD");
  }

  @Test
  void r01_aContainerKeepsItsNameWithoutHeartbeats() throws Exception {
    startWorker(Container.run(directory, exec("read line")));
    Duration silence = Duration.ofMinutes(5);
    Tool later =
        host()
            .by(() -> {
              Moment now = SystemTime.INSTANCE.now();
              return new Moment(
                  now.wallAfter(silence), now.domain(), now.nanos() + silence.toNanos());
            });

    assertThat(later.run("exec", "worker", "true").err()).contains("its exec is running");
  }

  @Test
  void r02_theFirstProcessHandsNothingOverToAProcessThatDiesWithIt() throws Exception {
    assertThat(start(Container.run(directory, exec("sleep 100 &"))).waitFor()).isZero();

    assertThat(host().run("registry", "--json").json().path("agents")).isEmpty();
  }

  @Test
  void sp11_doctorWarnsOfAClockWithAnOffset() throws Exception {
    host().run("register", "worker");
    List<String> command =
        new ArrayList<>(List.of("unshare", "--map-root-user", "--monotonic=9", "--time", "--fork"));
    command.addAll(Tool.command(store(), "doctor"));

    start(command).waitFor();

    assertThat(directory.resolve("out")).content().containsPattern("clock +warning .*namespace");
  }

  private Path store() {
    return directory.resolve("store");
  }

  private Tool host() {
    return Tool.on(store());
  }

  private List<String> exec(String script) {
    return Tool.command(store(), "exec", "worker", "sh", "-c", script);
  }

  private Process start(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile());
    builder.environment().put("TMPDIR", directory.toString());
    Process process = builder.start();
    started.add(process);
    return process;
  }

  private Process startWorker(List<String> command) throws Exception {
    Process container = start(command);
    Path journal = store().resolve("agents/worker.jsonl");
    SituationMaker.until(
        "the command is registered",
        () -> Files.exists(journal) && Files.readString(journal).contains("execSession"));
    return container;
  }

  private String liveness() {
    return host().run("registry", "--json").json().at("/agents/0/liveness").asString();
  }

  private void awaitLiveness(String expected) throws Exception {
    SituationMaker.until("the worker is " + expected, () -> liveness().equals(expected));
  }
}
