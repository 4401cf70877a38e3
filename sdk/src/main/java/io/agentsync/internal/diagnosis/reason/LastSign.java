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
 * @param stall where it was waiting when it was stopped
 */
public record LastSign(
    Optional<String> process,
    Optional<Instant> began,
    Optional<Instant> at,
    Optional<String> point,
    Optional<String> action,
    Optional<String> stall) {

  public static final LastSign NONE = seen(Optional.empty(), Optional.empty());

  public static LastSign of(AgentInfo agent) {
    return new LastSign(
        agent.process(),
        Optional.empty(),
        Optional.of(agent.lastSeen()),
        Optional.empty(),
        agent.lastAction(),
        Optional.empty());
  }

  public static LastSign seen(Optional<Instant> at, Optional<String> point) {
    return new LastSign(
        Optional.empty(), Optional.empty(), at, point, Optional.empty(), Optional.empty());
  }

  public LastSign withProcess(Optional<String> label) {
    return new LastSign(label, began, at, point, action, stall);
  }

  public LastSign withStart(Instant time) {
    return new LastSign(process, Optional.of(time), at, point, action, stall);
  }

  public LastSign withTime(Instant time) {
    return new LastSign(process, began, Optional.of(time), point, action, stall);
  }

  public LastSign withPoint(Optional<String> syncId) {
    return new LastSign(process, began, at, syncId, action, stall);
  }

  public LastSign withAction(Optional<String> last) {
    return new LastSign(process, began, at, point, last, stall);
  }

  public LastSign withStall(Optional<String> place) {
    return new LastSign(process, began, at, point, action, place);
  }
}
