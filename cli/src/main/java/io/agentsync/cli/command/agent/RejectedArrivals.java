package io.agentsync.cli.command.agent;

import io.agentsync.AgentSynchronizer;
import io.agentsync.cli.invocation.CommandException;
import io.agentsync.cli.invocation.Console;
import io.agentsync.cli.invocation.GlobalOptions;
import io.agentsync.cli.invocation.Invocation;
import io.agentsync.model.AgentSyncException;
import java.time.Duration;
import java.util.Optional;

/**
 * Tells the agents that are waiting why {@code sync} or {@code arrive} failed before it reached the
 * store. Only the arrivals of registered agents are recorded, and the command's own output and exit
 * code are not affected.
 */
public final class RejectedArrivals {

  /** An unreachable store must not hold up the report of a usage error. */
  private static final Duration TIME_TO_RECORD = Duration.ofSeconds(5);

  private RejectedArrivals() {}

  /**
   * Records that a command line could not be parsed.
   *
   * @param options the store and the job or run that the command line names
   * @param agent the value of {@code --agent}, if any
   * @param reason a lowercase clause that contains nothing of the payload
   */
  public static void record(
      Console console,
      GlobalOptions options,
      String syncId,
      Optional<String> agent,
      String reason) {
    if (!options.hasPasswordInStore() && !options.hasJobAndRun()) {
      record(new Invocation(console, options), syncId, agent, reason);
    }
  }

  static void record(Invocation call, String syncId, Optional<String> agent, String reason) {
    Thread writer =
        Thread.ofPlatform()
            .daemon()
            .name("sync-diag-rejection")
            .start(() -> write(call, syncId, agent, reason));
    try {
      writer.join(TIME_TO_RECORD.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void write(Invocation call, String syncId, Optional<String> agent, String reason) {
    try {
      String name = call.agent(agent);
      try (AgentSynchronizer synchronizer = call.store().openOrCreate()) {
        call.admin().scriptWaits().recordRejectedArrival(syncId, name, reason);
      }
    } catch (CommandException | AgentSyncException e) {
      // The user is about to see the first mistake, and will find this one after fixing it.
    }
  }
}
