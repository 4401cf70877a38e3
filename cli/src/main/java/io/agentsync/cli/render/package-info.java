/**
 * Formats the output of {@code sync-diag}: tables and sentences for people, and the plain, JSON and
 * Prometheus formats for programs.
 *
 * <p>A subcommand reads the store and builds a {@link io.agentsync.cli.render.Report}, which can
 * render itself in each format. The classes here use no clock, stream, file or environment
 * variable, so a test can check any screen at any width without a terminal.
 *
 * <p>The screens are in the subpackages. This package holds what they share, such as the lines of a
 * cause ({@code CauseLines}), the marks of states ({@code SyncPointMark}), JSON fields ({@code
 * ModelFields}) and {@code Metrics}. It uses none of its subpackages.
 *
 * <p>Any program may have written to the store, so all text from it passes through {@link
 * io.agentsync.cli.text.TextEscaper} before it is printed.
 */
@NullMarked
package io.agentsync.cli.render;

import org.jspecify.annotations.NullMarked;
