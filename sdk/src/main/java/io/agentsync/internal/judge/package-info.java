/**
 * Decides how a job or run stands. No record ends a job, so its outcome is derived from its waits
 * and its agents, and only here (JOB-9). The list of jobs, the story of one, the health check and
 * the cleanup each collect {@code JobFacts}, and get a {@code JobVerdict} from {@code JobJudge}.
 *
 * <p>Each agent's {@code Biography} says how it has ended. The judge first asks {@code Program} how
 * the latest run under {@code resume} has ended. An agent's failure counts only if no wait has
 * continued without it or failed for lack of it, which {@code JobWait.answersFor} decides.
 *
 * <p>This package is pure: it uses no clock, thread, file or randomness.
 */
@NullMarked
package io.agentsync.internal.judge;

import org.jspecify.annotations.NullMarked;
