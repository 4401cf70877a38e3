/** Formats {@code --registry}: the table of registered agents, and the errors below it. */
@NullMarked
package io.agentsync.cli.render.registry;

import org.jspecify.annotations.NullMarked;
