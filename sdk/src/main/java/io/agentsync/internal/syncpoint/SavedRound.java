package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Ended;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Names;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The records that preserve one completed round of a phase (SP-24): a head with the number of the
 * round, the arrivals that have payloads, and an {@link Ended} record, which shows that all of them
 * were written.
 */
public final class SavedRound {

  private SavedRound() {}

  public static List<SyncRecord> records(long round, Generation completed) {
    End end = completed.end().orElseThrow();
    List<SyncRecord> records = new ArrayList<>();
    records.add(new Head(1, completed.number(), round, Optional.empty(), false, Optional.empty()));
    for (String agent : completed.payloads().keySet()) {
      records.add(completed.claims.latestOf(agent).orElseThrow());
    }
    records.add(
        new Ended(
            end.op(),
            completed.number(),
            completed.nonce(),
            end.outcome(),
            completed.arrived(),
            completed.missing(),
            completed.excused(),
            completed.openedAt().elapsedUntil(end.at()),
            end.reason(),
            end.actor(),
            Optional.empty(),
            end.at()));
    return records;
  }

  /** Returns the result in some records; empty if they are incomplete, or of another round. */
  public static Optional<SyncResult> result(String phase, long round, List<SyncRecord> records) {
    if (records.isEmpty()
        || !(records.get(0) instanceof Head head && head.completed() == round)
        || !(records.getLast() instanceof Ended ended)) {
      return Optional.empty();
    }
    Map<String, Object> payloads = new TreeMap<>();
    for (SyncRecord record : records) {
      if (record instanceof Arrive arrival) {
        arrival.payload().ifPresent(payload -> payloads.put(arrival.agent(), payload));
      }
    }
    Set<String> required =
        Names.sorted(
            Stream.of(ended.arrived(), ended.missing(), ended.excused())
                .flatMap(Set::stream)
                .toList());
    return Optional.of(
        new SyncResult(
            phase,
            ended.generation(),
            ended.outcome(),
            true,
            required,
            ended.arrived(),
            ended.missing(),
            ended.excused(),
            payloads,
            ended.reason(),
            ended.actor(),
            Duration.ZERO));
  }
}
