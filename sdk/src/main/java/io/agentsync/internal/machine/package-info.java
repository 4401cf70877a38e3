/** Reads what the operating system knows: clocks, names and processes. */
@NullMarked
package io.agentsync.internal.machine;

import org.jspecify.annotations.NullMarked;
