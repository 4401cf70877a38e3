package io.agentsync.internal.deadlock;

import io.agentsync.internal.deadlock.WaitGraphSnapshot.StuckGeneration;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a generation is aborted for its {@code failFast} callers because it can never
 * complete (SP-15). This takes two snapshots that are a second apart and show the same arrivals. An
 * arrival that was withdrawn never comes back, so all of them were there at one time.
 *
 * <p>This class is not thread-safe.
 */
public final class FailFastMonitor {

  private static final Duration APART = Duration.ofSeconds(1);

  /** Keeps the record that names the arrivals short enough. */
  private static final int MOST_ARRIVALS = 1000;

  private final String syncId;
  private @Nullable WaitGraphSnapshot first;
  private Set<String> evidence = Set.of();

  /** Creates the monitor of one sync point. */
  public FailFastMonitor(String syncId) {
    this.syncId = syncId;
  }

  /**
   * Returns the record that aborts a generation; empty while it is not proven that the generation
   * can never complete.
   *
   * @param open the generation as it is now
   * @param snapshot the newest snapshot; may be the same as in the call before
   */
  public Optional<Abort> judge(Generation open, WaitGraphSnapshot snapshot, String op, Moment now) {
    StuckGeneration stuck = snapshot.stuck(syncId, open.nonce()).orElse(null);
    if (stuck == null) {
      first = null;
      return Optional.empty();
    }
    WaitGraphSnapshot before = first;
    if (before == null || !stuck.evidence().equals(evidence)) {
      first = snapshot;
      evidence = stuck.evidence();
      return Optional.empty();
    }
    return apart(before, snapshot) && stillHolds(stuck, open)
        ? Optional.of(abort(open, stuck, op, now))
        : Optional.empty();
  }

  private static boolean apart(WaitGraphSnapshot before, WaitGraphSnapshot after) {
    return before.ended().until(after.began()).filter(gap -> gap.compareTo(APART) >= 0).isPresent();
  }

  /** Returns whether no arrival was withdrawn since the snapshot: the record would be ignored. */
  private static boolean stillHolds(StuckGeneration stuck, Generation open) {
    Set<String> arrivals = open.claims().stream().map(Arrive::op).collect(Collectors.toSet());
    return arrivals.containsAll(stuck.arrivals());
  }

  private static Abort abort(Generation open, StuckGeneration stuck, String op, Moment now) {
    Set<String> named =
        Names.sorted(stuck.arrivals().stream().sorted().limit(MOST_ARRIVALS).toList());
    return new Abort(
        op,
        open.number(),
        open.nonce(),
        End.BY_LIBRARY,
        Optional.of(stuck.reason()),
        named,
        Optional.empty(),
        now);
  }
}
