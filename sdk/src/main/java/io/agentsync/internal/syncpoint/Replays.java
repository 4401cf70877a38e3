package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.List;

/**
 * Tells a call that replays a completed generation of a job or run (SP-4) from a call that only
 * collects the outcome of its own earlier arrival. Both get that outcome, but a replay also gets a
 * warning.
 */
public final class Replays {

  /** No record says that an outcome was collected, so a later call counts as a new start. */
  private static final Duration TIME_TO_COLLECT = Duration.ofMinutes(10);

  private Replays() {}

  /** Judges a call that would have waited, had the generation not completed before it. */
  public static boolean isReplay(JoinRequest call, Generation ended, SyncPoint point, Moment now) {
    if (!ended.arrived().contains(call.agent())) {
      return false;
    }
    if (call.lookback().namesLatest(point)) {
      // A restarted member of a team is meant to continue with its stored payload (SP-23).
      return !call.membership().isPresent() && losesPayload(call, ended);
    }
    return repeatsArrival(call, ended, point, now);
  }

  /** Returns whether such a call does more than collect the outcome of its own arrival. */
  public static boolean repeatsArrival(
      JoinRequest call, Generation ended, SyncPoint point, Moment now) {
    boolean recent = ended.end().orElseThrow().due().plus(TIME_TO_COLLECT).isAfter(now.wall());
    return !recent
        || losesPayload(call, ended)
        || arrivalsOf(call, ended).stream().noneMatch(it -> mayCollect(call, it, point));
  }

  /** Returns whether the call's agent has arrived in a generation, but not with its payload. */
  public static boolean losesPayload(JoinRequest call, Generation ended) {
    return call.payload().isPresent()
        && ended.arrived().contains(call.agent())
        && arrivalsOf(call, ended).stream().noneMatch(call::hasPayloadOf);
  }

  private static List<Arrive> arrivalsOf(JoinRequest call, Generation ended) {
    return ended.claims().stream().filter(it -> it.agent().equals(call.agent())).toList();
  }

  /** A future does not block either, but it belongs to one execution of its agent. */
  private static boolean mayCollect(JoinRequest call, Arrive arrival, SyncPoint point) {
    if (arrival.blocking()) {
      return false;
    }
    return arrival.session().isEmpty()
        || (arrival.session().equals(call.session())
            && call.lookback().in(point).mayReturnTo(arrival.at()));
  }
}
