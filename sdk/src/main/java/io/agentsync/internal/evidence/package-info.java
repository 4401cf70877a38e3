/**
 * Collects the evidence for a diagnosis from the store. The pure {@code diagnosis} package draws
 * the conclusions.
 *
 * <ul>
 *   <li>{@code Diagnoser} assembles the facts from {@code Subject} (one sync point), {@code
 *       RelatedSyncPoints} (other sync points) and {@code AgentFacts} (the registry).
 *   <li>{@code Registries} reads each agent once, {@code WholeRegistry} has what only a read of all
 *       agents finds, and {@code RegistryChanges} notices when they have to be read again.
 *   <li>{@code EndedWaits} explains the waits that have failed.
 *   <li>{@code Hindsight} and {@code EarlierRegistry} reconstruct a cause that was not stored.
 *   <li>{@code WaitEvidence} confirms an alarm before it is reported.
 *   <li>{@code WaitExplainer} does all of this in the background for a process that is waiting. It
 *       schedules a {@code CauseSearch}, and {@code ExplainerCache} remembers the other sync points
 *       in between.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.evidence;

import org.jspecify.annotations.NullMarked;
