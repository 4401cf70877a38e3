/**
 * Participates in sync points and in the registry on behalf of one process. The protocol itself is
 * in the pure {@code syncpoint} and {@code registry} packages. This package supplies the threads,
 * clocks and store access that drive it.
 *
 * <p>Start with {@link io.agentsync.internal.session.StoreSession}, which represents this process
 * in one store. Then read {@code SyncPointWorker}, which shows how an agent arrives and is
 * released.
 */
@NullMarked
package io.agentsync.internal.session;

import org.jspecify.annotations.NullMarked;
