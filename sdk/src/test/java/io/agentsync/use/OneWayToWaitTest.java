package io.agentsync.use;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** All blocking calls wait in the same way: their own thread receives the notifications. */
@Timeout(30)
class OneWayToWaitTest {

  private static final Set<String> BOTH = Set.of("a", "b");

  @TempDir private Path directory;

  interface Call {
    SyncResult meet(AgentSynchronizer sync) throws InterruptedException;
  }

  static Stream<Named<Call>> calls() {
    return Stream.of(
        Named.of("Agent.meet", sync -> sync.agent("a").with("b").join().meet("p")),
        Named.of("SynchronizedAgent.meet", sync -> new Idle(sync).meet("p", BOTH)),
        Named.of("AgentSynchronizer.meet", sync -> sync.meet("p", "a", BOTH)),
        Named.of("meetAsDeclared", sync -> sync.meetAsDeclared("p", "a", SyncOptions.none())));
  }

  @ParameterizedTest
  @MethodSource("calls")
  @Tag("needs-time")
  void w1_theBlockedThreadListensItself(Call call) throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      sync.createSyncPoint("p", BOTH);
      FutureTask<SyncResult> result = new FutureTask<>(() -> call.meet(sync));
      Thread agent = new Thread(result);
      agent.start();
      while (!isListening(agent)) {
        Thread.sleep(10);
      }

      sync.meet("p", "b", BOTH);
      assertThat(result.get().arrived()).isEqualTo(BOTH);
    }
  }

  @Test
  void anOverrideOfSyncWithAgentsAppliesToMeet() throws Exception {
    try (AgentSynchronizer sync = AgentSynchronizer.open(directory)) {
      Idle prefixing =
          new Idle(sync) {
            @Override
            public CompletableFuture<SyncResult> syncWithAgents(
                String syncId, Set<String> agents, SyncOptions options) {
              return super.syncWithAgents("job:" + syncId, agents, options);
            }
          };

      assertThat(prefixing.meet("p", Set.of("a")).syncId()).isEqualTo("job:p");
    }
  }

  private static boolean isListening(Thread thread) {
    return Arrays.stream(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().endsWith("Notifier"));
  }

  private static class Idle extends SynchronizedAgent {
    Idle(AgentSynchronizer sync) {
      super("a", sync);
    }

    @Override
    protected Map<String, Object> run() {
      return Map.of();
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }
  }
}
