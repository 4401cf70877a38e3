package io.agentsync.internal.session;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.syncpoint.AfterGeneration;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.NamedRound;
import io.agentsync.internal.syncpoint.SinceAgentBegan;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOptions;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which outcomes each agent in this session has received since it began, so that an agent
 * receives each generation's outcome only once (SP-3).
 */
final class DeliveredOutcomes {

  private record AgentAtPoint(JournalName point, String agent) {
    @Override
    public boolean equals(Object other) {
      return other instanceof AgentAtPoint key
          && agent.equals(key.agent)
          && point.equals(key.point);
    }

    @Override
    public int hashCode() {
      return 31 * point.hashCode() + agent.hashCode();
    }
  }

  private record AgentInRun(Space run, String agent) {}

  private final @Nullable StoreClock clock;
  private final Beginning session;
  private final Map<AgentInRun, Beginning> beginnings = new ConcurrentHashMap<>();
  private final Map<AgentAtPoint, Told> told = new ConcurrentHashMap<>();

  DeliveredOutcomes(Moment began) {
    this(began, null);
  }

  /**
   * Creates an instance for a session.
   *
   * @param clock keeps the beginnings on the server's clock; null if the store has none
   */
  DeliveredOutcomes(Moment began, @Nullable StoreClock clock) {
    this.clock = clock;
    this.session = new Beginning(began, clock);
  }

  /** The moment at which an agent began. Compared by identity, as a clock may stand still. */
  private static final class Beginning {
    private final @Nullable StoreClock clock;
    private volatile Moment at;

    Beginning(Moment at, @Nullable StoreClock clock) {
      this.clock = clock;
      this.at = clock == null ? at : clock.upperBound(at);
    }

    /** Follows the server's clock if that has jumped back, or is now known more precisely. */
    Moment at() {
      Moment known = at;
      if (clock != null) {
        known = clock.upperBound(known);
        at = known;
      }
      return known;
    }
  }

  /**
   * The outcomes that one agent has received at one sync point since it began. Each call keeps this
   * object, so that a late result changes nothing for an agent that has restarted.
   */
  static final class Told {
    private final Beginning since;
    private final boolean inRun;
    private volatile long last;

    Told(Beginning since, boolean inRun) {
      this.since = since;
      this.inRun = inRun;
    }

    /** Returns which ended generations concern the next call of the agent. */
    Lookback lookback(SyncOptions options) {
      if (options.after().isPresent()) {
        return new AfterGeneration(options.after());
      }
      return options.round().isPresent()
          ? new NamedRound(options.round().get(), last)
          : new SinceAgentBegan(since.at(), last, inRun);
    }

    synchronized void tell(long generation) {
      last = Math.max(last, generation);
    }
  }

  Told of(JournalName point, String agent) {
    Beginning since =
        beginnings.isEmpty()
            ? session
            : beginnings.getOrDefault(new AgentInRun(point.space(), agent), session);
    AgentAtPoint key = new AgentAtPoint(point, agent);
    Told known = told.get(key);
    return known != null && known.since == since ? known : begin(key, since);
  }

  /** Several calls of an agent may be concurrent, and share one object. */
  private synchronized Told begin(AgentAtPoint key, Beginning since) {
    Told known = told.get(key);
    if (known == null || known.since != since) {
      known = new Told(since, key.point().space().run().isPresent());
      told.put(key, known);
    }
    return known;
  }

  /** Forgets what an agent has received at the sync points of a run, or of no run. */
  void beginAnew(Space run, String agent, Moment now) {
    beginnings.put(new AgentInRun(run, agent), new Beginning(now, clock));
  }
}
