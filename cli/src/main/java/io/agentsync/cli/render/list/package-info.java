/**
 * Formats {@code --list}, starting from {@code ListReport}. The monitor shares its columns, counts
 * and sort orders.
 */
@NullMarked
package io.agentsync.cli.render.list;

import org.jspecify.annotations.NullMarked;
