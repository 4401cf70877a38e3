package io.agentsync.internal.session.worker;

import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.diagnosis.rules.Interruptions;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers when a worker last could not reach the store, so that a timeout names the outage
 * instead of an agent that could not arrive (SP-21).
 *
 * <p>This class is not thread-safe.
 */
final class LastOutage {

  /** An engine reports an outage about this long after it has begun. */
  private static final Duration TO_NOTICE = Duration.ofSeconds(1);

  /** Other processes may need this much longer than this one to reconnect and arrive. */
  private static final Duration TO_RECONNECT = Duration.ofSeconds(2);

  private final Set<String> calling = new HashSet<>();
  private @Nullable Moment firstFailure;
  private @Nullable Moment lastFailure;
  private @Nullable Moment recovered;

  /** Notes that the store is unreachable, and which agents are trying to arrive. */
  void failed(Set<String> agents, Moment now) {
    if (firstFailure == null || recovered != null) {
      firstFailure = now;
      recovered = null;
      calling.clear();
    }
    lastFailure = now;
    calling.addAll(agents);
  }

  void good(Moment now) {
    if (firstFailure != null && recovered == null) {
      recovered = now;
    }
  }

  /**
   * Returns the record that ends a generation, with the outage as its cause if it is one.
   *
   * @param overdue how long ago the deadline passed
   */
  SyncRecord explain(SyncRecord end, Generation open, Duration overdue, Moment now) {
    if (firstFailure == null || lastFailure == null || !(end instanceof Timeout timeout)) {
      return end;
    }
    boolean begunByThen = firstFailure.elapsedUntil(now).plus(TO_NOTICE).compareTo(overdue) >= 0;
    boolean lastedUntilThen =
        recovered == null || recovered.elapsedUntil(now).compareTo(overdue.plus(TO_RECONNECT)) <= 0;
    // A worker without calls does not notice when an outage ends.
    boolean duringWait =
        lastFailure.elapsedUntil(now).compareTo(overdue.plus(open.spec().timeout())) <= 0;
    if (!begunByThen || !lastedUntilThen || !duringWait) {
      return end;
    }
    Duration length = firstFailure.elapsedUntil(lastFailure);
    RootCause cause =
        Interruptions.ofOutage(
            length.compareTo(TO_NOTICE) < 0 ? TO_NOTICE : length,
            timeout.cause().map(StoredReasons::read),
            Set.copyOf(calling),
            open.missing());
    return new Timeout(
        timeout.op(),
        timeout.generation(),
        timeout.nonce(),
        timeout.deadline(),
        Optional.of(StoredReasons.write(cause)),
        timeout.at());
  }
}
