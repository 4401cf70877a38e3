/**
 * The logic of the live monitor, free of terminals, clocks and threads so that it can be tested
 * with plain values. The {@code live} package connects it to a real store and terminal.
 *
 * <p>{@link io.agentsync.cli.monitor.MonitorState} holds the latest snapshot of the store and the
 * changes between snapshots. {@link io.agentsync.cli.monitor.ViewControls} holds what the user has
 * chosen with the keyboard. {@link io.agentsync.cli.monitor.MonitorView} turns the two into the
 * lines of one screen.
 */
@NullMarked
package io.agentsync.cli.monitor;

import org.jspecify.annotations.NullMarked;
