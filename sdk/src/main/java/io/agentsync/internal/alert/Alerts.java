package io.agentsync.internal.alert;

import io.agentsync.internal.alert.Alert.Notice;
import io.agentsync.internal.alert.Changes.AllClear;
import io.agentsync.internal.alert.Memory.Entry;
import io.agentsync.internal.alert.Memory.Report;
import io.agentsync.model.Problem;
import io.agentsync.model.report.Incident.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The states of all keys, as one check changes them. */
final class Alerts {
  private final Map<ProblemKey, Entry> entries = new LinkedHashMap<>();
  private final Map<ProblemKey, Entry> before;
  private final Map<ProblemKey, Symptoms> present = new HashMap<>();
  private final Pace pace;
  private final Instant now;

  Alerts(List<Entry> before, Pace pace, Instant now) {
    before.forEach(it -> entries.put(it.key(), it));
    this.before = Map.copyOf(entries);
    this.pace = pace;
    this.now = now;
  }

  Optional<Alert> get(ProblemKey key) {
    return Optional.ofNullable(entries.get(key)).map(Entry::alert);
  }

  /** Returns the state that the previous check has left. */
  Optional<Alert> previous(ProblemKey key) {
    return Optional.ofNullable(before.get(key)).map(Entry::alert);
  }

  /** Returns the step that an observation would cause, without taking it. */
  Alert.Step preview(ProblemKey key, Observation observation) {
    return Alert.next(get(key).orElse(null), observation, now, pace.delaysOf(key));
  }

  /** Applies an observation. A key that begins is not yet covered by any alarm. */
  Optional<Notice> observe(ProblemKey key, Observation observation) {
    Entry last = entries.get(key);
    Alert.Step step = preview(key, observation);
    Report report =
        last != null && last.alert().open()
            ? last.report()
            : new Report(key, now, Optional.empty());
    step.state()
        .ifPresentOrElse(
            it -> entries.put(key, new Entry(key, it, report)), () -> entries.remove(key));
    if (observation instanceof Observation.Present found) {
      present.merge(key, found.symptoms(), Symptoms::plus);
    }
    return step.notice();
  }

  /** Returns the alarm that covers a key, if its all-clear is still owed. */
  Optional<Report> reportOf(ProblemKey key) {
    return Optional.ofNullable(entries.get(key))
        .filter(it -> it.alert().open() && it.report().text().isPresent())
        .map(Entry::report);
  }

  void cover(ProblemKey key, Report report) {
    entries.computeIfPresent(key, (any, it) -> new Entry(key, it.alert().reported(), report));
  }

  /**
   * Observes the keys that the check has not found. Returns one all-clear for each subject whose
   * last key has ended, with the words of its latest alarm.
   */
  List<AllClear> finish(CheckResult check, Set<Problem> unreadable) {
    List<Entry> absent = all().stream().filter(it -> !present.containsKey(it.key())).toList();
    Fates fates = new Fates(check, absent, unreadable);
    Set<ProblemKey> covered = subjects(it -> present.containsKey(it.key()));
    List<Report> ended = endCrashesOfHungAgents();
    Set<ProblemKey> removed = new HashSet<>();
    for (Entry each : absent) {
      ProblemKey subject = each.report().subject();
      Optional<Notice> notice = observe(each.key(), fates.observe(each, covered.contains(subject)));
      if (notice.isPresent() && each.report().text().isPresent()) {
        ended.add(each.report());
        if (notice.get() == Notice.NO_LONGER_COUNTS) {
          removed.add(subject);
        }
      }
    }
    // A subject gets no all-clear while its reason or one of its keys is open, and never two at
    // once.
    Set<ProblemKey> skipped = subjects(it -> it.alert().open() && it.report().text().isPresent());
    List<AllClear> allClears = new ArrayList<>();
    ended.sort(Comparator.comparing(Report::at).reversed());
    for (Report each : ended) {
      if (each.shared().flatMap(this::reportOf).isEmpty() && skipped.add(each.subject())) {
        String text = each.text().orElseThrow();
        allClears.add(new AllClear(each.subject(), text, !removed.contains(each.subject())));
      }
    }
    allClears.sort(Comparator.comparing(AllClear::text));
    return allClears;
  }

  /**
   * An agent that has been restarted and hangs keeps its key, but its crash is over, and the next
   * one is new. Returns the alarms that were about those crashes alone.
   */
  private List<Report> endCrashesOfHungAgents() {
    List<Report> ended = new ArrayList<>();
    for (Entry each : all()) {
      Symptoms found = present.getOrDefault(each.key(), Symptoms.NONE);
      if (found.onlyHang() && each.alert().symptoms().conditions().contains(Condition.CRASHED)) {
        entries.put(each.key(), new Entry(each.key(), each.alert().with(found), each.report()));
        Report last = before.getOrDefault(each.key(), each).report();
        if (last.subject().equals(each.key()) && last.text().isPresent()) {
          ended.add(last);
        }
      }
    }
    return ended;
  }

  private Set<ProblemKey> subjects(Predicate<Entry> wanted) {
    return entries.values().stream()
        .filter(wanted)
        .map(it -> it.report().subject())
        .collect(Collectors.toCollection(HashSet::new));
  }

  List<Entry> all() {
    return List.copyOf(entries.values());
  }
}
