/**
 * What every subcommand needs for one call: the global options, the store, the streams and the exit
 * codes. Start with {@code Invocation}.
 */
@NullMarked
package io.agentsync.cli.invocation;

import org.jspecify.annotations.NullMarked;
