package io.agentsync.internal.registry;

import io.agentsync.model.ErrorDetail;
import java.time.Instant;

/**
 * One record of an agent's activity journal. Each record replaces the previous one of its kind, and
 * none affects an outcome or the agent's liveness.
 */
public sealed interface ActivityRecord {

  /** Returns when the agent was registered. The record applies to that registration only. */
  Instant registeredAt();

  /** Returns when the record was written. */
  Instant at();

  /** The agent's process has taken a sample. */
  record Sampled(Instant registeredAt, Instant at, ActivitySample sample)
      implements ActivityRecord {}

  /** The agent has arrived at a sync point, or has finished waiting there. */
  record Arrived(Instant registeredAt, Instant at) implements ActivityRecord {}

  /** The agent tried to arrive, and was rejected before anything was recorded. */
  record Rejected(Instant registeredAt, Instant at, String syncId, String reason)
      implements ActivityRecord {}

  /** The end of a running command's standard error. */
  record Printed(Instant registeredAt, Instant at, ErrorDetail detail) implements ActivityRecord {}
}
