/**
 * Defines the registry protocol, in the same way that {@code syncpoint} defines the barrier
 * protocol.
 *
 * <p>Each agent has a journal of {@code AgentRecord}s, and {@code AgentState} is the state that
 * results from applying them. {@code RegisterAgent} and {@code UpdateAgent} decide which record to
 * append next. {@code AgentLiveness} grades an agent's {@code SignsOfLife} from ALIVE to DEAD.
 *
 * <p>A {@code Biography} says what has become of an agent. {@code Starts} divides its records into
 * {@code Start}s, and {@code Endings} gives each its {@code Ending}.
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness.
 */
@NullMarked
package io.agentsync.internal.registry;

import org.jspecify.annotations.NullMarked;
