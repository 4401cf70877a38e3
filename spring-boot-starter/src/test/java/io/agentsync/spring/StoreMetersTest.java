package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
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
  void anUnreadableStoreHasNoNumbers_andIsNotReadByEachGauge() {
    store.reachable = false;

    assertThat(values()).hasSizeGreaterThan(3).containsOnly(Double.NaN);
    assertThat(store.smallReads).isEqualTo(1);
  }
}
