/**
 * Takes part in sync points on behalf of one process.
 *
 * <p>{@link io.agentsync.internal.session.StoreSession} is the presence of this process in a store.
 * Its {@link io.agentsync.internal.session.SyncPointWorker} tells how an agent arrives and is
 * released.
 */
@NullMarked
package io.agentsync.internal.session;

import org.jspecify.annotations.NullMarked;
