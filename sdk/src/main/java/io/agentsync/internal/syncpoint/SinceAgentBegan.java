package io.agentsync.internal.syncpoint;

import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.model.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A call is for the first generation that its agent has missed since it began (SP-3); in a run, for
 * the first one of which it has no outcome (SP-4).
 *
 * @param began when the agent began: with its session, or later if it was executed again
 * @param received the last generation of which the agent has the outcome since then; 0 if none
 * @param inRun whether the sync point belongs to a run, which remembers completed generations
 * @param now the present, which reveals times from before a backward jump of the server's clock
 */
public record SinceAgentBegan(Moment began, long received, boolean inRun, Optional<Moment> now)
    implements Lookback {

  public SinceAgentBegan(Moment began, long received, boolean inRun) {
    this(began, received, inRun, Optional.empty());
  }

  @Override
  public Lookback asOf(Moment present) {
    return began.hasServerTime()
        ? new SinceAgentBegan(began, received, inRun, Optional.of(present))
        : this;
  }

  @Override
  public boolean mayReturnTo(Moment arrived) {
    return began.until(arrived).filter(it -> it.compareTo(Duration.ZERO) > 0).isPresent();
  }

  @Override
  public boolean needsHistory(Head head) {
    return head.after() > received && (inRun || head.at().filter(this::beganAfter).isEmpty());
  }

  @Override
  public Past past(SyncPoint point, JoinRequest request) {
    List<EndedGeneration> ended = point.oldOutcomes().endedAfter(received);
    // If the history no longer holds the generation that comes next, a later one cannot replace it.
    boolean gap = inRun && !ended.isEmpty() && ended.get(0).number() > received + 1;
    List<EndedGeneration> missed = new ArrayList<>();
    for (EndedGeneration past : ended) {
      if (!concerns(past, request)) {
        continue;
      }
      if (!past.completed()) {
        missed.add(past);
      } else if (!gap) {
        return new Past(Optional.of(past), missed);
      }
    }
    return new Past(Optional.empty(), missed);
  }

  private boolean concerns(EndedGeneration past, JoinRequest request) {
    return request.fits(past.spec()) && (inRun || endedSinceAgentBegan(past, request));
  }

  /** If the clocks cannot be compared, an earlier outcome or arrival of this session is proof. */
  private boolean endedSinceAgentBegan(EndedGeneration past, JoinRequest request) {
    Moment end = past.endedAt();
    Optional<Duration> since = began.until(end);
    if (since.isEmpty() || (now.isPresent() && end.ageAt(now.get()).isEmpty())) {
      return received > 0 || arrivedIn(past, request);
    }
    // The server's clock leaves a few milliseconds of doubt, which an arrival removes.
    return !since.get().isNegative() || (!began.comparableWith(end) && arrivedIn(past, request));
  }

  private boolean arrivedIn(EndedGeneration past, JoinRequest request) {
    return request
        .session()
        .map(past.claims()::get)
        .filter(arrived -> !beganAfter(arrived))
        .isPresent();
  }

  private boolean beganAfter(Moment moment) {
    return began.until(moment).filter(Duration::isNegative).isPresent();
  }
}
