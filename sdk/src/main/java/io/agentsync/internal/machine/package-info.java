/**
 * Reads facts from the operating system: clocks, the boot ID, the host name and the process table.
 * Where a platform does not provide a fact, these classes report it as unknown instead of guessing.
 */
@NullMarked
package io.agentsync.internal.machine;

import org.jspecify.annotations.NullMarked;
