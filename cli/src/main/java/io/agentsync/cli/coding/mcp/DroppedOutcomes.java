package io.agentsync.cli.coding.mcp;

import io.agentsync.model.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers the outcomes that were sent to Gemini CLI, but may never have reached the model. After
 * Esc, that client does not cancel the call, and drops its response.
 *
 * <p>The repeated call looks the same as the first call of a new task, which must not get an old
 * outcome. So the tools only offer a way back to the outcome, and only in the agent's next call.
 */
final class DroppedOutcomes {

  private static final String GEMINI = "gemini-cli-mcp-client";
  private static final Duration OFFERED_FOR = Duration.ofMinutes(10);

  private final TimeSource time;

  /** By agent, the outcome after which the agent has made no call. */
  private final Map<String, Sent> unconfirmed = new ConcurrentHashMap<>();

  /** Identifies the outcome of a barrier's generation or of a gather. */
  record Outcome(Optional<String> job, String syncId, long generation) {}

  private record Sent(Outcome outcome, Instant at) {}

  DroppedOutcomes(TimeSource time) {
    this.time = time;
  }

  /** Notes the start of a call of any tool, in any job. */
  Caller begin(ToolCall call) {
    if (!call.client().orElse("").split(" ", 2)[0].equals(GEMINI)) {
      return new Caller(Optional.empty(), Optional.empty());
    }
    Instant oldest = time.now().wall().minus(OFFERED_FOR);
    unconfirmed.values().removeIf(sent -> sent.at().isBefore(oldest));
    Optional<String> agent = call.arguments().caller();
    if (agent.isEmpty()) {
      // A call such as status names no agent, so it counts for every agent of the client.
      unconfirmed.clear();
    }
    return new Caller(agent, agent.map(unconfirmed::remove));
  }

  /** The agent that is making one call. */
  final class Caller {
    /** Empty unless the client is Gemini CLI. */
    private final Optional<String> agent;

    private final Optional<Sent> beforeCall;

    private Caller(Optional<String> agent, Optional<Sent> beforeCall) {
      this.agent = agent;
      this.beforeCall = beforeCall;
    }

    /** Notes that the response to this call contains an outcome. */
    void sending(Outcome outcome) {
      agent.ifPresent(name -> unconfirmed.put(name, new Sent(outcome, time.now().wall())));
    }

    boolean mayHaveDropped(Outcome outcome) {
      // The interrupted call may have ended only after this call began.
      Optional<Sent> last = agent.map(unconfirmed::get).or(() -> beforeCall);
      return last.isPresent() && last.get().outcome().equals(outcome);
    }
  }
}
