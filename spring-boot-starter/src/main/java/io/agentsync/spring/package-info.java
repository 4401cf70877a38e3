/**
 * The Spring Boot starter. It provides an {@link io.agentsync.AgentSynchronizer} bean, runs agents
 * that are defined as beans, and reports the state of the store through Actuator and Micrometer.
 *
 * <p>{@link io.agentsync.spring.AgentSyncAutoConfiguration} describes the beans, and {@link
 * io.agentsync.spring.AgentSyncProperties} lists the configuration properties.
 */
@NullMarked
package io.agentsync.spring;

import org.jspecify.annotations.NullMarked;
