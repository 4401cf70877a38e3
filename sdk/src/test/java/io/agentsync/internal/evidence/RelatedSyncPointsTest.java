package io.agentsync.internal.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.Engines;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelatedSyncPointsTest {

  @ParameterizedTest
  @CsvSource({"1,stranger,2", "300,a,301", "300,stranger,300"})
  void aLongJournalIsReadAgainOnlyForItsOwnAgents(int generations, String missing, long seen)
      throws InterruptedException {
    String location = "memory://" + UUID.randomUUID();
    Space space = Space.of("syncpoints");
    try (AgentSynchronizer sync = AgentSynchronizer.open(location)) {
      for (int i = 0; i < generations; i++) {
        sync.meet("p", "a", Set.of("a"));
      }
      RelatedSyncPoints known =
          RelatedSyncPoints.ofWaits(
              StoreView.of(Engines.open(location, Durability.PROCESS)), new ManualTime());
      known.in(space);
      sync.meet("p", "a", Set.of("a"));

      known.refresh(missing::equals);

      assertThat(known.in(space).get(0).status().generation()).isEqualTo(seen);
    }
  }
}
