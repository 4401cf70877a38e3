package io.agentsync.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.AgentSynchronizer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** An application with its own synchronizer gets one reading, for as long as it needs one. */
class SharedReadingConfigurationTest {

  @EnableAutoConfiguration
  static class Application {
    @Bean
    AgentSynchronizer own() {
      return AgentSynchronizer.open("memory://own-reading");
    }
  }

  private static ConfigurableApplicationContext start(boolean health, boolean gauges) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(
            "--management.health.agent-sync.enabled=" + health,
            gauges
                ? ""
                : "--spring.autoconfigure.exclude=" + MetersAutoConfiguration.class.getName());
  }

  @ParameterizedTest
  @CsvSource({"true, true, 1", "true, false, 1", "false, true, 1", "false, false, 0"})
  void theHealthIndicatorAndTheGaugesNeedOneReading(boolean health, boolean gauges, int readings) {
    try (ConfigurableApplicationContext context = start(health, gauges)) {
      assertThat(context.getBeansOfType(SharedReading.class)).hasSize(readings);
    }
  }

  @Test
  @Timeout(50) // An idle thread of an open pool would end by itself after a minute.
  void closingTheContextEndsTheThreads() throws InterruptedException {
    List<Thread> started;
    try (ConfigurableApplicationContext context = start(true, true)) {
      List<Thread> before = readers();
      assertThat(context.getBean(SharedReading.class).get())
          .isInstanceOf(SharedReading.Surveyed.class);
      started = new ArrayList<>(readers());
      started.removeAll(before);
    }

    assertThat(started).isNotEmpty();
    for (Thread thread : started) {
      thread.join();
    }
  }

  private static List<Thread> readers() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("agent-sync-health"))
        .toList();
  }
}
