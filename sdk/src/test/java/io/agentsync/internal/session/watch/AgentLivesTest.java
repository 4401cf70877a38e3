package io.agentsync.internal.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.context.Ticker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The sync points of a process share their lookup of an agent that is not registered. */
class AgentLivesTest {

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final AgentLives lives = new AgentLives(store.scripted(), time, Ticker.SYSTEM);

  @Test
  void theRegistryIsReadOnceForAllSyncPoints() {
    lives.of(AgentJournals.of("a"), time.now());
    lives.of(AgentJournals.of("a"), time.now());

    assertThat(store.calls("open")).isEqualTo(1);
  }

  @Test
  void theRegistryIsReadAgainASecondLater() {
    lives.of(AgentJournals.of("a"), time.now());
    time.advance(Duration.ofSeconds(1));
    lives.of(AgentJournals.of("a"), time.now());

    assertThat(store.calls("open")).isEqualTo(2);
  }
}
