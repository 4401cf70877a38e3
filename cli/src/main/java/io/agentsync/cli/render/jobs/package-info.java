/**
 * Formats the screens of jobs and runs: {@code JobsReport} for {@code jobs}, and {@code
 * JobStoryReport} for the story that {@code explain} tells of one job or run.
 */
@NullMarked
package io.agentsync.cli.render.jobs;

import org.jspecify.annotations.NullMarked;
