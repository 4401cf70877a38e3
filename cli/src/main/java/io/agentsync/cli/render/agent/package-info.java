/**
 * Formats the output of the subcommands that act as an agent, such as {@code sync}, {@code gather},
 * {@code deliver}, {@code fanout} and {@code register}.
 */
@NullMarked
package io.agentsync.cli.render.agent;

import org.jspecify.annotations.NullMarked;
