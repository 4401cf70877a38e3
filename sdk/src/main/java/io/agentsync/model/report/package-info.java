/**
 * The typed results that the library shares with {@code sync-diag}. The records of {@code model}
 * are views of them. This package is not part of the public API.
 *
 * <p>The classes by topic:
 *
 * <ul>
 *   <li><b>Waits:</b> {@code WaitStatus}, {@code Desertion}, {@code Story}, {@code
 *       MissedGeneration}, {@code Sleeps}.
 *   <li><b>Gathers and their workers:</b> {@code FanOutStage}, {@code Reopened}, {@code Stop},
 *       {@code StopWatcher}, {@code OversizedResult}, {@code UnusableOutput}.
 *   <li><b>Teams:</b> {@code Team}, {@code PhaseStatus}, {@code PhasePosition}, {@code Round}.
 *   <li><b>Agents:</b> {@code Roster}, {@code AgentEntry}, {@code AgentPlaces}, {@code Activities},
 *       {@code PastAgents}, {@code Whereabouts}.
 *   <li><b>Jobs:</b> {@code JobList}, {@code JobSummary}, {@code JobStory}, {@code JobOutcome},
 *       {@code Cancellation}.
 *   <li><b>Diagnoses:</b> {@code WaitDiagnosis}, {@code WaitReport}, {@code WaitProblems}, {@code
 *       Explanation}, {@code CheckIns}.
 *   <li><b>Advice:</b> {@code Advice}, {@code Action}, {@code Audience}, {@code PlainAdvice}.
 *   <li><b>The report and its problems:</b> {@code StoreReport}, {@code HealthProblem}, {@code
 *       Grouping}, {@code Marking}, {@code Tally}, {@code SameReason}, {@code Troubles}, {@code
 *       AgentTrouble}, {@code HeldUpAgents}, {@code QuietTeam}, {@code Crashes}, {@code
 *       UnwritableStore}.
 *   <li><b>Statistics:</b> {@code WaitHistory}, {@code AgentFigures}, {@code StageRun}, {@code
 *       FailingWorker}.
 *   <li><b>Repairs and cleanups:</b> {@code WaitRepair}, {@code CancelReport}, {@code RedoReport},
 *       {@code ReopenReport}, {@code TrimmedJobs}.
 *   <li><b>The progress of a report or a cleanup:</b> {@code Progress}.
 *   <li><b>Names:</b> {@code ScopedName}, {@code ShownNames}, {@code CommonNames}, {@code
 *       Outcomes}.
 * </ul>
 */
@NullMarked
package io.agentsync.model.report;

import org.jspecify.annotations.NullMarked;
