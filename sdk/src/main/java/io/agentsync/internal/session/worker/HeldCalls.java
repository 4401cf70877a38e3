package io.agentsync.internal.session.worker;

import io.agentsync.internal.diagnosis.text.HeldCall;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.session.watch.WaitCauses;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/**
 * Times the calls that a gate holds back. They have no arrival, so no deadline in the journal ends
 * them. This class is not thread-safe.
 */
final class HeldCalls {

  /** Lets even a call with a tiny timeout get the answer of a healthy process. */
  private static final Duration SHORTEST = Duration.ofSeconds(1);

  /** A shorter hold is not worth a message. */
  private static final Duration SILENT = Duration.ofSeconds(4);

  private static final class Hold {
    final long since;
    boolean reported;

    Hold(long since) {
      this.since = since;
    }
  }

  private final Ticker ticker;
  private final WaitCauses causes;
  private final Map<PendingOperation<?>, Hold> holds = new WeakHashMap<>();

  HeldCalls(Ticker ticker, WaitCauses causes) {
    this.ticker = ticker;
    this.causes = causes;
  }

  /** Holds a call for up to a pause, or fails it if its timeout has passed. */
  Admission hold(
      PendingOperation<?> call, Generation generation, Duration pause, Supplier<HeldCall> why) {
    Duration spent = spent(call);
    Duration left = timeout(call, generation).minus(spent);
    if (left.compareTo(Duration.ZERO) <= 0) {
      return failure(SyncOutcome.TIMED_OUT, generation, why.get());
    }
    Hold hold = holdOf(call);
    if (!hold.reported && spent.compareTo(SILENT) >= 0) {
      hold.reported = true;
      causes.tellHeld(why.get().explanation(false));
    }
    return new Admission.Hold(Collections.min(List.of(pause, left)));
  }

  /** Returns whether a call has been held for less than a time, and less than its timeout. */
  boolean maySpend(PendingOperation<?> call, Generation generation, Duration most) {
    return spent(call).compareTo(Collections.min(List.of(most, timeout(call, generation)))) < 0;
  }

  Admission failure(SyncOutcome outcome, Generation generation, HeldCall why) {
    SyncResult result = why.result(outcome, generation.spec().required());
    return new Admission.Fail(result.withCause(causes.ofHeld(why.explanation(true))));
  }

  private Duration spent(PendingOperation<?> call) {
    long since = holdOf(call).since;
    return Duration.ofNanos(ticker.nanos() - since);
  }

  private Hold holdOf(PendingOperation<?> call) {
    return holds.computeIfAbsent(call, any -> new Hold(ticker.nanos()));
  }

  private static Duration timeout(PendingOperation<?> call, Generation generation) {
    JoinRequest request = Objects.requireNonNull(call.request());
    Duration timeout =
        request
            .timeout()
            .or(() -> request.view().map(Spec::timeout))
            .orElse(generation.spec().timeout());
    call.limit().waitsFor(timeout);
    return Collections.max(List.of(timeout, SHORTEST));
  }
}
