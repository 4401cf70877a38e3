package io.agentsync.internal.alert;

import io.agentsync.internal.alert.KeyState.Status;
import io.agentsync.internal.alert.Memory.Alarm;
import io.agentsync.internal.alert.Memory.Entry;
import io.agentsync.internal.alert.ProblemKey.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says which of the alarms about one subject are due for their all-clear. They normally end
 * together, but one agent's relapse must not delay the all-clear of the others.
 *
 * @param named the alarm whose words the all-clear repeats
 * @param delayed the alarms that stay open because of a relapse; all others end
 */
record DueAlarms(Alarm named, List<Alarm> delayed) {

  /**
   * Returns nothing if no alarm is due.
   *
   * @param latest the latest alarm about the subject
   * @param awaited the keys of these alarms that have not ended
   * @param recovered the keys of their agents that have ended
   */
  static Optional<DueAlarms> of(Alarm latest, List<Entry> awaited, List<Entry> recovered) {
    if (awaited.isEmpty()) {
      return Optional.of(new DueAlarms(latest, List.of()));
    }
    List<Alarm> over = new ArrayList<>();
    recovered.stream().filter(it -> isAbout(latest, it)).forEach(it -> over.add(it.alarm()));
    List<Alarm> delayed = new ArrayList<>();
    for (Entry each : awaited) {
      boolean isAgent = each.key().kind() == Kind.AGENT;
      boolean here = isAbout(latest, each);
      if (each.state().status() != Status.PAUSED
          || !each.state().relapsed()
          || !(isAgent || here)) {
        return Optional.empty();
      }
      // An alarm that names several agents ends with those that have not relapsed.
      if (here && !(isAgent && over.contains(each.alarm())) && !delayed.contains(each.alarm())) {
        delayed.add(each.alarm());
      }
    }
    over.removeAll(delayed);
    return over.isEmpty() ? Optional.empty() : Optional.of(new DueAlarms(over.getLast(), delayed));
  }

  /** Returns whether the last alarm that has named a key has the same subject. */
  private static boolean isAbout(Alarm alarm, Entry key) {
    return key.alarm().text().isPresent() && key.alarm().subject().equals(alarm.subject());
  }
}
