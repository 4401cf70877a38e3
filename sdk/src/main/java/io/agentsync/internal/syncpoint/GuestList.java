package io.agentsync.internal.syncpoint;

import io.agentsync.model.Names;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The guests that the last completion of a phase has fixed for the next phase and, at a team's last
 * phase, the agents that want to become guests (SP-27).
 *
 * @param guests the guests of the next phase, sorted
 * @param former the guests of the phase that has completed, sorted
 * @param timeout the named members' timeout; empty if there are no guests
 * @param applicants for each applicant, the oldest first, how often the phase has completed without
 *     admitting it, up to {@link #ENOUGH_ROUNDS}
 * @param tooOld the named members whose last arrivals have ignored the applications, sorted
 */
public record GuestList(
    Set<String> guests,
    Set<String> former,
    Optional<Duration> timeout,
    Map<String, Integer> applicants,
    Set<String> tooOld) {

  public static final GuestList NONE =
      new GuestList(Set.of(), Set.of(), Optional.empty(), Map.of(), Set.of());

  /** In the first round, some members may have arrived before the application was recorded. */
  public static final int ENOUGH_ROUNDS = 2;

  /** Keeps a journal's head small. An applicant that is displaced applies again. */
  private static final int MOST_APPLICANTS = 500;

  public GuestList {
    guests = Names.sorted(guests);
    former = Names.sorted(former);
    applicants = Collections.unmodifiableMap(new LinkedHashMap<>(applicants));
    tooOld = Names.sorted(tooOld);
  }

  public boolean isEmpty() {
    return guests.isEmpty() && former.isEmpty() && applicants.isEmpty();
  }

  /** Returns the members that keep an applicant out, because they are too old for guests. */
  public Set<String> tooOldFor(String applicant) {
    return applicants.getOrDefault(applicant, 0) < ENOUGH_ROUNDS ? Set.of() : tooOld;
  }

  public GuestList withGuests(Set<String> others) {
    return new GuestList(others, former, timeout, applicants, tooOld);
  }

  GuestList withApplicant(String agent) {
    Map<String, Integer> more = new LinkedHashMap<>(applicants);
    more.putIfAbsent(agent, 0);
    if (more.size() > MOST_APPLICANTS) {
      more.remove(more.keySet().iterator().next());
    }
    return new GuestList(guests, former, timeout, more, tooOld);
  }

  GuestList withoutApplicant(String agent) {
    Map<String, Integer> fewer = new LinkedHashMap<>(applicants);
    fewer.remove(agent);
    return new GuestList(guests, former, timeout, fewer, tooOld);
  }
}
