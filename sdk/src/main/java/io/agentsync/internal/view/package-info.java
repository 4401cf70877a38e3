/**
 * What readers see of a store. {@code StoreView} batches their requests to a server, and {@code
 * CombinedStore} shows the gathers among the sync points.
 */
@NullMarked
package io.agentsync.internal.view;

import org.jspecify.annotations.NullMarked;
