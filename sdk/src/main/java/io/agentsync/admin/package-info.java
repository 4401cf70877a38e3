/**
 * The operations behind {@code sync-diag}: inspecting, repairing and cleaning up a store.
 *
 * <p>{@link io.agentsync.admin.StoreAdmin} is the tool's entry point, which it gets from {@code
 * InternalAccess}. It hands out the {@code Reports}, the {@code Maintenance}, and the means to run
 * agents: {@code ScriptWaits} to arrive and wait for a script, {@code StartedCommands} for the
 * commands of {@code exec}, {@code StoredGathers} to deliver results, and {@code LocalAgents} for
 * coding clients and other local processes. This package is exported only to the tool. Applications
 * reach these features through {@code AgentSynchronizer}, except for the verdict of the health
 * check and the reports on jobs.
 */
@NullMarked
package io.agentsync.admin;

import org.jspecify.annotations.NullMarked;
