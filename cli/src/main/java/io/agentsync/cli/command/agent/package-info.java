/**
 * The subcommands with which a script acts as an agent: it registers, arrives, waits, delivers,
 * gathers, or runs a command under {@code exec}.
 */
@NullMarked
package io.agentsync.cli.command.agent;

import org.jspecify.annotations.NullMarked;
