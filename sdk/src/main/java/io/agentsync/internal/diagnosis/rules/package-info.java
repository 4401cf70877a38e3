/**
 * Finds the reason why one agent is missing. {@code AbsentAgents} lists the rules in order, and the
 * classes named {@code ...Rules} group them by topic. They see an agent through {@code
 * MissingAgent}, which leaves out the records that {@code Present} finds outdated, and through its
 * {@code Past}. {@code JournalCauses} finds the cause of a wait that has ended.
 */
@NullMarked
package io.agentsync.internal.diagnosis.rules;

import org.jspecify.annotations.NullMarked;
