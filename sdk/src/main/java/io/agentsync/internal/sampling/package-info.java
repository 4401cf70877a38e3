/**
 * Observes running agents from their own process, so that a diagnosis can say what a missing agent
 * is doing. Samplers only collect evidence. They write it to the store, and the {@code diagnosis}
 * package draws the conclusions.
 *
 * <p>For Java agents, start with {@code ThreadSampler}. {@code SampledAgents} tracks their progress
 * in memory, {@code AgentWatch} decides what to write, and {@code StackReader} interprets a stack.
 * The JVM says less about virtual threads, which {@code LockChains} and {@code FullDumps} make up
 * for. Commands are sampled through their processes instead.
 *
 * <p>Samples contain names and line numbers, but no arguments, environment or data.
 */
@NullMarked
package io.agentsync.internal.sampling;

import org.jspecify.annotations.NullMarked;
