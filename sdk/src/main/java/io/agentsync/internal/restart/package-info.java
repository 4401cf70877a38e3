/**
 * Decides whether the arrivals of a generation are left over from an earlier start of the team
 * (SP-26). Start with {@link io.agentsync.internal.restart.RestartRule}.
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness.
 */
@NullMarked
package io.agentsync.internal.restart;

import org.jspecify.annotations.NullMarked;
