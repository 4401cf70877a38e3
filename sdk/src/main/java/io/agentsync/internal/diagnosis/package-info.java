/**
 * Turns facts about sync points into findings, explanations and statistics.
 *
 * <ul>
 *   <li>Facts: {@link io.agentsync.internal.diagnosis.Facts}.
 *   <li>Causes: {@code RootCauses} finds them, with {@code AbsentAgents} for the state of one
 *       agent. {@code CauseText} and {@code Remedies} put them in words, with {@code TeamChange}
 *       and {@code DeadlockExits} for the advice on a wrong team and on a deadlock.
 *   <li>The story of a journal: {@code JournalExplainer}.
 *   <li>Wording that they share: {@code Phrases}.
 * </ul>
 *
 * <p>This package is pure: no clock, thread, file or randomness.
 */
@NullMarked
package io.agentsync.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
