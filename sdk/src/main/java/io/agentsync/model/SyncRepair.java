package io.agentsync.model;

import io.agentsync.model.text.FreeText;
import java.time.Duration;
import java.util.Optional;

/**
 * An operator's intervention in the open generation of a sync point. Apply it with {@link
 * io.agentsync.AgentSynchronizer#repair}.
 */
public sealed interface SyncRepair {

  /**
   * Returns the reason that is shown to all agents, truncated after 16,000 characters, or empty if
   * none was given.
   */
  Optional<String> reason();

  /**
   * Completes the generation without the missing agents. The waiting agents continue with {@link
   * SyncOutcome#FORCED}.
   *
   * @param reason why the repair is being made; a blank reason is treated as none
   */
  record Force(Optional<String> reason) implements SyncRepair {
    public Force {
      reason = said(reason);
    }
  }

  /**
   * Ends the generation as a failure. The waiting agents receive {@link SyncOutcome#ABORTED}.
   *
   * @param reason why the repair is being made; a blank reason is treated as none
   */
  record Abort(Optional<String> reason) implements SyncRepair {
    public Abort {
      reason = said(reason);
    }
  }

  /**
   * Lets the generation complete without one agent. If that agent arrives in time anyway, its
   * arrival counts. Excusing an agent does not lower a quorum, so the generation ends as {@link
   * SyncOutcome#ABORTED} if the quorum can no longer be reached.
   *
   * @param agent the agent to excuse
   * @param reason why the repair is being made; a blank reason is treated as none
   */
  record Excuse(String agent, Optional<String> reason) implements SyncRepair {
    /**
     * Validates the repair.
     *
     * @throws InvalidRequestException if the agent ID is not {@linkplain Names valid}
     */
    public Excuse {
      Names.require("agent ID", agent);
      reason = said(reason);
    }
  }

  /**
   * Extends the deadline. If the deadline has already passed, the extension is measured from now.
   *
   * @param by the time to add, truncated to whole milliseconds
   * @param reason why the repair is being made; a blank reason is treated as none
   */
  record Extend(Duration by, Optional<String> reason) implements SyncRepair {
    /**
     * Validates the repair.
     *
     * @throws InvalidRequestException if the extension is shorter than 1 millisecond or longer than
     *     10 years
     */
    public Extend {
      by = InternalModel.requireTimeout("An extension", by);
      reason = said(reason);
    }
  }

  private static Optional<String> said(Optional<String> reason) {
    return InternalModel.require("reason", reason)
        .map(String::strip)
        .filter(text -> !text.isEmpty())
        .map(FreeText::reason);
  }
}
