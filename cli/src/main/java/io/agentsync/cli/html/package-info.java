/** Draws the HTML report, a single page with a timeline. Start with {@code TimelinePage}. */
@NullMarked
package io.agentsync.cli.html;

import org.jspecify.annotations.NullMarked;
