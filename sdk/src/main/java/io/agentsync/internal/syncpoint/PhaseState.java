package io.agentsync.internal.syncpoint;

import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.report.PhaseStatus.Takeover;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the ended generations of a phase pass on to the next one (SP-23). The head of a journal
 * carries it across rotations and cleanups. It decides no outcome.
 *
 * @param phases the team's phases, in order; empty if no arrival has named them
 * @param members the named members of the last generation, apart from any that it has removed
 * @param completedAt when the last round completed
 * @param failed the attempts since then, if there are any
 */
public record PhaseState(
    List<String> phases,
    Set<String> members,
    Optional<Moment> completedAt,
    Optional<Takeover> takeover,
    Optional<FailedAttempts> failed,
    GuestList guestList) {

  public static final PhaseState NONE =
      new PhaseState(
          List.of(),
          Set.of(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          GuestList.NONE);

  /**
   * The generations that have failed to complete a round.
   *
   * @param first the number of the first of them
   * @param since when their wait began
   * @param until when the last of them was over
   * @param timedOut whether one of them has reached its deadline during that wait
   */
  public record FailedAttempts(
      long first, Moment since, Instant until, boolean timedOut, List<Excused> excused) {}

  /** An excuse, which holds until the round completes. */
  public record Excused(String agent, String actor, Optional<String> reason) {
    // These reasons are stored, and tell a guest that has left cleanly from one that was dropped.
    public static final String NOT_REGISTERED = "the guest is not registered";
    public static final String ENDED = "the guest has finished or was stopped";
    public static final String OUT = "the guest had stopped waiting to join";

    static final Set<String> DEPARTURES = Set.of(NOT_REGISTERED, ENDED, OUT);
  }

  public PhaseState {
    members = Names.sorted(members);
  }

  /** Returns whether the sync point is known to be a phase. */
  public boolean isPhase() {
    return !phases.isEmpty();
  }

  PhaseState withPhases(List<String> named) {
    return new PhaseState(named, members, completedAt, takeover, failed, guestList);
  }

  PhaseState with(GuestList next) {
    return new PhaseState(phases, members, completedAt, takeover, failed, next);
  }
}
