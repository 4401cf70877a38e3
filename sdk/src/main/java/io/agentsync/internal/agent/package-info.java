/**
 * Running an agent in this process, from its registration to its end: {@code JoinedAgent} for a
 * block, and {@code AgentExecution} for a subclass of {@code SynchronizedAgent}. {@code
 * WorkerBlock} delivers what a worker returns or throws. {@code StartedCommands} runs a command as
 * an agent.
 */
@NullMarked
package io.agentsync.internal.agent;

import org.jspecify.annotations.NullMarked;
