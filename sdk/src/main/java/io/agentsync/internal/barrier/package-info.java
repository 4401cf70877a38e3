/**
 * Meeting at barriers: single calls in {@code Barriers}, and the rounds of a long-lived team in
 * {@code PhaseWaits}.
 */
@NullMarked
package io.agentsync.internal.barrier;

import org.jspecify.annotations.NullMarked;
