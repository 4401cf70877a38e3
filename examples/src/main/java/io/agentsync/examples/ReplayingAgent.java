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
 * An agent that may crash. When it is started again within the same run, it repeats its steps from
 * the beginning. Steps that were completed before return at once, until it has caught up.
 *
 * <p>{@code ReplayingAgent STORE RUN AGENT AGENT,AGENT,… [STEPS-BEFORE-THE-CRASH]}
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
              .formatted(
                  getName(), step, result.outcome(), result.late() ? ", completed before" : ""));
      generations.put("step" + step, result.generation());
      if (step == crashAfter) {
        // Like kill -9: the arrival is not withdrawn, and the agent is not deregistered.
        Runtime.getRuntime().halt(KILLED);
      }
    }
    return generations;
  }

  /** Executes one agent, which completes three steps or crashes before. */
  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      System.err.println(
          "usage: ReplayingAgent STORE RUN AGENT AGENT,AGENT,… [STEPS-BEFORE-THE-CRASH]");
      System.exit(2);
    }
    Set<String> required = new TreeSet<>(Arrays.asList(args[3].split(",", -1)));
    int crashAfter = args.length > 4 ? Integer.parseInt(args[4]) : STEPS + 1;
    try (AgentSynchronizer synchronizer =
        AgentSynchronizer.builder().store(args[0]).run(args[1]).build()) {
      new ReplayingAgent(args[2], synchronizer, required, crashAfter).execute();
    }
  }
}
