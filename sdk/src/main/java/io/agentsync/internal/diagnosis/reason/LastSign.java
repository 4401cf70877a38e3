package io.agentsync.internal.diagnosis.reason;

import io.agentsync.model.AgentInfo;
import java.time.Instant;
import java.util.Optional;

/**
 * The last that is known of an agent. Any part may be missing.
 *
 * @param process its process, such as {@code pid 42 on host}
 * @param began when it was registered
 * @param at when it was last seen, or when it ended
 * @param point the sync point or gather at which it was seen
 * @param action what it last reported doing
 * @param actionIsOver whether it has arrived somewhere since it reported that
 * @param stall where it was waiting when it was stopped
 */
public record LastSign(
    Optional<String> process,
    Optional<Instant> began,
    Optional<Instant> at,
    Optional<String> point,
    Optional<String> action,
    boolean actionIsOver,
    Optional<String> stall) {

  public static final LastSign NONE = seen(Optional.empty(), Optional.empty());

  public static LastSign of(AgentInfo agent) {
    return new LastSign(
        agent.process(),
        Optional.empty(),
        Optional.of(agent.lastSeen()),
        Optional.empty(),
        agent.lastAction(),
        false,
        Optional.empty());
  }

  public static LastSign seen(Optional<Instant> at, Optional<String> point) {
    return new LastSign(
        Optional.empty(), Optional.empty(), at, point, Optional.empty(), false, Optional.empty());
  }

  public LastSign withProcess(Optional<String> label) {
    return new LastSign(label, began, at, point, action, actionIsOver, stall);
  }

  public LastSign withStart(Instant time) {
    return new LastSign(process, Optional.of(time), at, point, action, actionIsOver, stall);
  }

  public LastSign withTime(Instant time) {
    return new LastSign(process, began, Optional.of(time), point, action, actionIsOver, stall);
  }

  public LastSign withPoint(Optional<String> syncId) {
    return new LastSign(process, began, at, syncId, action, actionIsOver, stall);
  }

  public LastSign withAction(Optional<String> last) {
    return new LastSign(process, began, at, point, last, false, stall);
  }

  public LastSign afterAnArrival() {
    return new LastSign(process, began, at, point, action, action.isPresent(), stall);
  }

  /** Returns the action, unless an arrival has ended it. */
  public Optional<String> currentAction() {
    return actionIsOver ? Optional.empty() : action;
  }

  /** Returns the action, if an arrival has ended it. */
  public Optional<String> earlierAction() {
    return actionIsOver ? action : Optional.empty();
  }

  public LastSign withStall(Optional<String> place) {
    return new LastSign(process, began, at, point, action, actionIsOver, place);
  }
}
