package io.agentsync.internal.syncpoint;

import io.agentsync.model.Names;
import java.util.List;
import java.util.Set;

/**
 * What a member says about its team when it arrives at a phase (SP-23). It decides no outcome, and
 * a record leaves out what the journal already says.
 *
 * @param phases the team's phases, in order
 * @param team the member's own list of the members, sorted
 */
public record Membership(List<String> phases, Set<String> team) {

  /** What a plain call says. */
  public static final Membership NONE = new Membership(List.of(), Set.of());

  public Membership {
    phases = List.copyOf(phases);
    team = Names.sorted(team);
  }

  /** Returns whether the call is a member's. */
  public boolean isPresent() {
    return !phases.isEmpty();
  }

  /** Returns the part that an arrival has to record in a generation with a spec. */
  Membership beyond(SyncPoint point, Spec spec) {
    return isPresent()
        ? new Membership(
            point.phaseState().phases().equals(phases) ? List.of() : phases,
            spec.required().equals(team) ? Set.of() : team)
        : this;
  }
}
