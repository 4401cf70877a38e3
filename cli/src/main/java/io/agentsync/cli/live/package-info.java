/**
 * Runs the monitor: a thread that reads the store, and one loop each for a terminal and for a pipe.
 *
 * <p>Only {@link io.agentsync.cli.live.TerminalScreen} and the classes behind it use the terminal
 * library, so that no other mode loads it.
 */
@NullMarked
package io.agentsync.cli.live;

import org.jspecify.annotations.NullMarked;
