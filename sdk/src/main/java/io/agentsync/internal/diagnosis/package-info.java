/**
 * Explains why agents are waiting. The {@code evidence} package collects the {@link
 * io.agentsync.internal.diagnosis.facts.Facts}, and this package draws the conclusions.
 *
 * <ul>
 *   <li>{@code RootCauses} follows each wait to its root, and asks {@code AbsentAgents} why the
 *       agent there is missing. {@code FailedWaits} reads the causes stored with failed waits.
 *   <li>{@code CauseRanking} puts the worst cause first, and {@code CauseTimes} says when a cause
 *       may change through time alone.
 *   <li>{@code GivingUp} chooses the {@code KnownCause} for a caller that gives up, and {@code
 *       Desertions} reads it back.
 *   <li>{@code Diagnosis} and {@code Remarks} produce the findings for one sync point.
 *   <li>The subpackages hold the typed causes ({@code reason}), the input ({@code facts}), the
 *       words ({@code text}) and the {@code rules}.
 * </ul>
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness. The same facts always lead
 * to the same diagnosis, whichever process makes it.
 */
@NullMarked
package io.agentsync.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
