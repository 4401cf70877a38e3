package io.agentsync.internal.registry;

import io.agentsync.model.Moment;
import java.util.Optional;

/**
 * Whether an agent that others wait for is gone. A generation ends as {@code AGENT_LOST} only if
 * the agent is gone, and was alive after the generation was opened (SP-13).
 *
 * @param goneSince since when this process knows that the agent is gone; empty if that is not
 *     proven
 * @param livedAfter whether the agent was alive after that generation was opened
 * @param evidence the reason for the state, in words
 */
public record AgentLife(Optional<Moment> goneSince, boolean livedAfter, String evidence) {

  /** The evidence for an agent that has left, and has not died. */
  public static final String DEREGISTERED = "was deregistered";

  public static final AgentLife UNREGISTERED =
      new AgentLife(Optional.empty(), false, "is not registered");

  public static AgentLife alive(boolean livedAfter, String evidence) {
    return new AgentLife(Optional.empty(), livedAfter, evidence);
  }

  public static AgentLife gone(Moment since, boolean livedAfter, String evidence) {
    return new AgentLife(Optional.of(since), livedAfter, evidence);
  }
}
