package io.agentsync.model;

import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Secrets;
import java.util.Optional;

/**
 * An agent's request that a person let a generation continue without another agent.
 *
 * @param syncId the ID of the sync point
 * @param run the run, if any
 * @param generation the number of the blocked generation; the proposal does not apply to later
 *     ones, except in the same round of a team's phase
 * @param without the agent to excuse
 * @param reason an explanation for the person who decides, at most 500 characters long
 */
public record Proposal(
    String syncId, Optional<String> run, long generation, String without, String reason) {

  private static final int LONGEST_REASON = 500;

  /**
   * Validates the proposal.
   *
   * @throws InvalidRequestException if a name is invalid, the reason is too long, or the generation
   *     is less than 1
   */
  public Proposal {
    Names.require("sync point ID", syncId);
    run.ifPresent(name -> Names.require("run name", name));
    Names.require("agent ID", without);
    InternalModel.require("reason", reason);
    int length = reason.codePointCount(0, reason.length());
    if (length > LONGEST_REASON) {
      throw new InvalidRequestException(
          "The reason for the proposal is %d characters long. Shorten it to %d or fewer."
              .formatted(length, LONGEST_REASON));
    }
    if (generation < 1) {
      throw new InvalidRequestException(
          "Generation %d is not valid. Generations are numbered from 1.".formatted(generation));
    }
    String masked = Secrets.mask(reason);
    // A mask can be longer than its secret.
    reason =
        masked.length() > reason.length() ? FreeText.truncate(masked, LONGEST_REASON - 1) : masked;
  }
}
