/**
 * Threading utilities: daemon threads, waits that ignore interrupts, and error handling that keeps
 * a background thread running even when the heap is full. This package depends on no other package
 * in the library.
 */
@NullMarked
package io.agentsync.internal.thread;

import org.jspecify.annotations.NullMarked;
