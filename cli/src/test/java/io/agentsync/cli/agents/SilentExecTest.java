package io.agentsync.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.cli.runner.CommandRegistration;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A command on the host whose {@code exec} sends no heartbeats, as if both were frozen. */
@DisabledOnOs(OS.WINDOWS)
class SilentExecTest {

  private static final Duration SILENCE = Duration.ofMinutes(2);

  private final ManualTime time = new ManualTime();
  @TempDir private Path store;
  private AgentSynchronizer exec;
  private Process command;
  private CommandRegistration registration;

  @BeforeEach
  void startCommand() throws IOException {
    exec = AgentSynchronizer.builder().store(store.toString()).time(time).build();
    InternalAccess.admin(exec).commands().actAsExec();
    command = exec.registry().startAgent("worker", "", new ProcessBuilder("cat"));
    registration = new CommandRegistration(exec, "worker", false);
  }

  @AfterEach
  void endCommand() throws InterruptedException {
    command.destroyForcibly().waitFor();
    exec.close();
  }

  @Test
  void r02_theCheckReportsIt() {
    time.advance(SILENCE);

    assertThat(tool().run("stats", "--check").code()).isEqualTo(1);
  }

  @Test
  void r02_itIsMissedAsARequiredAgent() {
    time.advance(SILENCE);

    assertThat(tool().run("stats", "--require-alive=worker").out())
        .contains("is not known to be running");
  }

  @Test
  void r02_itRecoversWithTheNextHeartbeat() {
    time.advance(SILENCE);

    registration.sendHeartbeat();

    assertThat(tool().run("stats", "--require-alive=worker").code()).isZero();
  }

  @Test
  void r01_itKeepsItsName() {
    time.advance(SILENCE);

    assertThat(tool().run("exec", "worker", "true").err()).contains("last heartbeat 2m ago");
  }

  @Test
  void r02_aCommandThatHasOutlivedItsExecNeedsNoHeartbeats() {
    exec.close();
    time.advance(SILENCE);

    assertThat(liveness()).isEqualTo("ALIVE");
  }

  @Test
  void r02_aSleepIsNoSilence() {
    time.sleep(Duration.ofHours(9));

    assertThat(liveness()).isEqualTo("ALIVE");
  }

  private String liveness() {
    return tool().run("registry", "--json").json().at("/agents/0/liveness").asString();
  }

  private Tool tool() {
    return Tool.on(store).by(time);
  }
}
