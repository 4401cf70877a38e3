package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.GatherRecord.Collect;
import io.agentsync.internal.syncpoint.GatherRecord.Lead;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The leads that have joined one attempt of a gather, including those that have left. */
final class Leads {
  private final Set<String> calls = new HashSet<>();
  private final Set<String> streaming = new HashSet<>();
  private final Map<String, Lead> latest = new HashMap<>();
  private final Set<String> collectors = new HashSet<>();
  private final Map<Instant, Boolean> runs = new HashMap<>();

  void add(Lead call) {
    calls.add(call.op());
    latest.put(call.agent(), call);
    if (call.streams()) {
      streaming.add(call.op());
    }
  }

  void collect(Collect record) {
    collectors.add(record.agent());
    record.run().ifPresent(run -> runs.merge(run.within(), run.first(), Boolean::logicalOr));
  }

  /** Returns a moment within each run that has received the outcome (JOB-15). */
  Set<Instant> runs() {
    return Collections.unmodifiableSet(runs.keySet());
  }

  /** Returns whether a run is known not to have replayed an earlier attempt without a record. */
  boolean wasFirstUseBy(Instant run) {
    return runs.getOrDefault(run, false);
  }

  /** Returns the leads that have received the outcome. */
  Set<String> collectors() {
    return Collections.unmodifiableSet(collectors);
  }

  Collection<Lead> latestCalls() {
    return latest.values();
  }

  boolean hasCall(String op) {
    return calls.contains(op);
  }

  boolean streams(String op) {
    return streaming.contains(op);
  }

  boolean anyStreams() {
    return !streaming.isEmpty();
  }

  Optional<Lead> latestCallOf(String lead) {
    return Optional.ofNullable(latest.get(lead));
  }

  /** Returns whether there have been leads, and all of them meant to stay until the end (G-14). */
  boolean allMeantToStay() {
    return !latest.isEmpty() && latest.values().stream().allMatch(Lead::stays);
  }
}
