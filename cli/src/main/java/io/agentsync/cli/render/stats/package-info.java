/**
 * Formats {@code --stats}: the statistics, the overview and the result of a health check, which the
 * SDK has made.
 */
@NullMarked
package io.agentsync.cli.render.stats;

import org.jspecify.annotations.NullMarked;
