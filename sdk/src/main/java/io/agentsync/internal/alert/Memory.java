package io.agentsync.internal.alert;

import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one check passes on to the next. The state file of {@code stats --changes} is this record as
 * JSON, so its constants and components are part of a file format. To rename a component, give the
 * tool's {@code ProblemMemory} the name that it has in the file.
 *
 * @param checked where the next check begins to look for failures; empty if no check has been able
 *     to read the store
 * @param failures by their {@link HealthProblem#marks}
 * @param reasons by {@link HealthProblem#reason}
 * @param alarms the oldest first
 */
public record Memory(
    Optional<Instant> checked,
    List<Entry> entries,
    Map<String, Failure> failures,
    Map<String, Reason> reasons,
    List<OpenAlarm> alarms) {

  public static final Memory EMPTY =
      new Memory(Optional.empty(), List.of(), Map.of(), Map.of(), List.of());

  /** Returns the memory of a release that kept an alarm only with the keys that it covered. */
  public static Memory withAlarmsOfKeys(
      Optional<Instant> checked,
      List<Entry> entries,
      Map<String, Failure> failures,
      Map<String, Reason> reasons) {
    Map<ProblemKey, List<Entry>> bySubject = new LinkedHashMap<>();
    entries.stream()
        .filter(it -> it.state().open() && it.alarm().text().isPresent())
        .sorted(Comparator.comparing(it -> it.alarm().at()))
        .forEach(it ->
            bySubject.computeIfAbsent(it.alarm().subject(), any -> new ArrayList<>()).add(it));
    List<OpenAlarm> alarms = new ArrayList<>();
    for (List<Entry> covered : bySubject.values()) {
      Alarm latest = covered.getLast().alarm();
      alarms.add(new OpenAlarm(latest, covered.stream().map(Entry::key).toList(), List.of(), 0));
    }
    return new Memory(checked, entries, failures, reasons, alarms);
  }

  /** Returns whether any of some keys has neither ended nor paused. */
  public boolean hasLasting(Set<ProblemKey> keys) {
    return entries.stream()
        .anyMatch(it ->
            keys.contains(it.key())
                && it.state().open()
                && it.state().status() != KeyState.Status.PAUSED);
  }

  /** A key, its state, and the latest alarm that covers it. */
  public record Entry(ProblemKey key, KeyState state, Alarm alarm) {}

  /**
   * An alarm that has been sent. Several keys may share one.
   *
   * @param subject what its message is about
   * @param text the words for its all-clear; empty if there has been no alarm, so none is owed
   * @param shared the reason or error that it has in common with other alarms
   */
  public record Alarm(
      ProblemKey subject, Instant at, Optional<String> text, Optional<ProblemKey> shared) {

    public Alarm(ProblemKey subject, Instant at, Optional<String> text) {
      this(subject, at, text, Optional.empty());
    }
  }

  /**
   * An alarm whose all-clear is still owed.
   *
   * @param keys have to end first
   * @param blamed the agents that it names, which must not have a problem at that time
   * @param earlier how many earlier alarms the all-clear ends as well
   */
  public record OpenAlarm(
      Alarm alarm, List<ProblemKey> keys, List<ProblemKey> blamed, long earlier) {}

  /**
   * A failure that has been counted, or a problem that may turn into one.
   *
   * @param blamed the agents that an error has blamed before the failure
   */
  public record Failure(Instant seen, boolean counted, Set<String> blamed) {}

  /**
   * A reason that has been reported.
   *
   * @param details the {@link HealthProblem#details} that have been reported with it
   * @param scopes the jobs and runs for which it has been reported
   * @param repeats how often it has occurred since
   * @param latest describes the latest of these repeats
   */
  public record Reason(
      Instant at, Set<String> details, Set<Scope> scopes, long repeats, Words latest) {}

  /** The words for one problem, and the command that explains it. */
  public record Words(String text, String command) {}
}
