/**
 * Barriers across processes: agents wait for each other at named sync points.
 *
 * <p>A <em>sync point</em> is a named barrier. It works like a {@link
 * java.util.concurrent.CyclicBarrier}, except that its participants have names and can run in
 * different processes. An <em>agent</em> is any such participant. Agents find each other through a
 * <em>store</em>: a directory for the processes of one machine, or a PostgreSQL database or
 * ZooKeeper ensemble for several machines.
 *
 * <pre>{@code
 * class Writer extends SynchronizedAgent {
 *   Writer(AgentSynchronizer sync) {
 *     super("writer", sync);
 *   }
 *
 *   protected boolean validateConfig() {
 *     return true;
 *   }
 *
 *   protected Map<String, Object> run() throws Exception {
 *     // Write the draft here, and then wait until critic and editor have arrived too.
 *     syncWithAgents("drafted", Set.of("writer", "critic", "editor")).get().orThrow();
 *     return Map.of();
 *   }
 * }
 *
 * try (AgentSynchronizer sync = AgentSynchronizer.open(Path.of("shared-state"))) {
 *   new Writer(sync).execute();
 * }
 * }</pre>
 *
 * <p>The other two agents run the same code, each with its own name.
 *
 * <h2 id="styles">Which API to use</h2>
 *
 * <ul>
 *   <li>For <b>one meeting</b>, extend {@link io.agentsync.SynchronizedAgent}, and call {@code
 *       syncWithAgents}. A script calls {@code sync-diag sync}.
 *   <li>For a <b>long-lived team</b>, call {@link io.agentsync.SynchronizedAgent#joinPhases
 *       joinPhases}, and loop with the {@link io.agentsync.Phases} that it returns. A script runs
 *       under {@code sync-diag phases}.
 *   <li>For a <b>job</b>, call {@link io.agentsync.SyncJob#resume SyncJob.resume}, and put the work
 *       into {@code fanOut} and {@code step}. A script runs under {@code sync-diag resume}, and
 *       calls {@code fanout} and {@code step}.
 * </ul>
 *
 * <p>Use an {@link io.agentsync.Agent} if your class cannot extend {@code SynchronizedAgent}. Use
 * {@code SynchronizedAgent.meet} if you want to block instead of getting a future. Use {@code
 * AgentSynchronizer.meet} or {@code joinOrCreateSyncPoint} if the caller must not be registered, in
 * which case the others cannot tell when it has died. Use {@link io.agentsync.Gathering} if
 * something else starts the workers. All of these work with the same sync points and gathers.
 *
 * <h2 id="generations">Generations</h2>
 *
 * <p>A sync point is reusable, and each use is a <em>generation</em>, numbered from 1. The first
 * arrival opens a generation and determines which agents it requires. The generation ends when all
 * of them have arrived, or when it fails. The next arrival opens the next generation, so agents can
 * meet at the same sync point in a loop, and a failed sync point does not have to be reset.
 *
 * <h2 id="deadlines">Deadlines</h2>
 *
 * <p>A generation has a deadline, which by default is 30 seconds after the first arrival, or 30
 * minutes for {@link io.agentsync.AgentSynchronizer#arrive}. The first agent to arrive sets the
 * deadline for everyone. A later agent takes it over, unless that agent's call has a timeout that
 * expires sooner. An operator can {@linkplain io.agentsync.AgentSynchronizer#extendSync extend} the
 * deadline.
 *
 * <h2 id="outcomes">Outcomes</h2>
 *
 * <p>All agents of a generation receive the same {@linkplain io.agentsync.model.SyncOutcome
 * outcome}. After {@code COMPLETED} (the agents arrived) or {@code FORCED} (the generation was
 * completed without some of them), they may continue. After {@code TIMED_OUT}, {@code ABORTED} or
 * {@code AGENT_LOST}, the generation has failed, and the {@linkplain
 * io.agentsync.model.SyncResult#cause cause} in the result says why and what to do next.
 *
 * <p>An agent that gives up, because its thread is interrupted, its future is canceled or its JVM
 * shuts down, <em>withdraws</em> its arrival. Any other agents keep waiting for it.
 *
 * <h2 id="payloads">Payloads</h2>
 *
 * <p>An arrival can carry a <em>payload</em>: a small value that all agents find in their results.
 * Payloads are stored as JSON. Read them as JDK values with {@link
 * io.agentsync.model.SyncResult#payloads}, or as instances of your own class with {@link
 * io.agentsync.Agent.Arrival#exchange exchange}.
 *
 * <h2 id="gathers">Gathers</h2>
 *
 * <p>Behind each {@linkplain io.agentsync.FanOut fan-out} is a <em>gather</em>, which you can use
 * yourself if something else starts the workers. Each worker {@linkplain
 * io.agentsync.Agent.Builder#deliver delivers} a result and exits, without knowing the others. A
 * lead {@linkplain io.agentsync.Agent#gather gathers} the results, along with the reason why each
 * other worker has none. {@link io.agentsync.Gathering} has an example.
 *
 * <h2 id="jobs">Jobs</h2>
 *
 * <p>A {@linkplain io.agentsync.SyncJob job} is one piece of work, such as a request, with its own
 * agents, sync points and gathers. Jobs can overlap, be canceled, and be reopened after a failure.
 * A job also remembers its completed generations: when an agent is restarted and repeats its calls,
 * they return the earlier outcomes, until the agent has caught up with the others. For that reason,
 * give new work a new job. {@link io.agentsync.FanOut} runs a job's workers on threads and gathers
 * their results in one call.
 *
 * <p id="runs">A {@linkplain io.agentsync.SynchronizerBuilder#run run} separates and remembers sync
 * points in the same way, but has no agents of its own. It suits long-lived agents that participate
 * in many runs.
 *
 * <h2 id="threads">Thread safety and errors</h2>
 *
 * <p>Synchronizers, agents and registries are thread-safe. Builders and {@link
 * io.agentsync.Agent.Arrival} are not, and neither is {@link io.agentsync.Gathering}. A blocking
 * call occupies its thread until the generation ends, so agents that share a process need one
 * thread each.
 *
 * <p>The library's own exceptions are unchecked and extend {@link
 * io.agentsync.model.AgentSyncException}. An invalid argument, including {@code null} where it is
 * not explicitly allowed, causes an {@link io.agentsync.model.InvalidRequestException}. Any method
 * that accesses the store can throw a {@link io.agentsync.model.StoreException}.
 */
@NullMarked
package io.agentsync;

import org.jspecify.annotations.NullMarked;
