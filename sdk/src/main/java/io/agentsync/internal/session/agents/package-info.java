/**
 * Registers this process's agents, and writes their heartbeats. Start with {@code
 * RegisteredAgents}, which offers these parts:
 *
 * <ul>
 *   <li>{@code HeldAgents} registers the agents that live and die with the session.
 *   <li>{@code LeasedAgents} holds an agent for one execution, and reports its status.
 *   <li>{@code UnheldAgents} registers other processes, conversations and unattended agents.
 *   <li>{@code AgentUpdates} changes or deregisters an agent of any session.
 *   <li>{@code ActivityTracker} follows the agents' steps, waits and samples.
 * </ul>
 *
 * <p>They write through {@code AgentTransactions}, {@code AgentBatches}, {@code PendingWrites} and
 * {@code Heartbeats}. {@code OwnRegistrations} restores the agents after the store was deleted.
 */
@NullMarked
package io.agentsync.internal.session.agents;

import org.jspecify.annotations.NullMarked;
