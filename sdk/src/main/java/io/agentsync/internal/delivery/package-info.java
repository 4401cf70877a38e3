/**
 * Takes a worker's start and result to its gather, and retries while the store is failing (SP-12).
 * Start with {@code Courier}. This package is also exported to the tool.
 */
@NullMarked
package io.agentsync.internal.delivery;

import org.jspecify.annotations.NullMarked;
