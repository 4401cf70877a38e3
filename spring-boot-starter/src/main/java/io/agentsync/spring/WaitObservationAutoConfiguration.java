package io.agentsync.spring;

import io.agentsync.WaitObserver;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.util.function.SingletonSupplier;

/** Observes each wait if the application has Micrometer's observation API. */
@AutoConfiguration
@ConditionalOnClass(name = "io.micrometer.observation.ObservationRegistry")
class WaitObservationAutoConfiguration {

  /** The registry is looked up late, because its meters depend on the synchronizer. */
  @Bean
  WaitObserver agentSyncWaitObservations(ObjectProvider<ObservationRegistry> registry) {
    return new WaitObservations(
        SingletonSupplier.of(() -> registry.getIfUnique(() -> ObservationRegistry.NOOP))::obtain);
  }
}
