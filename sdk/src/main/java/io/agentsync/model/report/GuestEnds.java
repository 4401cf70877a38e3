package io.agentsync.model.report;

import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durations;
import io.agentsync.model.text.NameOrder;
import io.agentsync.model.text.Phrases;
import java.util.Set;

/** The words for a guest that has been dropped, or stops waiting for its team (SP-27). */
public final class GuestEnds {

  public static final String AFTER_DROP =
      "No team is waiting for a dropped guest. Restart it if you still need it. Otherwise, do nothing: the warning ends after an hour.";

  private GuestEnds() {}

  /** Takes the position at which the team has ended, such as {@code work in round 3}. */
  public static AgentSyncException teamEnded(Set<String> named, String position) {
    return new AgentSyncException(
        "The team has ended, because %s finished, so its guests cannot complete %s. Give the guests the same stop condition as the named members (with phases, the same --until)."
            .formatted(Phrases.list(NameOrder.sorted(named), "has", "have"), position));
  }

  public static AgentSyncException memberStopped(String named) {
    return new MemberStopped(
        "The guest is shutting down, and has stopped waiting for the outcome of its last phase, because %s has been stopped for %s."
            .formatted(named, Durations.format(Team.GRACE)));
  }

  /** Returns whether an error came from {@link #memberStopped}, and so is not a failure. */
  public static boolean isMemberStopped(AgentSyncException error) {
    return error instanceof MemberStopped;
  }

  private static final class MemberStopped extends AgentSyncException {
    private static final long serialVersionUID = 1L;

    MemberStopped(String message) {
      super(message);
    }
  }
}
