package io.agentsync.internal.registry;

import io.agentsync.model.ErrorDetail;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

  /**
   * Another caller is waiting for the agent's name (JOB-10). The record applies whoever holds that
   * name, and is replaced only by a record of the same caller.
   *
   * @param over whether the caller has stopped waiting
   */
  record Queued(
      Instant registeredAt, Instant at, String caller, String session, Instant since, boolean over)
      implements ActivityRecord {

    /** Returns the callers that have not recorded the end of their wait, the oldest first. */
    public static List<Queued> among(List<ActivityRecord> records) {
      Map<String, Queued> byCaller = new LinkedHashMap<>();
      for (ActivityRecord record : records) {
        if (record instanceof Queued it) {
          byCaller.put(it.caller(), it);
        }
      }
      return byCaller.values().stream().filter(it -> !it.over()).toList();
    }
  }

  /** The end of a running command's standard error. */
  record Printed(Instant registeredAt, Instant at, ErrorDetail detail) implements ActivityRecord {}
}
