package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Defines the {@link SharedReading} for the configurations that import this one. */
class SharedReadingConfiguration {

  @Bean
  SharedReading agentSyncSharedReading(AgentSynchronizer synchronizer, Environment environment) {
    return SharedReading.of(synchronizer, HealthProperty.forgetAfter(environment));
  }
}
