package io.agentsync.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.examples.Programs.Program;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Registered agents in separate processes, some of which are killed. */
class AgentProcessesTest {

  @TempDir private Path directory;
  private Programs programs;
  private AgentSynchronizer observer;
  private SynchronizedAgentRegistry registry;

  @BeforeEach
  void begin() {
    programs = new Programs(directory);
    observer = AgentSynchronizer.open(store());
    registry = observer.registry();
  }

  @AfterEach
  void end() {
    programs.close();
    observer.close();
  }

  private Path store() {
    return directory.resolve("store");
  }

  private Program agent(String name) throws Exception {
    return programs.start(QuickStartAgent.class, store(), name, "p", "a,b");
  }

  private AgentInfo awaitAgent(String id, String as, Predicate<AgentInfo> so) {
    Programs.awaitThat(id + " " + as, () -> registry.getAgent(id).filter(so).isPresent());
    return registry.getAgent(id).orElseThrow();
  }

  @Test
  void twoProcessesCompleteASyncPoint_andDeregister() throws Exception {
    Program a = agent("a");
    AgentInfo waiting = awaitAgent("a", "is waiting", agent -> agent.waitingAt().isPresent());
    assertThat(waiting.waitingAt()).contains("p");
    assertThat(waiting.status()).isEqualTo(AgentStatus.ACTIVE);
    assertThat(waiting.liveness()).isEqualTo(Liveness.ALIVE);
    assertThat(waiting.process().orElseThrow()).contains("pid " + a.process().pid());

    Program b = agent("b");
    assertThat(a.ended(0)).contains("a, b met in generation 1");
    assertThat(b.ended(0)).contains("a, b met in generation 1");
    assertThat(registry.agents()).isEmpty();
  }

  @Test
  void r02_aKilledAgentIsDead_andRemovedAsStale() throws Exception {
    Program a = agent("a");
    awaitAgent("a", "is waiting", agent -> agent.waitingAt().isPresent());
    a.kill();

    AgentInfo dead = awaitAgent("a", "is dead", agent -> agent.liveness() == Liveness.DEAD);
    assertThat(dead.status()).isEqualTo(AgentStatus.ACTIVE);
    assertThat(registry.getActiveAgents()).isEmpty();
    Programs.awaitThat(
        "a is removed", () -> registry.cleanupStaleAgents(Duration.ofMillis(1)) == 1);
    assertThat(registry.getAgent("a")).isEmpty();
  }

  @Test
  void r01_anAgentIdBelongsToOneLivingProcess() throws Exception {
    Program first = agent("a");
    awaitAgent("a", "is waiting", agent -> agent.waitingAt().isPresent());

    assertThat(agent("a").ended(1)).contains("a", "pid " + first.process().pid());
    assertThat(registry.getAgent("a").orElseThrow().status()).isEqualTo(AgentStatus.ACTIVE);

    first.kill();
    Program second = agent("a");
    awaitAgent(
        "a",
        "is the second process",
        agent -> agent.process().orElse("").contains("pid " + second.process().pid()));
    assertThat(agent("b").ended(0)).contains("a, b met");
    assertThat(second.ended(0)).contains("a, b met");
  }

  @Test
  void anAgentThatMeetsNoOtherInTimeFails_andNamesIt() throws Exception {
    Program alone = programs.start(QuickStartAgent.class, store(), "a", "p", "a,b", "1");
    assertThat(alone.ended(1)).contains("TIMED_OUT before b arrived");
  }
}
