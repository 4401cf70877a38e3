/**
 * The subcommands of {@code sync-diag}. Each one declares its options and help text, calls the SDK,
 * and passes the result to a report from a subpackage of {@code render}.
 *
 * <p>{@link io.agentsync.cli.command.CommandTree} assembles the subcommands into a parser. The
 * terminal help, the manual page, the completion scripts and {@code docs/sync-diag.md} are all
 * generated from that parser, so they cannot disagree with it.
 *
 * <p>Subcommands get their streams, clock and environment from a {@link
 * io.agentsync.cli.invocation.Console}, which lets tests run them without starting a process.
 */
@NullMarked
package io.agentsync.cli.command;

import org.jspecify.annotations.NullMarked;
