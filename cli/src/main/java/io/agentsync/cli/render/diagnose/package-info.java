/**
 * Formats {@code --diagnose}: {@code DiagnosesReport} for all sync points, and {@code
 * DiagnosisReport} for one. {@code StoryReport} is the history of a sync point, as {@code explain}
 * shows it.
 */
@NullMarked
package io.agentsync.cli.render.diagnose;

import org.jspecify.annotations.NullMarked;
