/**
 * The {@code sync-diag} command-line tool.
 *
 * <p>This package turns a command line into an exit code. {@link io.agentsync.cli.Main} normalizes
 * the arguments, runs the subcommand, and reports any failure as a single line. If the arguments
 * are invalid, {@code UsageErrors} explains the mistake and suggests a corrected command.
 *
 * <p>The subcommands are in {@code command}, and {@code render} formats their output. The live
 * monitor consists of {@code monitor} (its state and views) and {@code live} (its threads and
 * terminal handling). The packages {@code mcp} and {@code setup} support coding agents.
 */
@NullMarked
package io.agentsync.cli;

import org.jspecify.annotations.NullMarked;
