package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** An agent that goes away immediately after a wait for it began is lost like any other. */
@Tag("needs-time")
class EarlyDeathTest {

  private final ScriptedStore store = new ScriptedStore();
  private final ManualTime time = new ManualTime();
  private final AgentSynchronizer sync =
      AgentSynchronizer.builder().store(store.plain().location()).time(time).build();
  private final TestRegistry otherProcess = new TestRegistry(store.plain(), time);

  @AfterEach
  void close() {
    sync.close();
  }

  @Test
  void sp13_aJavaAgentThatDiesAsTheWaitBeginsIsLost() throws Exception {
    otherProcess.register("b");
    CompletableFuture<SyncResult> wait = waitForB();

    otherProcess.close();

    assertLost(wait);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void sp13_aCommandThatIsKilledAsTheWaitBeginsIsLost() throws Exception {
    Process process = sync.registry().startAgent("b", "", new ProcessBuilder("sleep", "60"));
    CompletableFuture<SyncResult> wait = waitForB();

    process.destroyForcibly().waitFor();

    assertLost(wait);
  }

  @Test
  void sp13_anAgentThatDeregistersAsTheWaitBeginsIsLost() throws Exception {
    otherProcess.register("b");
    CompletableFuture<SyncResult> wait = waitForB();

    otherProcess.agents.updates().deregister(AgentJournals.of("b"));

    assertLost(wait);
  }

  private CompletableFuture<SyncResult> waitForB() {
    time.advance(Duration.ofSeconds(2));
    SyncOptions options =
        SyncOptions.builder().timeout(Duration.ofMinutes(10)).lossGrace(Duration.ZERO).build();
    return sync.joinOrCreateSyncPoint("p", "a", Set.of("b"), options);
  }

  private void assertLost(CompletableFuture<SyncResult> wait) throws Exception {
    time.advance(Duration.ofSeconds(1));
    assertThat(wait.get(20, TimeUnit.SECONDS).outcome()).isEqualTo(SyncOutcome.AGENT_LOST);
  }
}
