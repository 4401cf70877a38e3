/**
 * The building blocks of all output: tables, wrapping, colors, escaping and JSON. Like {@code
 * render}, this package uses no clock, stream or file.
 */
@NullMarked
package io.agentsync.cli.text;

import org.jspecify.annotations.NullMarked;
