package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Registers the gauges of the store if the application has Micrometer. */
@AutoConfiguration(after = AgentSyncAutoConfiguration.class)
@ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
@ConditionalOnSingleCandidate(AgentSynchronizer.class)
@Import(SharedReadingConfiguration.class)
class MetersAutoConfiguration {

  @Bean
  MeterBinder agentSyncMeters(SharedReading reading) {
    return new StoreMeters(reading);
  }
}
