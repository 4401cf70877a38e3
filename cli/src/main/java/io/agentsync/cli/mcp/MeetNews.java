package io.agentsync.cli.mcp;

import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decides which causes end one agent's {@code meet} or {@code gather} calls early, during one
 * generation. Each urgent cause does so once, and again only if it goes away and comes back.
 *
 * <p>This class is thread-safe.
 */
final class MeetNews {

  /** A person who is at the keyboard answers sooner, and no other model has to hear about it. */
  private static final Duration TIME_TO_ANSWER = Duration.ofSeconds(30);

  private final SynchronizedAgentRegistry registry;
  private final Set<List<?>> reported = ConcurrentHashMap.newKeySet();

  MeetNews(SynchronizedAgentRegistry registry) {
    this.registry = registry;
  }

  /** Returns true once for a cause that cannot wait for the next poll. Does not read the store. */
  boolean claim(Cause cause) {
    return cause.kind() != CauseKind.NEEDS_PERSON && matters(cause) && reported.add(key(cause));
  }

  /** Returns whether the agent should hear about one of the current causes. */
  boolean isAmong(List<Cause> current, Instant now) {
    reported.retainAll(current.stream().map(MeetNews::key).toList());
    return current.stream()
        .filter(cause -> matters(cause) && !reported.contains(key(cause)))
        .anyMatch(cause -> cause.kind() != CauseKind.NEEDS_PERSON || isUnanswered(cause, now));
  }

  /** Records that a response has reported these causes. */
  void markReported(List<Cause> causes) {
    causes.forEach(cause -> reported.add(key(cause)));
  }

  private boolean isUnanswered(Cause cause, Instant now) {
    return cause.agents().stream()
        .flatMap(agent -> registry.getAgent(agent).flatMap(AgentInfo::needsSince).stream())
        .anyMatch(since -> since.plus(TIME_TO_ANSWER).isBefore(now));
  }

  /** An agent that has not checked in may simply be at work. */
  private static boolean matters(Cause cause) {
    return cause.urgent() && cause.kind() != CauseKind.NEVER_STARTED;
  }

  /** The message tells two prompts apart. In other causes it changes with each tool call. */
  private static List<?> key(Cause cause) {
    String prompt = cause.kind() == CauseKind.NEEDS_PERSON ? cause.message() : "";
    return List.of(cause.kind(), cause.severity(), cause.agents(), prompt);
  }
}
