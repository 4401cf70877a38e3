package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The deadlines that run in one generation. The timeout of its spec counts from the first arrival;
 * an arrival may bring a shorter one. An operator can replace all of them by a later one (SP-10).
 */
final class Deadlines {

  private final Duration timeout;
  private final Map<String, Deadline> shorter = new LinkedHashMap<>();
  private @Nullable Arrive first;
  private @Nullable Deadline main;
  private @Nullable Deadline extended;
  private @Nullable Deadline passed;

  Deadlines(Duration timeout) {
    this.timeout = timeout;
  }

  /** Returns the arrival from which the spec's timeout counts. */
  Optional<Arrive> first() {
    return Optional.ofNullable(first);
  }

  List<Deadline> running() {
    Deadline always = main;
    if (always == null) {
      return List.of();
    }
    if (shorter.isEmpty()) {
      return List.of(always);
    }
    List<Deadline> running = new ArrayList<>(shorter.values());
    running.add(always);
    return running;
  }

  Optional<Deadline> running(String id) {
    return running().stream().filter(deadline -> deadline.id().equals(id)).findFirst();
  }

  void arrived(Arrive arrival) {
    if (first == null) {
      first = arrival;
      main = new Deadline("spec:" + arrival.op(), arrival.at(), timeout);
    }
    Duration own = arrival.timeout().orElse(timeout);
    if (own.compareTo(timeout) < 0) {
      shorter.put(arrival.op(), new Deadline("claim:" + arrival.op(), arrival.at(), own));
    }
  }

  void withdrawn(String op) {
    shorter.remove(op);
  }

  void allWithdrawn() {
    first = null;
    main = null;
    extended = null;
  }

  void replace(Deadline judged, Deadline later) {
    extended = extended == null ? judged : extended;
    shorter.clear();
    main = later;
  }

  /** Returns the deadline from which the first extension was measured. */
  Optional<Deadline> extended() {
    return Optional.ofNullable(extended);
  }

  void pass(Deadline last) {
    passed = last;
  }

  /** Returns the deadline that has ended the generation. */
  Optional<Deadline> passed() {
    return Optional.ofNullable(passed);
  }
}
