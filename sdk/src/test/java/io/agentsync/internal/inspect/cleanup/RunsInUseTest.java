package io.agentsync.internal.inspect.cleanup;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Journal;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A run is in use as long as its agents may need its history (SP-4). */
class RunsInUseTest {

  private static final Space NIGHT = new Space("syncpoints", Optional.of("night"));
  private static final Duration QUIET = Duration.ofHours(1);
  private static final Set<String> ALONE = Set.of("a");

  private final String location = "memory://" + UUID.randomUUID();
  private final ManualClock time = new ManualClock("here");
  private final JournalStore store = Engines.open(location, Durability.PROCESS);
  private final AgentSynchronizer agent =
      AgentSynchronizer.builder().store(location).run("night").time(time).build();

  @AfterEach
  void close() {
    agent.close();
  }

  @Test
  void sp04_aRunIsInUseWhileASyncPointIsOpen() {
    agent.createSyncPoint("declared", ALONE);
    time.advance(QUIET.multipliedBy(1000));
    assertThat(inUse(NIGHT)).isTrue();
  }

  @Test
  void sp04_aRunIsInUseForAWhileAfterTheLastEnd() throws Exception {
    agent.joinOrCreateSyncPoint("ended", "a", ALONE).get();
    time.advance(QUIET.minusSeconds(1));
    assertThat(inUse(NIGHT)).isTrue();
    time.advance(Duration.ofSeconds(1));
    assertThat(inUse(NIGHT)).isFalse();
  }

  @Test
  void sp04_aRunIsInUseForAWhileAfterTheLastRemoval() throws Exception {
    agent.joinOrCreateSyncPoint("removed", "a", ALONE).get();
    time.advance(QUIET);
    agent.cleanupSyncPoint("removed");
    assertThat(inUse(NIGHT)).isTrue();
    time.advance(QUIET);
    assertThat(inUse(NIGHT)).isFalse();
  }

  @Test
  void sp04_aRunThatCannotBeReadIsInUse() {
    try (Journal journal = store.create(NIGHT.journal("p"))) {
      store.remove(journal, "rubbish".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(inUse(NIGHT)).isTrue();
  }

  @Test
  void sp04_syncPointsInNoRunAreInNoRunInUse() {
    assertThat(inUse(Space.of("syncpoints"))).isFalse();
  }

  private boolean inUse(Space space) {
    return new RunsInUse(StoreView.of(store), QUIET, time.now()).contains(space);
  }
}
