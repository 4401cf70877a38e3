/**
 * Watches the open waits of this process. {@code GenerationMonitor} ends a wait at its deadline, or
 * because of a reboot, a lost agent or a deadlock, and {@code WaitCauses} reports why agents are
 * waiting. {@code WaiterProbe} checks whether the processes that have arrived are still running.
 */
@NullMarked
package io.agentsync.internal.session.watch;

import org.jspecify.annotations.NullMarked;
