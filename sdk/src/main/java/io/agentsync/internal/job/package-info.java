/**
 * Running a job. {@code ResumedRun} holds the job for one call of {@code resume}. {@code
 * FanOutRunner} runs a fan-out, a step or a batch: it waits through a {@code FanOutLead}, and runs
 * the workers in a {@code FanOutTeam}.
 */
@NullMarked
package io.agentsync.internal.job;

import org.jspecify.annotations.NullMarked;
