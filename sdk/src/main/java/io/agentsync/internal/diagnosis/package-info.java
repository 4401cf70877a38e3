/**
 * Explains why agents are waiting. The {@code evidence} package collects the {@link
 * io.agentsync.internal.diagnosis.Facts}, and this package draws the conclusions.
 *
 * <ul>
 *   <li>{@code RootCauses} follows each wait to its root, and asks {@code AbsentAgents} why the
 *       agent there is missing. {@code FailedWaits} reads the causes stored with failed waits.
 *   <li>{@code AbsentAgents} lists the rules in order. They are grouped by topic in the classes
 *       named {@code ...Rules}, and their causes are worded in those named {@code ...Text}.
 *   <li>{@code CauseText} puts a cause into words. {@code Remedies} adds commands, with help from
 *       {@code TeamChange} and {@code DeadlockExits}.
 *   <li>{@code Diagnosis} and {@code Remarks} produce the findings for one sync point.
 *   <li>{@code JournalExplainer} explains a journal record by record, and {@code Statistics}
 *       summarizes outcomes and wait times.
 * </ul>
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness. The same facts always lead
 * to the same diagnosis, whichever process makes it.
 */
@NullMarked
package io.agentsync.internal.diagnosis;

import org.jspecify.annotations.NullMarked;
