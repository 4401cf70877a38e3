package io.agentsync.examples;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * An agent that recovers from a crash by replaying its steps. When it restarts within the same job,
 * it starts again from the first step. Steps that have already completed return immediately, so it
 * soon catches up with the other agents.
 *
 * <p>{@code ReplayingAgent STORE JOB AGENT AGENT,AGENT,... [STEPS-BEFORE-CRASH]}
 */
public final class ReplayingAgent extends SynchronizedAgent {

  private static final int STEPS = 3;
  private static final int KILLED = 137;

  private final Set<String> required;
  private final int crashAfter;

  private ReplayingAgent(
      String name, AgentSynchronizer synchronizer, Set<String> required, int crashAfter) {
    super(name, synchronizer);
    this.required = required;
    this.crashAfter = crashAfter;
  }

  @Override
  protected boolean validateConfig() {
    return required.contains(getName());
  }

  @Override
  protected Map<String, Object> run() throws Exception {
    Map<String, Object> generations = new LinkedHashMap<>();
    for (int step = 1; step <= STEPS; step++) {
      SyncResult result = syncWithAgents("step", required, Duration.ofMinutes(1)).get();
      System.out.println(
          "%s: step %d %s%s"
              .formatted(getName(), step, result.outcome(), result.late() ? " (replayed)" : ""));
      generations.put("step" + step, result.generation());
      if (step == crashAfter) {
        // Like kill -9: the arrival is not withdrawn, and the agent is not deregistered.
        Runtime.getRuntime().halt(KILLED);
      }
    }
    return generations;
  }

  /** Runs one agent, which completes three steps unless it is told to crash earlier. */
  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      System.err.println(
          "Usage: ReplayingAgent STORE JOB AGENT AGENT,AGENT,... [STEPS-BEFORE-CRASH]");
      System.exit(2);
    }
    Set<String> required = new TreeSet<>(Arrays.asList(args[3].split(",", -1)));
    int crashAfter = args.length > 4 ? Integer.parseInt(args[4]) : STEPS + 1;
    try (AgentSynchronizer synchronizer =
        AgentSynchronizer.builder().store(args[0]).job(args[1]).build()) {
      new ReplayingAgent(args[2], synchronizer, required, crashAfter).execute();
    }
  }
}
