package io.agentsync.internal.alert;

import io.agentsync.internal.alert.Changes.AllClear;
import io.agentsync.internal.alert.KeyState.Status;
import io.agentsync.internal.alert.Memory.Alarm;
import io.agentsync.internal.alert.Memory.Entry;
import io.agentsync.internal.alert.Memory.OpenAlarm;
import io.agentsync.internal.alert.Observation.Absent;
import io.agentsync.internal.alert.ProblemKey.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The alarms that have been sent, and have not had their all-clears. An instance serves one check.
 * Whatever the other classes decide about a problem, this one keeps two promises:
 *
 * <ul>
 *   <li><b>The last word about a problem that counts is never an all-clear.</b> {@link #admit}
 *       either raises an alarm, or keeps one open that covers the problem.
 *   <li><b>Every alarm gets its all-clear.</b> An alarm leaves this class only as an all-clear, or
 *       by being counted in another alarm.
 * </ul>
 */
final class OpenAlarms {

  /** Keeps the state small if a reason never ends, and each of its alarms has another subject. */
  private static final int MOST_NAMED = 5;

  /** What the check would like to say about a problem that counts, or what it has to say. */
  enum Line {
    NEW,
    WORSE,
    NONE
  }

  private static final class Open {
    Alarm alarm;
    final Set<ProblemKey> keys = new LinkedHashSet<>();
    final Set<ProblemKey> blamed = new LinkedHashSet<>();
    long earlier;

    /** Whether it stands for a problem that this check has found. */
    boolean needed;

    Open(Alarm alarm, long earlier) {
      this.alarm = alarm;
      this.earlier = earlier;
    }
  }

  /** By subject, the oldest first. */
  private final Map<ProblemKey, Open> alarms = new LinkedHashMap<>();

  /** The latest alarm that waits for each key. */
  private final Map<ProblemKey, Open> byKey = new HashMap<>();

  OpenAlarms(List<OpenAlarm> before) {
    for (OpenAlarm each : before) {
      Open open = new Open(each.alarm(), each.earlier());
      alarms.put(each.alarm().subject(), open);
      open.blamed.addAll(each.blamed());
      hold(open, each.keys());
      hold(open, each.alarm().shared().stream().toList());
    }
  }

  /** Returns the latest open alarm that has a key. */
  Optional<Alarm> covering(ProblemKey key) {
    return Optional.ofNullable(byKey.get(key)).map(it -> it.alarm);
  }

  /**
   * Takes a problem that counts, and returns what to say about it. That is {@code NEW} unless an
   * open alarm has its subject, one of its keys, an agent that it blames, or its reason.
   */
  Line admit(Line wanted, Alarm alarm, Set<ProblemKey> keys, List<ProblemKey> blamed) {
    Open same = alarms.get(alarm.subject());
    Open related = same != null ? same : latestWith(Stream.concat(keys.stream(), blamed.stream()));
    Open cover = related != null ? related : latestWith(alarm.shared().stream());
    if (wanted == Line.NEW || cover == null) {
      raise(alarm, keys).blamed.addAll(blamed);
      return Line.NEW;
    }
    cover.needed = true;
    if (wanted == Line.WORSE && same != null) {
      same.alarm = alarm;
    }
    if (related != null) {
      // An agent that no mail has named may still need an alarm of its own.
      boolean named = wanted == Line.WORSE;
      hold(
          related,
          Stream.concat(keys.stream(), alarm.shared().stream())
              .filter(it -> !byKey.containsKey(it) && (named || it.kind() != Kind.AGENT))
              .toList());
    }
    return wanted;
  }

  private @Nullable Open latestWith(Stream<ProblemKey> keys) {
    return keys.flatMap(it -> Stream.ofNullable(byKey.get(it))).findFirst().orElse(null);
  }

  private Open raise(Alarm alarm, Set<ProblemKey> keys) {
    Open open = new Open(alarm, 0);
    Open replaced = alarms.remove(alarm.subject());
    alarms.put(alarm.subject(), open);
    if (replaced != null) {
      open.earlier = replaced.earlier + 1;
      hold(open, replaced.keys);
    }
    open.needed = true;
    hold(open, keys);
    hold(open, alarm.shared().stream().toList());
    return open;
  }

  private void hold(Open open, Collection<ProblemKey> keys) {
    open.keys.addAll(keys);
    keys.forEach(it -> byKey.put(it, open));
  }

  /** Lets an agent's own alarm end before its key does, if a later alarm has taken that over. */
  void handOver(ProblemKey agent) {
    Open own = alarms.get(agent);
    if (own != null && !own.equals(byKey.get(agent))) {
      own.keys.remove(agent);
    }
  }

  List<Alarm> all() {
    return alarms.values().stream().map(it -> it.alarm).toList();
  }

  /**
   * Ends the alarms that cover no problem and whose keys have all ended, and returns their
   * all-clears.
   *
   * @param fate says what has become of the subject of such an alarm
   */
  List<AllClear> finish(KeyStates states, Function<Alarm, Absent> fate) {
    List<AllClear> allClears = new ArrayList<>();
    for (Open open : List.copyOf(alarms.values())) {
      Alarm alarm = open.alarm;
      // The all-clear repeats whom the alarm has blamed, so it also waits for their next problems.
      List<Entry> awaited =
          states.entriesOf(
              Stream.concat(
                      open.keys.stream(),
                      open.blamed.stream().filter(it -> !it.equals(alarm.subject())))
                  .filter(states::isOpen));
      List<Entry> recovered =
          states.entriesOf(
              open.keys.stream().filter(it -> it.kind() == Kind.AGENT && !states.isOpen(it)));
      open.keys.removeIf(it -> !states.isOpen(it));
      if (awaited.stream().anyMatch(it -> it.key().kind() == Kind.AGENT && it.state().relapsed())) {
        // They are owed an all-clear as soon as only that relapse is holding it back.
        recovered.forEach(it -> open.keys.add(it.key()));
      }
      DueAlarms due = open.needed ? null : DueAlarms.of(alarm, awaited, recovered).orElse(null);
      if (due == null || due.delayed().size() > open.earlier) {
        continue;
      }
      Absent end = fate.apply(alarm);
      if (end != Absent.UNKNOWN) {
        Alarm named = due.named();
        long earlier = open.earlier - due.delayed().size();
        allClears.add(
            new AllClear(
                alarm.subject(),
                named.text().orElseThrow(),
                named.at(),
                end == Absent.FIXED,
                earlier));
        keepOnly(due.delayed(), open, awaited);
      }
    }
    mergeOldest();
    allClears.removeIf(it -> it.subject().isDrop() && !it.resolved());
    allClears.sort(Comparator.comparing(AllClear::text));
    return allClears;
  }

  /** Reduces the alarms about one subject to those whose all-clear a relapse delays. */
  private void keepOnly(List<Alarm> delayed, Open open, List<Entry> awaited) {
    if (delayed.isEmpty()) {
      alarms.remove(open.alarm.subject());
      return;
    }
    open.alarm = delayed.getLast();
    open.earlier = delayed.size() - 1L;
    open.keys.clear();
    awaited.stream()
        .filter(it -> delayed.contains(it.alarm()))
        .forEach(it -> open.keys.add(it.key()));
    open.blamed.retainAll(open.keys);
  }

  /** Alarms with the same keys end together, so one of them can count the older ones. */
  private void mergeOldest() {
    Map<Set<ProblemKey>, List<Open>> together = new HashMap<>();
    for (Open open : List.copyOf(alarms.values())) {
      List<Open> others = together.computeIfAbsent(open.keys, any -> new ArrayList<>());
      others.add(open);
      if (others.size() > MOST_NAMED && !open.keys.isEmpty()) {
        Open oldest = others.remove(0);
        others.get(0).earlier += oldest.earlier + 1;
        alarms.remove(oldest.alarm.subject());
      }
    }
  }

  List<OpenAlarm> state() {
    return alarms.values().stream()
        .map(
            it -> new OpenAlarm(it.alarm, List.copyOf(it.keys), List.copyOf(it.blamed), it.earlier))
        .toList();
  }

  /**
   * Says which of the alarms about one subject are due for their all-clear. They normally end
   * together, but one agent's relapse must not delay the all-clear of the others.
   *
   * @param named the alarm whose words the all-clear repeats
   * @param delayed the alarms that stay open because of a relapse; all others end
   */
  private record DueAlarms(Alarm named, List<Alarm> delayed) {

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
      return over.isEmpty()
          ? Optional.empty()
          : Optional.of(new DueAlarms(over.getLast(), delayed));
    }

    /** Returns whether the last alarm that has named a key has the same subject. */
    private static boolean isAbout(Alarm alarm, Entry key) {
      return key.alarm().text().isPresent() && key.alarm().subject().equals(alarm.subject());
    }
  }
}
