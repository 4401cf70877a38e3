package io.agentsync.internal.syncpoint;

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
 * @param guests the guests that the previous phase has fixed for this one, sorted
 * @param timeout a named member's timeout, which the guests are to use
 * @param leaves whether this phase is a guest's last
 * @param admits the applicants that the member has found running. It is present whenever there are
 *     applications, so its absence shows that a member is too old for guests.
 */
public record Membership(
    List<String> phases,
    Set<String> team,
    Set<String> guests,
    Optional<Duration> timeout,
    boolean leaves,
    Optional<Set<String>> admits) {

  /** What a plain call says. */
  public static final Membership NONE = new Membership(List.of(), Set.of());

  public Membership {
    phases = List.copyOf(phases);
    team = Names.sorted(team);
    guests = Names.sorted(guests);
  }

  /** Creates what a member of a team without guests says. */
  public Membership(List<String> phases, Set<String> team) {
    this(phases, team, Set.of(), Optional.empty());
  }

  /** Creates what a member says when it makes its call. */
  public Membership(
      List<String> phases, Set<String> team, Set<String> guests, Optional<Duration> timeout) {
    this(phases, team, guests, timeout, false, Optional.empty());
  }

  /** Returns whether the call is a member's. */
  public boolean isPresent() {
    return !phases.isEmpty();
  }

  /** Returns whether a record has nothing to add to what its journal says. */
  public boolean isEmpty() {
    return phases.isEmpty()
        && team.isEmpty()
        && guests.isEmpty()
        && timeout.isEmpty()
        && !leaves
        && admits.isEmpty();
  }

  /** Returns whether the call is a guest's. A record cannot tell, because it may omit the list. */
  public boolean isOfGuest() {
    return isPresent() && team.isEmpty();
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

  /** Returns the part that an arrival has to record in a generation with a spec. */
  Membership beyond(SyncPoint point, Spec spec) {
    if (!isPresent()) {
      return this;
    }
    boolean areKnown =
        guests.isEmpty()
            || (point.open().orElse(null) instanceof Barrier open
                && open.attempt().guests().containsAll(guests));
    return new Membership(
        point.phaseState().phases().equals(phases) ? List.of() : phases,
        guests.isEmpty() && spec.required().equals(team) ? Set.of() : team,
        areKnown ? Set.of() : guests,
        timeout.filter(it -> !it.equals(spec.timeout())));
  }
}
