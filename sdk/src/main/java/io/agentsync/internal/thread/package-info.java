/** Creates threads, and carries them through interrupts and errors. Depends on no other package. */
@NullMarked
package io.agentsync.internal.thread;

import org.jspecify.annotations.NullMarked;
