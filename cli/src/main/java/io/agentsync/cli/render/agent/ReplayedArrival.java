package io.agentsync.cli.render.agent;

import io.agentsync.cli.text.JsonText;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.ReplayPhrases;
import io.agentsync.model.text.Scope;
import java.util.Optional;

/**
 * The warning of {@code arrive} and the MCP tool {@code meet} about a replay. Both read their
 * outcome as observers, so it has no cause that concerns their own call.
 */
public final class ReplayedArrival {

  private ReplayedArrival() {}

  /** Returns a warning if the agent has completed the generation without the payload it brings. */
  public static Optional<String> warning(
      Scope scope, String agent, SyncOptions options, SyncResult result) {
    if (scope.run().isEmpty()
        || !result.success()
        || !result.arrived().contains(agent)
        || options.payload().isEmpty()
        // The payload of a failure may have been truncated.
        || options.status() == ArrivalStatus.FAILED) {
      return Optional.empty();
    }
    Object stored = Payloads.exact(result.payloads()).get(agent);
    if (stored != null && valueOf(stored).equals(valueOf(options.payload().get()))) {
      return Optional.empty();
    }
    return Optional.of(
        ReplayPhrases.ofLostPayload(scope, agent, result.syncId() + "#" + result.generation()));
  }

  /** A retry may write the fields of an object in another order. */
  private static Object valueOf(Object payload) {
    return JsonText.read(JsonText.write(payload));
  }
}
