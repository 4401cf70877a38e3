package io.agentsync.model;

import java.time.Duration;

/**
 * Statistics on how long generations took, from the first arrival to the end.
 *
 * @param median the median duration
 * @param p95 the 95th percentile
 * @param longest the longest duration
 */
public record WaitTimes(Duration median, Duration p95, Duration longest) {}
