package io.agentsync.cli.render;

import io.agentsync.model.SyncOutcome;
import io.agentsync.model.text.Phrases;
import java.time.Instant;
import java.util.Set;

/**
 * A generation that ended before a coding agent arrived.
 *
 * @param name the sync point and the generation, as in {@code merge#1}
 * @param agents the agents that arrived in it, and have not come back
 */
public record MissedGeneration(
    String name, SyncOutcome outcome, Instant endedAt, Set<String> agents) {

  /** Says what happened, and what the other agents were told. */
  String text(Instant now) {
    String end =
        switch (outcome) {
          case COMPLETED -> "completed";
          case FORCED -> "was forced to complete";
          case TIMED_OUT -> "timed out";
          case ABORTED -> "was aborted";
          case AGENT_LOST, WITHDRAWN, MISMATCH -> "failed";
        };
    boolean one = agents.size() == 1;
    return "You are late: %s %s without you %s. %s had arrived, and %s told to %s. Tell your user, who can ask %s to %s."
        .formatted(
            name,
            end,
            TimeText.ago(endedAt, now),
            Phrases.and(agents),
            one ? "was" : "were",
            outcome.success() ? "continue" : "stop",
            one ? "it" : "them",
            outcome.success() ? "meet you here again" : "retry");
  }
}
