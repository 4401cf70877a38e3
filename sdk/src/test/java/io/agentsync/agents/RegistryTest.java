package io.agentsync.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.internal.machine.SystemTime;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The registry as its users see it, in one process. */
@Timeout(60)
class RegistryTest {

  @TempDir Path directory;

  @Test
  void whatIsNotRegisteredIsToldSoAndNoStoreIsMade() {
    Path absent = directory.resolve("absent");
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(absent)) {
      assertThat(registry.heartbeat("a")).isFalse();
      assertThat(registry.updateAgentStatus("a", AgentStatus.ACTIVE)).isFalse();
      assertThat(registry.deregisterAgent("a")).isFalse();
      assertThat(registry.getAgent("a")).isEmpty();
      assertThat(registry.agents()).isEmpty();
      assertThat(registry.storeExists()).isFalse();
    }
    assertThat(absent).doesNotExist();
  }

  @Test
  void r03_aProcessSendsHeartbeatsForItsAgents_untilTheySendTheirOwn() {
    AtomicReference<Duration> passed = new AtomicReference<>(Duration.ZERO);
    TimeSource time = () -> later(SystemTime.INSTANCE.now(), passed.get());
    try (AgentSynchronizer sync = AgentSynchronizer.builder().store(directory).time(time).build()) {
      SynchronizedAgentRegistry registry = sync.registry();
      List.of("quiet", "silenced", "other")
          .forEach(id -> registry.registerAgent(id, "", List.of()));
      registry.heartbeat("silenced");
      passed.set(Duration.ofMinutes(2));

      // All heartbeats of a process go out together.
      registry.heartbeat("other");
      while (registry.getAgent("other").orElseThrow().liveness() != Liveness.ALIVE) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
      }
      assertThat(registry.agents())
          .extracting(AgentInfo::agentId, AgentInfo::liveness)
          .containsExactly(
              tuple("other", Liveness.ALIVE),
              tuple("quiet", Liveness.ALIVE),
              tuple("silenced", Liveness.SUSPECT));
    }
  }

  private static Moment later(Moment now, Duration passed) {
    return new Moment(now.wall().plus(passed), now.domain(), now.nanos() + passed.toNanos());
  }

  @Test
  void anAgentThatCannotBeReadIsNoEmptyRegistry() throws IOException {
    try (SynchronizedAgentRegistry registry = SynchronizedAgentRegistry.open(directory)) {
      registry.registerAgent("a", "", List.of());
      registry.registerAgent("b", "", List.of());
      Files.writeString(
          directory.resolve("agents/b.jsonl"), "\n{\"kind\":\n", StandardOpenOption.APPEND);

      assertThatThrownBy(registry::agents)
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("b.jsonl");
    }
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      RegistrySurvey found = InternalAccess.admin(sync).reports().registry();
      assertThat(found.agents()).extracting(AgentInfo::agentId).contains("a", "b");
      assertThat(found.problems()).hasSize(1);
    }
  }
}
