package io.agentsync.internal.session;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.syncpoint.AfterGeneration;
import io.agentsync.internal.syncpoint.Lookback;
import io.agentsync.internal.syncpoint.NamedRound;
import io.agentsync.internal.syncpoint.SinceAgentBegan;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.UnlessRestarted;
import io.agentsync.internal.syncpoint.UnlessRestarted.Received;
import io.agentsync.internal.view.RecentlyUsed;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.Scope;
import java.lang.ref.WeakReference;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which outcomes each agent in this session has received since it began, so that an agent
 * receives each generation's outcome only once (SP-3).
 *
 * <p>A service may use a new run for each request, so runs cannot be remembered forever. A run is
 * remembered while a handle {@linkplain #hold holds} it, and while it is one of the {@link
 * #RECENT_RUNS} that were used last. After that, its agents start over, as after a restart.
 */
final class DeliveredOutcomes {

  /** Lets a job make a new view for each step in a busy service, for about 1 KB for each run. */
  static final int RECENT_RUNS = RecentlyUsed.limit(10_000);

  /** A job that has only used gathers has no outcomes here, so few such jobs are remembered. */
  private static final int RECENT_JOBS_WITHOUT_OUTCOMES = RecentlyUsed.limit(64);

  // Each arrival looks up the next two keys. A record's own methods are slow in a cold JVM.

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

  private record AgentInRun(Space run, String agent) {
    @Override
    public boolean equals(Object other) {
      return other instanceof AgentInRun key && agent.equals(key.agent) && run.equals(key.run);
    }

    @Override
    public int hashCode() {
      return 31 * run.hashCode() + agent.hashCode();
    }
  }

  private record RunKey(Scope scope) {}

  /** What is known about one run, or about the sync points outside runs. */
  private static final class Run {
    final RunKey key;
    final Map<AgentInRun, Beginning> beginnings = new ConcurrentHashMap<>(2);
    final Map<AgentAtPoint, Told> told = new ConcurrentHashMap<>(2);

    Run(RunKey key) {
      this.key = key;
    }
  }

  private final @Nullable StoreClock clock;
  private final Beginning session;
  private final Run noRun = new Run(new RunKey(Scope.NONE));

  /** An entry lasts as long as its run, which holds the only strong reference to the key. */
  private final Map<RunKey, WeakReference<Run>> runs = new WeakHashMap<>();

  private final Set<Run> recent = new LinkedHashSet<>();
  private final Set<Run> recentWithoutOutcomes = new LinkedHashSet<>();

  /** Counts the occasions on which a cleanup may have deleted tombstones despite this process. */
  private final AtomicLong doubts = new AtomicLong();

  private volatile String sessionId = "";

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
    private final AtomicLong doubts;
    private long last;

    /** Identifies that generation, if its nonce is known. */
    private @Nullable Received received;

    private long doubtsThen;

    private Told(Beginning since, boolean inRun, AtomicLong doubts) {
      this.since = since;
      this.inRun = inRun;
      this.doubts = doubts;
    }

    /** Returns which ended generations concern the next call of the agent. */
    synchronized Lookback lookback(SyncOptions options) {
      if (options.after().isPresent()) {
        return new AfterGeneration(options.after());
      }
      return received == null || doubtsThen == doubts()
          ? after(last, options)
          : new UnlessRestarted(received, after(last, options), after(0, options));
    }

    private Lookback after(long generation, SyncOptions options) {
      return options.round().isPresent()
          ? new NamedRound(options.round().get(), generation)
          : new SinceAgentBegan(since.at(), generation, inRun);
    }

    long doubts() {
      return doubts.get();
    }

    /** Forgets the outcomes if the sync point has started again at generation 1 (J-7). */
    synchronized void forgetIfRestarted(SyncPoint point) {
      if (received != null && doubtsThen != doubts() && received.isForeignTo(point)) {
        last = 0;
        received = null;
      }
    }

    void tell(long generation) {
      tell(generation, null, doubts());
    }

    /**
     * Notes an outcome.
     *
     * @param doubtsBefore the value of {@link #doubts()} when the call began
     */
    synchronized void tell(long generation, @Nullable String nonce, long doubtsBefore) {
      if (generation > last) {
        last = generation;
        received = nonce == null ? null : new Received(generation, nonce);
        doubtsThen = doubtsBefore;
      }
    }
  }

  /** Notes that any sync point may start again at generation 1 from now on (J-7). */
  void doubt() {
    doubts.incrementAndGet();
  }

  /** Notes the session's present ID. A session that has expired has kept no tombstones. */
  void continueIn(String id) {
    if (!id.equals(sessionId)) {
      doubt();
      sessionId = id;
    }
  }

  /** Returns an object that keeps a run from being forgotten for as long as it is reachable. */
  Object hold(Scope run) {
    return use(run, false);
  }

  private Run use(Scope scope, boolean arriving) {
    return scope.run().isPresent() ? useRun(scope, arriving) : noRun;
  }

  private synchronized Run useRun(Scope scope, boolean arriving) {
    RunKey key = new RunKey(scope);
    WeakReference<Run> known = runs.get(key);
    Run run = known == null ? null : known.get();
    if (run == null) {
      run = new Run(key);
      // Otherwise, the entry would keep the key of the run that was forgotten.
      runs.remove(key);
      runs.put(run.key, new WeakReference<>(run));
    }
    if (scope.isJob() && !arriving && run.told.isEmpty()) {
      remember(run, recentWithoutOutcomes, RECENT_JOBS_WITHOUT_OUTCOMES);
    } else {
      remember(run, recent, RECENT_RUNS);
    }
    return run;
  }

  private static void remember(Run run, Set<Run> among, int most) {
    among.remove(run);
    among.add(run);
    if (among.size() > most) {
      among.remove(among.iterator().next());
    }
  }

  Told of(JournalName point, String agent) {
    Run run = use(SyncSpaces.scopeOf(point.space()), true);
    Beginning since =
        run.beginnings.isEmpty()
            ? session
            : run.beginnings.getOrDefault(new AgentInRun(point.space(), agent), session);
    AgentAtPoint key = new AgentAtPoint(point, agent);
    Told known = run.told.get(key);
    return known != null && known.since == since ? known : begin(run, key, since);
  }

  /** Several calls of an agent may be concurrent, and share one object. */
  private synchronized Told begin(Run run, AgentAtPoint key, Beginning since) {
    Told known = run.told.get(key);
    if (known == null || known.since != since) {
      known = new Told(since, key.point().space().run().isPresent(), doubts);
      run.told.put(key, known);
    }
    return known;
  }

  /** Forgets what an agent has received at the sync points of a run, or of no run. */
  void beginAnew(Space run, String agent, Moment now) {
    use(SyncSpaces.scopeOf(run), false)
        .beginnings
        .put(new AgentInRun(run, agent), new Beginning(now, clock));
  }
}
