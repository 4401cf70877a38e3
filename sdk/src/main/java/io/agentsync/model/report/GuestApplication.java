package io.agentsync.model.report;

import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.List;

/**
 * What a running agent's registration says while it is waiting to become a guest (SP-27).
 *
 * @param timeout the applicant's own timeout
 */
public record GuestApplication(List<String> phases, Moment since, Duration timeout) {}
