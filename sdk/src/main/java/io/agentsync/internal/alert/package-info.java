/**
 * Decides which problems of the health check are reported, for cron's {@code stats --changes} and
 * the monitor's {@code --notify}. The package is pure: its callers read the store, word the
 * messages, and save the {@link io.agentsync.internal.alert.Memory}.
 *
 * <ol>
 *   <li>Each problem of a {@link io.agentsync.internal.alert.CheckResult} has one or more
 *       <i>keys</i> ({@link io.agentsync.internal.alert.ProblemKey}). For a key that the check no
 *       longer finds, {@code Fates} says whether it is fixed, removed or unknown.
 *   <li>{@link io.agentsync.internal.alert.KeyState#next} moves each key to its next <i>state</i>,
 *       and says whether that is a <i>change</i>, such as new or worse.
 *   <li>{@link io.agentsync.internal.alert.Tracker} turns the changes of a problem's keys into
 *       <i>news</i>, which is one line of a mail, or one notification of the monitor.
 *   <li>News about a problem that counts is an <i>alarm</i>. {@code OpenAlarms} makes sure that
 *       each such problem has one, and gives it its <i>all-clear</i> when its last key has ended.
 * </ol>
 *
 * <p>A failure is also an event. {@code FailureCounter} counts each one once, and {@code Limiter}
 * holds back those whose reason has been reported recently. {@link
 * io.agentsync.internal.alert.NewCauses} runs the same state machine for listeners.
 */
@NullMarked
package io.agentsync.internal.alert;

import org.jspecify.annotations.NullMarked;
