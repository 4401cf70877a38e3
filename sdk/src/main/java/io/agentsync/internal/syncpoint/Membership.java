package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Lineup;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a member says about its team when it arrives at a phase (SP-23, SP-27). It decides no
 * outcome, and a record leaves out what the journal already says.
 *
 * @param phases the team's phases, in order
 * @param team the member's own list of the named members, sorted; empty for a guest, which has none
 * @param guests the guests that the previous phase has fixed for this one, sorted. Only a record of
 *     format 1 has them, and any other refers to a {@link Lineup}.
 * @param timeout a named member's timeout, which the guests are to use
 * @param leaves whether this phase is a guest's last
 * @param dropAfter how long a named member waits for a guest, if it has a limit
 * @param admits the applicants that an arrival of format 1 acknowledges
 */
public record Membership(
    List<String> phases,
    Set<String> team,
    Set<String> guests,
    Optional<Duration> timeout,
    boolean leaves,
    Optional<Duration> dropAfter,
    Set<String> admits) {

  /** What a plain call says. */
  public static final Membership NONE =
      new Membership(List.of(), Set.of(), Set.of(), Optional.empty());

  public Membership {
    phases = List.copyOf(phases);
    team = Names.sorted(team);
    guests = Names.sorted(guests);
    admits = Names.sorted(admits);
  }

  /** Creates what a member says when it makes its call. */
  public Membership(
      List<String> phases, Set<String> team, Set<String> guests, Optional<Duration> timeout) {
    this(phases, team, guests, timeout, false, Optional.empty(), Set.of());
  }

  /** Returns whether the call is a member's. */
  public boolean isPresent() {
    return !phases.isEmpty();
  }

  /** Returns whether a record has nothing to add to what its journal says. */
  public boolean isEmpty() {
    return equals(NONE);
  }

  /** Returns whether the call is a guest's. A record cannot tell, because it may omit the list. */
  public boolean isOfGuest() {
    return isPresent() && team.isEmpty();
  }

  /** Adds what is known only when the arrival is appended. */
  Membership with(boolean isLeaving, Optional<Duration> limit) {
    return new Membership(phases, team, guests, timeout, isLeaving, limit, admits);
  }

  /** Adds what a record has left to its lineup. */
  Membership in(Lineup lineup, String agent) {
    Set<String> list = team.isEmpty() && !lineup.guests().contains(agent) ? lineup.named() : team;
    return new Membership(phases, list, lineup.guests(), timeout, leaves, dropAfter, admits);
  }

  /**
   * Returns whether the member would join a generation that lacks some of the agents in its view.
   * Named members insist only on their list, and guests follow whatever list the others have.
   */
  boolean canDoWithout(Spec spec, Spec view) {
    return !guests.isEmpty()
        && spec.rule().equals(view.rule())
        && (team.isEmpty()
            || view.required().stream()
                .filter(it -> team.contains(it) || !guests.contains(it))
                .allMatch(spec.required()::contains));
  }

  /**
   * Returns the guests that an arrival has to state, through a lineup, in a generation with a spec.
   * A guest need not repeat what the open generation knows.
   */
  Set<String> guestsToState(SyncPoint point, Spec spec, Optional<Spec> view) {
    if (guests.isEmpty()
        || (team.isEmpty()
            && point.open().orElse(null) instanceof Barrier open
            && NameSets.includes(open.attempt().guests(), guests))) {
      return Set.of();
    }
    return view.filter(it -> it.required().equals(spec.required())).isPresent()
        ? guests
        : NameSets.common(guests, spec.required());
  }

  /**
   * Returns the part that an arrival has to record in a generation with a spec.
   *
   * @param impliedList the list that a reader assumes if the record has none
   */
  Membership beyond(SyncPoint point, Spec spec, Set<String> impliedList) {
    if (!isPresent()) {
      return this;
    }
    return new Membership(
        point.phaseState().phases().equals(phases) ? List.of() : phases,
        impliedList.equals(team) ? Set.of() : team,
        Set.of(),
        timeout.filter(it -> !it.equals(spec.timeout())));
  }
}
