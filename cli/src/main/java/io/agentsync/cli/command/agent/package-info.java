/**
 * The subcommands with which a script acts as an agent: it registers, arrives, waits, delivers,
 * gathers, or runs commands.
 *
 * <p>A batch writes its results with {@code OutfileTemplate} or {@code ResultsDirectory}. {@code
 * OutfilePaths} refuses unsafe paths, and {@code ResultFiles} tells a result from a user's edit.
 */
@NullMarked
package io.agentsync.cli.command.agent;

import org.jspecify.annotations.NullMarked;
