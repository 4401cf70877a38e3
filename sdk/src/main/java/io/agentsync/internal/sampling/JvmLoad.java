package io.agentsync.internal.sampling;

import java.util.List;

/**
 * What the rest of an agent's JVM is doing.
 *
 * @param gcPercent the share of recent time lost to garbage collection, or 0 if it is small
 * @param busyThreads some of the threads that are computing, other than the agents' own
 * @param oneAgent whether the JVM holds just one agent, for which those threads may be working
 */
record JvmLoad(int gcPercent, List<String> busyThreads, boolean oneAgent) {}
