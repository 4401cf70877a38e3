/**
 * Reports on jobs and runs, and cancels jobs.
 *
 * <ul>
 *   <li>{@code JobFactsReader} reads what the judge needs, with the agents from {@code
 *       JobAgentReader}.
 *   <li>{@code JobSummaryReader} lists all jobs, and {@code JobSummarizer} words the verdict on
 *       each.
 *   <li>{@code JobStoryReader} adds replays, samples and the {@code UsualTime} to tell the story of
 *       one.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.inspect.jobs;

import org.jspecify.annotations.NullMarked;
