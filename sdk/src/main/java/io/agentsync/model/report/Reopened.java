package io.agentsync.model.report;

import java.time.Instant;

/** The beginning of a later attempt of a gather. */
public record Reopened(String gatherId, long attempt, Instant at) {}
