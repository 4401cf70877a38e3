/**
 * Running a job.
 *
 * <ul>
 *   <li>{@code ResumedRun} holds the job for one call of {@code resume}, or for one batch.
 *   <li>{@code FanOutRunner} runs a fan-out, a step or a batch, whose differences are in {@code
 *       FanOutKind}. It waits through a {@code FanOutLead}, which uses an ordinary {@code
 *       GatherLead}.
 *   <li>{@code FanOutTeam} runs the workers in the lead's context, and {@code FanOutAgents}
 *       registers them in portions. {@code WorkerTimeout} interrupts one that takes too long.
 *   <li>{@code InputFiles} notes what the workers see of the files in their inputs. In a later run,
 *       {@code StageGate} drops the results that {@code InputReview} finds outdated.
 *   <li>{@code ResultCheck} converts their results, with the application's {@code ResultMapper} if
 *       there is one.
 * </ul>
 *
 * <p>At a shutdown, the session's {@code RunningWorkers} admits no more workers, and waits for the
 * others (JOB-11).
 */
@NullMarked
package io.agentsync.internal.job;

import org.jspecify.annotations.NullMarked;
