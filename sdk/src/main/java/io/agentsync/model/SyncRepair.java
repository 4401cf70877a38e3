package io.agentsync.model;

import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.Optional;

/** A repair of the open generation of a sync point. */
public sealed interface SyncRepair {

  /**
   * Returns the reason, which all agents see, truncated after 16,000 characters; empty if none was
   * given.
   */
  Optional<String> reason();

  /**
   * Completes the generation without the missing agents: waiting agents continue with {@link
   * SyncOutcome#FORCED}.
   *
   * @param reason the reason; a blank one counts as none
   */
  record Force(Optional<String> reason) implements SyncRepair {
    public Force {
      reason = said(reason);
    }
  }

  /**
   * Ends the generation as failed: waiting agents receive {@link SyncOutcome#ABORTED}.
   *
   * @param reason the reason; a blank one counts as none
   */
  record Abort(Optional<String> reason) implements SyncRepair {
    public Abort {
      reason = said(reason);
    }
  }

  /**
   * Lets the other agents continue without one agent, which still counts if it arrives in time. A
   * quorum stays the same; if it becomes impossible, the generation is {@link SyncOutcome#ABORTED}.
   *
   * @param agent the excused agent
   * @param reason the reason; a blank one counts as none
   */
  record Excuse(String agent, Optional<String> reason) implements SyncRepair {
    /**
     * Excuses an agent.
     *
     * @throws InvalidRequestException if its id breaks the rule
     */
    public Excuse {
      Names.require("agent id", agent);
      reason = said(reason);
    }
  }

  /**
   * Extends the deadline; a deadline that has passed is extended from now on.
   *
   * @param by the extension, in whole milliseconds
   * @param reason the reason; a blank one counts as none
   */
  record Extend(Duration by, Optional<String> reason) implements SyncRepair {
    /**
     * Creates an extension.
     *
     * @throws InvalidRequestException if it is shorter than a millisecond or longer than 10 years
     */
    public Extend {
      by = Timeouts.require("An extension", by);
      reason = said(reason);
    }
  }

  private static Optional<String> said(Optional<String> reason) {
    return Arguments.require("reason", reason)
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(FreeText::reason);
  }
}
