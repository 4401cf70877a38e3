/**
 * Meeting at barriers: single calls in {@code Barriers}, and the rounds of a long-lived team in
 * {@code Member}. A member finds its team with {@code TeamFinder}, and waits with {@code
 * PhaseWaits}, which paces its attempts with {@code Retries} and checks its name with {@code
 * OwnName}.
 */
@NullMarked
package io.agentsync.internal.barrier;

import org.jspecify.annotations.NullMarked;
