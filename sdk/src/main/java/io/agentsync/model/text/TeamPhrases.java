package io.agentsync.model.text;

import java.util.Set;

/** The sentences about teams that the SDK and the tool share. */
public final class TeamPhrases {

  private TeamPhrases() {}

  /** Says how a team can repeat its work, since a restart continues where it was. */
  public static String howToStartOver(Scope scope) {
    String how =
        scope.isJob()
            ? "with a new job ID"
            : scope.run().isPresent()
                ? "with a new run name"
                : "in a new job (--job or AGENT_SYNC_JOB)";
    return "To start over at round 1, run every member %s. To keep the answers next time, make each call a step: see docs/teams.md."
        .formatted(how);
  }

  /**
   * Returns a sentence to append to one about leaving members out, with the period before it; empty
   * without such members.
   */
  public static Text lacking(Set<String> senders) {
    return senders.isEmpty()
        ? Text.EMPTY
        : Text.format(
            ". The phase's result will then have no payload from %s, not even an earlier one",
            Text.agents(senders));
  }

  /** Says what restarting the members does, and what to do instead. */
  public static String howToRunAgain(Scope scope) {
    return "A team never repeats a completed phase: members that are started again continue where it was. "
        + howToStartOver(scope);
  }
}
