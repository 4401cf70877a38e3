/**
 * Reads what the health check in {@code admin} needs.
 *
 * <ul>
 *   <li>{@code StoreSurveyor} goes through all waits, and {@code TroubledAgents} adds the agents
 *       that have failed, with the judge's verdict on each. {@code AgentProblems} turns those into
 *       problems.
 *   <li>{@code StandstillFinder} finds the agents and teams that make no progress while nobody is
 *       waiting, and {@code RequiredAgents} the agents that should be running.
 *   <li>{@code DroppedGuests} finds the guests that their teams have dropped.
 *   <li>{@code LaterSuccesses} shows which failures are out of date, and {@code VanishedFailures}
 *       finds those that have come and gone between two checks.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.inspect.health;

import org.jspecify.annotations.NullMarked;
