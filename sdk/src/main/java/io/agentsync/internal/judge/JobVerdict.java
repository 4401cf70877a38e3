package io.agentsync.internal.judge;

import io.agentsync.internal.registry.JobAgent;
import io.agentsync.model.report.JobOutcome;
import java.util.List;

/**
 * How a job or run stands, and what its waits alone do not show.
 *
 * @param failed the agents that have failed or died although the job needed them, earliest first
 * @param withoutLead the gathers that count as failed because they have lost their lead (G-15)
 * @param working the running agents that the job needs
 */
public record JobVerdict(
    JobOutcome outcome, List<JobAgent> failed, List<JobWait> withoutLead, List<JobAgent> working) {}
