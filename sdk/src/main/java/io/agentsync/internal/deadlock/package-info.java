/**
 * Detects deadlocks by working out which agents are waiting for which others, across sync points.
 *
 * <p>{@link io.agentsync.internal.deadlock.WaitAnalysis} finds the root of each wait for the
 * diagnosis, and {@link io.agentsync.internal.deadlock.FailFastMonitor} aborts deadlocked
 * generations for callers that have asked to fail fast. Both build a {@code WaitGraph}, remove the
 * waits that can still complete, and search the remainder for cycles (strongly connected
 * components). Each step takes linear time.
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness.
 */
@NullMarked
package io.agentsync.internal.deadlock;

import org.jspecify.annotations.NullMarked;
