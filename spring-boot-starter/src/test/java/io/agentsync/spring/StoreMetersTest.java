package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncState;
import io.agentsync.model.SyncStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StoreMetersTest {

  private final ScriptedReads store = new ScriptedReads();

  private List<Double> values() {
    SimpleMeterRegistry registry = new SimpleMeterRegistry();
    new StoreMeters(store.reading).bindTo(registry);
    return registry.getMeters().stream().map(meter -> ((Gauge) meter).value()).toList();
  }

  @Test
  void allGaugesTogetherSurveyASlowStoreOnce() {
    store.duringSurvey = () -> store.advance(Duration.ofSeconds(6));

    assertThat(values()).hasSizeGreaterThan(3).containsOnly(0.0);
    assertThat(store.surveys).isEqualTo(1);
  }

  @Test
  void aDeadAgentIsNotWaiting() {
    SyncStatus point =
        new SyncStatus(
            "p",
            Optional.empty(),
            SyncState.SYNCING,
            1,
            Set.of("a", "b", "c"),
            Set.of("a", "b"),
            Set.of("c"),
            Set.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Duration.ofMinutes(1),
            Duration.ZERO,
            Optional.empty(),
            Optional.empty());
    Cause death =
        new Cause(
            CauseKind.DIED_WAITING,
            Severity.WARNING,
            Optional.empty(),
            Set.of("a"),
            Set.of("b"),
            Set.of("p"),
            "p",
            Optional.empty(),
            false,
            "a died",
            "",
            List.of(),
            List.of());

    assertThat(
            StoreMeters.waiting(
                new StoreSurvey(
                    Optional.empty(), List.of(point), List.of(), List.of(), List.of(death))))
        .containsExactly("b");
  }

  @Test
  void anUnreadableStoreHasNoNumbers_andIsNotReadByEachGauge() {
    store.reachable = false;

    assertThat(values()).hasSizeGreaterThan(3).containsOnly(Double.NaN);
    assertThat(store.smallReads).isEqualTo(1);
  }
}
