package io.agentsync;

import io.agentsync.internal.agent.ExecutionGroup;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOutcome;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Executes several {@link SynchronizedAgent}s together, each on a thread of its own.
 *
 * <pre>{@code
 * var results = Agents.executeAll(author, critic);
 * System.out.println(results.get(author.getName()));
 * }</pre>
 *
 * <p><b>The start.</b> All agents are validated, and then registered in the order of their names,
 * before any {@code setup} is called. If that fails for one of them, no {@code setup}, {@code run}
 * or {@code cleanup} is called. {@link SynchronizedAgent#waitForName} applies as usual. Each thread
 * is named after its agent, and has the caller's SLF4J MDC. An {@link InheritableThreadLocal} works
 * too, but {@link SynchronizerBuilder#workerDecorator} does not apply.
 *
 * <p><b>Failures.</b> Either all agents succeed, or the call fails. It never retries. When an agent
 * throws an exception:
 *
 * <ol>
 *   <li>The other agents' waits at sync points that cannot succeed without it end with {@link
 *       SyncOutcome#AGENT_LOST}, and with that exception as their cause. A wait in {@code cleanup}
 *       can still be completed by the failed agent's own {@code cleanup}, for three seconds.
 *   <li>After two seconds, the agents that are still running are interrupted, except in {@code
 *       cleanup}. Their waits at barriers and gathers are canceled, even in {@code join}. If an
 *       agent ignores the interrupt, as in a socket read, the call logs its name and waits for it
 *       without a time limit.
 *   <li>The call throws the first exception that is an agent's own, with the others suppressed. The
 *       log names that agent.
 * </ol>
 *
 * <p>An agent that was interrupted, or has only passed on a failed wait, counts as stopped and is
 * deregistered, so the health check reports only the failure itself. The waits are ended by
 * withdrawing their arrivals, which records the failure for {@code sync-diag}. Agents outside the
 * call keep waiting, as they do after {@link SynchronizedAgent#execute}, and the next call starts
 * afresh.
 *
 * <p><b>Limits.</b> On SIGTERM, the JVM may halt before {@code cleanup} has run. An override of
 * {@code execute} that catches the exception of {@code super.execute()} still fails the call, so
 * retry inside {@code run}, or around the call. An override that runs {@code super.execute()} on
 * another thread stalls its team: the other agents do not start until the override returns.
 */
public final class Agents {

  private Agents() {}

  /** Like {@link #executeAll(Collection)}, for agents that are listed one by one. */
  public static Map<String, Map<String, Object>> executeAll(SynchronizedAgent... agents)
      throws Exception {
    return executeAll(Arrays.asList(InternalModel.require("agents", agents)));
  }

  /**
   * Calls {@link SynchronizedAgent#execute} for each agent, and waits until all have ended.
   *
   * @return the values that the agents' {@code run} methods returned, by name and in the given
   *     order
   * @throws InvalidRequestException if two agents have the same name
   * @throws AgentConflictException if another agent is using one of the names
   * @throws InterruptedException if the calling thread is interrupted, which interrupts every
   *     agent. If an agent has failed too, the call throws that failure, and keeps the interrupt
   *     status.
   * @throws Exception if an agent throws it
   */
  public static Map<String, Map<String, Object>> executeAll(
      Collection<? extends SynchronizedAgent> agents) throws Exception {
    Map<String, Callable<Map<String, Object>>> executions = new LinkedHashMap<>();
    for (SynchronizedAgent agent : InternalModel.requireAll("agents", agents)) {
      if (executions.put(agent.getName(), agent::execute) != null) {
        throw new InvalidRequestException(
            "Two of the agents are named \"%s\", so none was started. Give each agent a name of its own."
                .formatted(agent.getName()));
      }
    }
    return ExecutionGroup.execute(executions);
  }
}
