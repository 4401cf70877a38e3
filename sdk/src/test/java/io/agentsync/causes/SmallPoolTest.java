package io.agentsync.causes;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Cause;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncResult;
import io.agentsync.model.ThreadEvidence;
import io.agentsync.model.ThreadEvidence.State;
import io.agentsync.model.report.Sleeps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** An agent may be queued behind the agents that are waiting for it. */
class SmallPoolTest extends BlameTestBase {

  private static final String HINT = "occupy threads of the pool pool-1, so gamma may be queued";

  private void join(String agent) {
    sync.registry().registerAgent(agent, "", List.of());
  }

  private void sample(String agent, State state, String call, Optional<String> pool) {
    Instant since = sync.registry().getAgent(agent).orElseThrow().registeredAt();
    ThreadEvidence thread =
        new ThreadEvidence(
            "t", state, Optional.of(call), Optional.empty(), List.of(), List.of(), pool, 0);
    try (JournalStore store = Engines.open(directory.toString(), Durability.PROCESS)) {
      new ActivityLog(store, time)
          .write(
              AgentJournals.of(agent),
              since,
              new ActivitySample(
                  Sleeps.wallOnly(since),
                  false,
                  0,
                  Duration.ZERO,
                  Optional.of(thread),
                  Optional.empty(),
                  false,
                  false));
    }
  }

  private void alphaWaits(Optional<String> pool) {
    join("alpha");
    arrive(0, "alpha", "gamma");
    later(5);
    sample("alpha", State.AT_SYNC_POINT, "Agent.meet", pool);
  }

  @Test
  void anAgentThatHasNotBeenSeenMayBeQueued_whichIsNoAlarm() {
    alphaWaits(Optional.of("pool-1"));

    Cause cause = cause();
    assertThat(cause.evidence()).contains(HINT);
    assertThat(cause.urgent()).isFalse();
  }

  @Test
  void theAdviceIsALargerPool() {
    alphaWaits(Optional.of("pool-1"));

    assertThat(advice(causeOfTimeout()))
        .contains("a thread for every agent")
        .doesNotContain("timeout");
  }

  @Test
  void withoutAPoolThereIsNoHint() {
    alphaWaits(Optional.empty());

    assertThat(cause().evidence()).doesNotContain("queued");
  }

  @Test
  void anAgentWhoseThreadIsWaitingForItsTasksMayBeQueued() {
    join("gamma");
    alphaWaits(Optional.of("pool-1"));
    sample("gamma", State.WAITING, "FutureTask.get", Optional.empty());

    assertThat(cause().evidence()).contains(HINT);
  }

  @Test
  void anAgentThatHasAThreadOfThePoolIsNotQueued() {
    join("gamma");
    alphaWaits(Optional.of("pool-1"));
    sample("gamma", State.WAITING, "FutureTask.get", Optional.of("pool-1"));

    assertThat(cause().evidence()).doesNotContain("queued");
  }

  @Test
  void anAgentThatStartsWhenTheOthersGiveUpIsNotToldToUseMoreTime() {
    CompletableFuture<SyncResult> alpha = waitAtP("alpha", "gamma", 1);
    causeOfTimeout();
    alpha.join();
    time.advance(Duration.ofMillis(5));
    join("gamma");
    CompletableFuture<SyncResult> gamma = waitAtP("gamma", "alpha", 2);
    causeOfTimeout();

    assertThat(advice(gamma.join().cause().orElseThrow()))
        .contains("give every agent its own thread");
  }

  private CompletableFuture<SyncResult> waitAtP(String agent, String other, long generation) {
    CompletableFuture<SyncResult> result =
        sync.joinOrCreateSyncPoint("p", agent, Set.of(other), TIMEOUT);
    // Any later operation runs after the arrival.
    sync.withdraw("p", generation, "nobody");
    return result;
  }
}
