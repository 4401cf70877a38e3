/**
 * Formats the output of the subcommands that maintain a store: the repairs of a wait, {@code
 * cancel}, {@code redo}, {@code reopen}, {@code --cleanup} and {@code doctor}.
 */
@NullMarked
package io.agentsync.cli.render.maintenance;

import org.jspecify.annotations.NullMarked;
