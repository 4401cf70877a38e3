package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Reports the health of the store in Spring Boot 3. */
@AutoConfiguration(after = AgentSyncAutoConfiguration.class)
@ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
@ConditionalOnEnabledHealthIndicator("agent-sync")
@ConditionalOnSingleCandidate(AgentSynchronizer.class)
@Import(SharedReadingConfiguration.class)
class Boot3HealthAutoConfiguration {

  @Bean
  HealthIndicator agentSyncHealthIndicator(
      AgentSynchronizer synchronizer, ObjectProvider<AgentRunner> runner, SharedReading reading) {
    return () -> {
      StoreCondition store =
          StoreCondition.of(synchronizer, runner.getIfAvailable(), reading.get());
      return new Health.Builder(store.readable() ? Status.UP : Status.DOWN, store.details())
          .build();
    };
  }
}
