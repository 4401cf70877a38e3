package io.agentsync.internal.syncpoint.explorer;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A team, and what may happen to it in a {@link GuestWorld}. Each letter of a string is an agent.
 *
 * @param named the named members, of which {@code o} runs a version without guests
 * @param guests the guests at the start. If there are any, the team starts in its third round.
 * @param applicants the agents that are about to apply
 * @param passes how many phases the team passes before it stops
 * @param troubles what may happen at any moment, each as often as it is listed
 * @param newList the list with which the named members may be restarted
 */
record GuestScenario(
    int phases,
    String named,
    String guests,
    String applicants,
    int passes,
    List<Trouble> troubles,
    String newList,
    Flaw flaw) {

  enum Trouble {
    TIMEOUT,
    /** A named member is killed, and restarted. */
    KILL_NAMED,
    /** A guest or an applicant is killed. */
    KILL_GUEST,
    /** A guest is started again after it was killed or dropped, has left or has retracted. */
    RESTART_GUEST,
    LEAVE,
    RETRACT,
    EXCUSE,
    FORCE,
    ABORT,
    ROTATE,
    /** A journal is archived without its spec, and its history is deleted. */
    CLEAN_UP,
    /** A version without guests cleans up, so the tombstone lacks their fields. */
    OLD_CLEAN_UP,
    /** A named member is killed, and restarted with a version without guests. */
    DOWNGRADE,
    /** All named members are killed, and restarted with the new list. */
    NEW_LIST
  }

  /** A deliberate mistake, which the exploration has to find. */
  enum Flaw {
    NONE,
    ONE_ACKNOWLEDGMENT_ADMITS,
    TOMBSTONE_FORGETS_GUESTS,
    TOMBSTONE_FORGETS_APPLICANTS,
    ARRIVAL_OMITS_GUESTS,
    LEAVES_ONLY_BY_ARRIVAL,
    RETRACTS_ONLY_IN_REGISTRY,
    NEVER_MAKES_WAY,
    KEEPS_DEAD_ARRIVALS
  }

  static GuestScenario team(int phases, String named) {
    return new GuestScenario(phases, named, "", "", 0, List.of(), "", Flaw.NONE);
  }

  GuestScenario withGuests(String agents) {
    return new GuestScenario(phases, named, agents, applicants, passes, troubles, newList, flaw);
  }

  GuestScenario withApplicants(String agents) {
    return new GuestScenario(phases, named, guests, agents, passes, troubles, newList, flaw);
  }

  GuestScenario withNewList(String agents) {
    return new GuestScenario(phases, named, guests, applicants, passes, troubles, agents, flaw);
  }

  GuestScenario with(Flaw mistake) {
    return new GuestScenario(phases, named, guests, applicants, passes, troubles, newList, mistake);
  }

  GuestScenario passing(int count, Trouble... some) {
    return new GuestScenario(
        phases, named, guests, applicants, count, List.of(some), newList, flaw);
  }

  List<String> phaseNames() {
    return List.of("p", "q").subList(0, phases);
  }

  static Set<String> agents(String letters) {
    return new TreeSet<>(letters.chars().mapToObj(Character::toString).toList());
  }

  @Override
  public String toString() {
    return "%d passes of %s, named [%s], guests [%s], applicants [%s], new list [%s], %s"
        .formatted(passes, phaseNames(), named, guests, applicants, newList, troubles);
  }
}
