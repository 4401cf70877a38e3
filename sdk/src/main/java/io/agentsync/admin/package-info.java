/**
 * The operations behind {@code sync-diag}: inspecting, repairing and cleaning up a store.
 *
 * <p>{@link io.agentsync.admin.StoreAdmin} is the tool's entry point, which it gets from {@code
 * InternalAccess}. To run agents and their commands, the tool uses {@link
 * io.agentsync.admin.LocalAgents}, and the types of {@code internal.command}, {@code
 * internal.delivery} and {@code internal.rerun}. This package is exported only to the tool.
 * Applications reach these features through {@code AgentSynchronizer}, except for the verdict of
 * the health check and the reports on jobs.
 */
@NullMarked
package io.agentsync.admin;

import org.jspecify.annotations.NullMarked;
