/**
 * Connects the monitor to the outside world. A background thread polls the store, so that the
 * keyboard stays responsive when the store is slow. One loop draws the results on a terminal;
 * another prints one line per change to a pipe or a file.
 *
 * <p>Only {@link io.agentsync.cli.live.TerminalScreen} and its helpers use the terminal library, so
 * that other subcommands do not pay for loading it.
 */
@NullMarked
package io.agentsync.cli.live;

import org.jspecify.annotations.NullMarked;
