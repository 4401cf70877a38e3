package io.agentsync.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.internal.machine.Machine;
import io.agentsync.internal.machine.SystemTime;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A leftover sync lives on only if one of its ancestors holds the agent (SP-26). */
@DisabledOnOs(OS.WINDOWS)
class LocalHolderTest {

  @TempDir Path store;

  @Test
  void anUnregisteredAgentHasNoHolder() {
    try (AgentSynchronizer sync = AgentSynchronizer.open(store)) {
      assertThat(InternalAccess.admin(sync).localAgents().localHolderPid("a")).isEmpty();
    }
  }

  @Test
  void sp26_aDaemonThatTakesOverTheNameDuringTheReadIsTheHolder() throws Exception {
    AtomicBoolean isDue = new AtomicBoolean();
    try (AgentSynchronizer daemon = AgentSynchronizer.open(store);
        AgentSynchronizer reader =
            AgentSynchronizer.builder()
                .store(store.toString())
                .time(() -> {
                  // The reader asks for the time after it has read the registration.
                  if (isDue.getAndSet(false)) {
                    daemon.registry().registerAgent("a", "", List.of());
                  }
                  return SystemTime.INSTANCE.now();
                })
                .build()) {
      registerDeadCommand();
      LocalAgents agents = InternalAccess.admin(reader).localAgents();
      isDue.set(true);

      assertThat(agents.localHolderPid("a")).contains(Machine.pid());
    }
  }

  private void registerDeadCommand() throws Exception {
    Process command = new ProcessBuilder("sleep", "30").start();
    try (AgentSynchronizer exec = AgentSynchronizer.open(store)) {
      exec.registry().registerProcess("a", "", List.of(), Map.of(), command.toHandle());
    } finally {
      command.destroyForcibly().waitFor();
    }
  }
}
