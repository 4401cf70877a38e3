/**
 * Decides what a job reuses and what it repeats when it is run again (JOB-4, JOB-10, JOB-12,
 * JOB-13).
 *
 * <ul>
 *   <li>{@code JobResuming} prepares the gathers before a run. {@code JobReopening} gives a failed
 *       gather a new attempt, and {@code JobRedoing} drops results for {@code redo}.
 *   <li>{@code StoredWorkers} is what a gather already has, {@code ReusableResults} decides which
 *       of those results still fit their type, and {@code StageRerun} says what is repeated, and
 *       why.
 *   <li>{@code ProgramRun} follows the waits of one run. When the program returns, it dismisses
 *       their failures, and the {@code LeftoverGathers} of earlier runs.
 *   <li>{@code JobStages} finds the stages that may depend on another, and {@code QueuedRun} shows
 *       that a second run is waiting for the first.
 * </ul>
 */
@NullMarked
package io.agentsync.internal.rerun;

import org.jspecify.annotations.NullMarked;
