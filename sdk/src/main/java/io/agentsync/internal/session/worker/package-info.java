/**
 * Drives the journals that this process uses. A {@code SyncPointWorker} reads one journal, advances
 * the pending operations and appends their records. {@code Turns} decides which thread does that,
 * and {@code Notifications} when. {@code CallLimits} and {@code StoreOutage} end calls on time
 * while the store is slow or failing. {@code WaiterGate} and {@code ReplayGate} keep a call from
 * passing on the arrivals of an earlier start.
 */
@NullMarked
package io.agentsync.internal.session.worker;

import org.jspecify.annotations.NullMarked;
