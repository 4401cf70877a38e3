/**
 * Implements what operators do with a store, behind {@code StoreAdmin} and {@code sync-diag}.
 * Nothing here participates in a sync point. The subpackages cover jobs, health and the cleanup.
 *
 * <ul>
 *   <li>{@code StoreInspector} and {@code StatisticsCollector} read the status, diagnosis, history
 *       and statistics. {@code StoreCheck} runs the checks for {@code sync-diag doctor}, and {@code
 *       OperatorRepairs} repairs generations.
 *   <li>The reports on many waits share {@code JobIndex}, which knows the jobs, {@code
 *       SubjectReader}, which reads the waits, and {@code Examination}, which finds their causes.
 *   <li>The survey cache spares them what has not changed: {@code JobCache} for finished jobs, and
 *       {@code KnownSyncPoints} for single sync points. {@code SurveyFiles} saves both for the next
 *       process.
 * </ul>
 *
 * <p>A job is <em>settled</em> if it has no open wait and no registered agent, so that its reports
 * can change only if its journals do. The cache compares one version for each job, and {@code
 * JobSettler} runs the ordinary reports on a {@code JobCopy} of each job that has changed. Their
 * results become a {@code SettledJob} of about 600 bytes. Reports also skip the journals of a job's
 * {@code FormerWorkers}.
 */
@NullMarked
package io.agentsync.internal.inspect;

import org.jspecify.annotations.NullMarked;
