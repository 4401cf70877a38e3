package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.cli.diagnosis.PlayedAgent.Client;
import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** An unregistered agent whose process was killed has continued in another process. */
@DisabledOnOs(OS.WINDOWS)
class ReplacedProcessTest {

  private final ManualTime time = new ManualTime();

  @TempDir Path store;

  @Test
  void aWithdrawalByTheNextProcessShowsThatTheKilledOneWasNotTheLast() throws Exception {
    QuickStore.create(store);
    Client killed = new Client(store, time);
    Client next = new Client(store, time);
    try {
      arrive(next, "ann", "warm-up").cancel(false);
      var unused = arrive(killed, "bob", "first");
      killed.kill();
      killed.end();
      arrive(next, "bob", "side").cancel(false);
      // So recent an arrival is not checked (SP-26), and its wait ends after the withdrawal.
      arrive(next, "ann", "first").join().orThrow();
      unused = arrive(next, "ann", "second");

      Tool.Ran ran = Tool.on(store).by(time).run("diagnose", "second", "-o", "json");

      ShownCause cause = ShownCause.of(ran.json().get("causes").get(0));
      assertThat(cause.agents()).containsExactly("bob");
      assertThat(cause.advice()).noneMatch(it -> it.contains("continued in another process"));
    } finally {
      next.end();
    }
  }

  private CompletableFuture<SyncResult> arrive(Client process, String agent, String syncId) {
    time.advance(Duration.ofMillis(10));
    SyncOptions options = SyncOptions.builder().timeout(Duration.ofMinutes(10)).build();
    return process
        .synchronizer()
        .joinOrCreateSyncPoint(syncId, agent, Set.of("ann", "bob"), options);
  }
}
