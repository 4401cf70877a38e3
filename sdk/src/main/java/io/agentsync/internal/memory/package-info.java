/**
 * The in-memory engine behind {@code memory://} locations. It is meant for tests, since its stores
 * exist only within one JVM. It is also the shortest example of how to write an engine.
 */
@NullMarked
package io.agentsync.internal.memory;

import org.jspecify.annotations.NullMarked;
