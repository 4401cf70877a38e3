package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Reports the health of the store in Spring Boot 4. */
@AutoConfiguration(after = AgentSyncAutoConfiguration.class)
@ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
@ConditionalOnEnabledHealthIndicator("agent-sync")
@ConditionalOnSingleCandidate(AgentSynchronizer.class)
@Import(SharedReadingConfiguration.class)
class Boot4HealthAutoConfiguration {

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
