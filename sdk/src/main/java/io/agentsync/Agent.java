package io.agentsync;

import io.agentsync.internal.session.AgentLease;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Arguments;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.Payloads;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * An agent that takes part. Until it is closed it is registered, so that others see it alive, and
 * where it waits.
 *
 * <pre>{@code
 * try (AgentSynchronizer sync = AgentSynchronizer.open(Path.of("shared-state"));
 *     Agent writer = sync.agent("writer").with("critic", "editor").join()) {
 *   writer.meet("collected");
 *   Map<String, Draft> drafts = writer.at("written").exchange(draft, Draft.class);
 *   writer.at("checked").only("critic").within(Duration.ofMinutes(5)).meet();
 * }
 * }</pre>
 *
 * <p>Only one agent of a name can take part in a store at a time. Safe for any number of threads.
 */
public final class Agent implements AutoCloseable {

  private final AgentSynchronizer synchronizer;
  private final String name;
  private final Set<String> others;
  private final AgentLease lease;
  private final Set<CompletableFuture<SyncResult>> waiting = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean closed = new AtomicBoolean();

  private Agent(Builder settings, AgentLease lease) {
    this.synchronizer = settings.synchronizer;
    this.name = settings.name;
    this.others = settings.others;
    this.lease = lease;
  }

  /** Returns its id in the registry and at sync points. */
  public String name() {
    return name;
  }

  /** Meets the other agents at a sync point; see {@link Arrival#meet}. */
  public SyncResult meet(String syncId) throws InterruptedException {
    return at(syncId).meet();
  }

  /** Prepares an arrival at a sync point that differs from {@link #meet(String)}. */
  public Arrival at(String syncId) {
    return new Arrival(this, Names.require("sync point id", syncId));
  }

  /**
   * Shows in the registry what the agent is doing.
   *
   * @param action truncated after 4,000 characters; null counts as empty
   */
  public void doing(@Nullable String action) {
    requireOpen();
    lease.update(AgentStatus.ACTIVE, FreeText.action(action));
  }

  /** Withdraws the arrivals that still wait, and deregisters the agent. Further calls fail. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      try (lease) {
        waiting.forEach(call -> call.cancel(false));
        lease.deregister();
      }
    }
  }

  private void cancelOnClose(CompletableFuture<SyncResult> call) {
    waiting.removeIf(CompletableFuture::isDone);
    waiting.add(call);
    if (closed.get()) {
      // close() may have missed it.
      call.cancel(false);
    }
  }

  private void requireOpen() {
    if (closed.get()) {
      throw new AgentSyncException(
          "The agent %s on %s has been closed. Join again."
              .formatted(name, synchronizer.location()));
    }
  }

  /** Collects the settings of an agent; not safe for several threads. */
  public static final class Builder {
    private final AgentSynchronizer synchronizer;
    private final String name;
    private String role = "";
    private Set<String> capabilities = Set.of();
    private Set<String> others = Set.of();

    Builder(AgentSynchronizer synchronizer, String name) {
      this.synchronizer = synchronizer;
      this.name = Names.require("agent id", name);
    }

    /** Sets the role that the registry shows; by default, the one it was registered with. */
    public Builder role(String value) {
      this.role = Arguments.require("role", value);
      return this;
    }

    /**
     * Sets the capabilities by which {@link SynchronizedAgentRegistry#getAgentsWithSyncCapability}
     * finds it; by default, those it was registered with.
     */
    public Builder capabilities(String... names) {
      this.capabilities =
          Set.copyOf(Arguments.requireAll("capabilities", asList("capabilities", names)));
      return this;
    }

    /** Names the agents that it meets, unless an arrival names others. */
    public Builder with(String... agents) {
      this.others = named(agents);
      return this;
    }

    /**
     * Registers the agent. It begins as if its process had just been started.
     *
     * @throws io.agentsync.model.AgentConflictException if an agent of this name takes part already
     */
    public Agent join() {
      AgentLease lease = synchronizer.registry().lease(name, role, capabilities);
      try {
        lease.activate();
        synchronizer.beginAnew(name);
        return new Agent(this, lease);
      } catch (RuntimeException e) {
        lease.close();
        throw e;
      }
    }
  }

  /** One arrival at a sync point; not safe for several threads. */
  public static final class Arrival {
    private final Agent agent;
    private final String syncId;
    private final SyncOptions.Builder options = SyncOptions.builder();
    private Set<String> others;

    private Arrival(Agent agent, String syncId) {
      this.agent = agent;
      this.syncId = syncId;
      this.others = agent.others;
    }

    /** Meets only these agents. */
    public Arrival only(String... agents) {
      this.others = named(agents);
      return this;
    }

    /**
     * Sets the maximum time from the first arrival until all agents have arrived. The shortest one
     * of all agents ends the wait for all.
     */
    public Arrival within(Duration timeout) {
      options.timeout(timeout);
      return this;
    }

    /** Passes a value to the other agents; see {@link SyncOptions.Builder#payload}. */
    public Arrival bring(Object payload) {
      options.payload(payload);
      return this;
    }

    /**
     * Arrives, and blocks until all agents have arrived. Declares that the agent arrives nowhere
     * else meanwhile, so that deadlocks can be proven; if it does, use {@link #meetAsync}.
     *
     * @throws SyncFailedException if they have not, with the result
     * @throws InterruptedException if the thread was interrupted; the arrival is withdrawn
     */
    public SyncResult meet() throws InterruptedException {
      SyncResult result = arriveAndWait();
      if (!result.success()) {
        throw new SyncFailedException(result, agent.synchronizer.admin().adviceOn(syncId));
      }
      return result;
    }

    /**
     * Reports that the agent's own part has failed. All agents that wait there get the outcome
     * {@code ABORTED} at once, and find the reason in {@link SyncResult#payloads}.
     *
     * @param reason may be null, as the message of an exception often is; truncated after 16,000
     *     characters
     * @return the result of the generation
     */
    public SyncResult fail(@Nullable String reason) throws InterruptedException {
      options.status(ArrivalStatus.FAILED).payload(reason == null ? "no reason given" : reason);
      return arriveAndWait();
    }

    /**
     * Arrives without blocking.
     *
     * @return completes when the generation ends, also if it fails: {@link SyncResult#orThrow}
     *     continues only after a success, as {@link #meet} does. Cancelling it withdraws the
     *     arrival
     */
    public CompletableFuture<SyncResult> meetAsync() {
      agent.requireOpen();
      CompletableFuture<SyncResult> call =
          agent.synchronizer.joinOrCreateSyncPoint(syncId, agent.name, others(), options.build());
      agent.cancelOnClose(call);
      return call;
    }

    /**
     * Passes a value to the other agents, and returns the values of all that have passed one, by
     * agent. Blocks and fails as {@link #meet} does.
     *
     * <p>Values travel as JSON. A named module opens the package of their class to {@code
     * io.agentsync} and {@code tools.jackson.databind}.
     *
     * @param type the type of all values, such as a record
     * @throws AgentSyncException if an agent has passed a value of another type
     */
    public <T> Map<String, T> exchange(T value, Class<T> type) throws InterruptedException {
      Arguments.require("type", type);
      // An untyped NaN would be refused, but the typed read below converts its name back.
      SyncResult result = bring(Payloads.isNonFinite(value) ? value.toString() : value).meet();
      Map<String, T> values = new TreeMap<>();
      for (String from : result.payloads().keySet()) {
        result.payload(from, type).ifPresent(payload -> values.put(from, payload));
      }
      return values;
    }

    private SyncResult arriveAndWait() throws InterruptedException {
      agent.requireOpen();
      return agent.synchronizer.meet(
          syncId, agent.name, others(), options.build(), agent::cancelOnClose);
    }

    private Set<String> others() {
      if (others.isEmpty()) {
        throw new InvalidRequestException(
            "%s would meet no other agent at %s: name them by with(...) or only(...)."
                .formatted(agent.name, syncId));
      }
      return others;
    }
  }

  private static Set<String> named(String... agents) {
    List<String> names = asList("agents", agents);
    Names.requireAll("agent id", names);
    return Set.copyOf(names);
  }

  private static List<String> asList(String what, String... values) {
    return Arrays.asList(Arguments.require(what, values));
  }
}
