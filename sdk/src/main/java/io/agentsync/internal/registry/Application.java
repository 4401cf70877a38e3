package io.agentsync.internal.registry;

import java.time.Duration;
import java.util.List;

/**
 * Says that an agent is waiting to become a guest of a team (SP-27).
 *
 * @param timeout the applicant's own timeout, after which the health check may report it
 */
public record Application(List<String> phases, Duration timeout) {}
