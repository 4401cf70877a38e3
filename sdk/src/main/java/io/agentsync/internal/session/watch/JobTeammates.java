package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.registry.AgentStart;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.RegistrationPeriod;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads what a replay has to know of the other agents of its job (SP-28). Calls share what has been
 * read since they began. This class is not thread-safe.
 */
public final class JobTeammates {

  /** Keeps the reading of a large job's waits at a tenth of the time. */
  private static final int REST_PER_READ = 10;

  /** What an agent's latest start has come to. */
  public enum State {
    RUNNING,
    FINISHED,
    /** It has failed, died or been stopped. */
    FAILED
  }

  /** A registered agent. */
  public static final class Teammate {
    private final AgentStart start;
    private final Optional<Instant> refusedAt;
    private final Supplier<State> reader;
    private @Nullable State state;

    Teammate(AgentStart start, Optional<Instant> refusedAt, Supplier<State> reader) {
      this.start = start;
      this.refusedAt = refusedAt;
      this.reader = reader;
    }

    public AgentStart start() {
      return start;
    }

    /** Returns when a start of the agent was last refused (JOB-17). */
    public Optional<Instant> refusedAt() {
      return refusedAt;
    }

    /** Reads the agent's session when it is first asked, which a lone restart never does. */
    public State state() {
      State known = state == null ? reader.get() : state;
      state = known;
      return known;
    }
  }

  private record Reading(Optional<Teammate> teammate, long at) {}

  private final SessionContext context;
  private final JournalName point;
  private final Map<String, Reading> agents = new HashMap<>();
  private List<SyncPoint> waits = List.of();
  private long waitsReadAt;
  private long nextReadOfWaits;

  public JobTeammates(SessionContext context, JournalName point) {
    this.context = context;
    this.point = point;
    this.waitsReadAt = context.ticker().nanos() - 1;
    this.nextReadOfWaits = waitsReadAt;
  }

  /**
   * Returns the registered ones of some agents, as they were within the last second.
   *
   * @param notBefore when the call began, by the ticker
   */
  public Map<String, Teammate> of(Collection<String> names, long notBefore) {
    long now = context.ticker().nanos();
    List<String> stale = names.stream().filter(it -> isStale(it, notBefore, now)).toList();
    if (!stale.isEmpty()) {
      StoreView view =
          StoreView.of(context.store()).prefetch(stale.stream().map(this::journalOf).toList());
      SignsOfLifeReader signs = new SignsOfLifeReader(context.store());
      stale.forEach(it -> agents.put(it, new Reading(readIfPossible(it, view, signs), now)));
    }
    Map<String, Teammate> found = new HashMap<>();
    for (String name : names) {
      Reading reading = agents.get(name);
      if (reading != null) {
        reading.teammate().ifPresent(it -> found.put(name, it));
      }
    }
    return found;
  }

  /** Two polls may be slightly less than a second apart. */
  private boolean isStale(String agent, long notBefore, long now) {
    Reading last = agents.get(agent);
    return last == null
        || last.at() - notBefore < 0
        || now - last.at() >= Ticker.TICK.toNanos() / 2;
  }

  private JournalName journalOf(String agent) {
    return AgentJournals.at(point, agent);
  }

  /** An outage is retried, but an agent with a damaged journal counts as unregistered. */
  private Optional<Teammate> readIfPossible(String agent, StoreView view, SignsOfLifeReader signs) {
    try {
      return new JournalReader<>(AgentJournals.KIND, view)
          .read(journalOf(agent))
          .flatMap(it ->
              AgentStart.latestIn(it.state(), held -> signs.probe(held).provenAlive())
                  .map(start ->
                      new Teammate(
                          start, refusedAt(it.state()), () -> stateOf(agent, it.state(), signs))));
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      LoggerFactory.getLogger(JobTeammates.class).debug("Agent {} cannot be read.", agent, e);
      return Optional.empty();
    }
  }

  private static Optional<Instant> refusedAt(AgentState journal) {
    return journal.changes().reversed().stream()
        .filter(AgentState.Change::refusal)
        .findFirst()
        .map(it -> it.at().wall());
  }

  private State stateOf(String agent, AgentState journal, SignsOfLifeReader signs) {
    List<RegistrationPeriod> periods = RegistrationPeriod.of(List.of(journal));
    RegistrationPeriod last = periods.getLast();
    Ending ending = last.ending(journal.registration().flatMap(it -> infoOf(agent, it, signs)));
    if (ending instanceof Ending.Running) {
      return State.RUNNING;
    }
    return ending instanceof Ending.Finished && last.stop().isEmpty() && !last.last().stopped()
        ? State.FINISHED
        : State.FAILED;
  }

  private Optional<AgentInfo> infoOf(String agent, Registration held, SignsOfLifeReader signs) {
    SignsOfLife life = signs.probe(held);
    return held.endedWithClient(life)
        ? Optional.empty()
        : Optional.of(held.info(agent, life, context.time().now()));
  }

  /**
   * Returns the sync points and gathers of the job; none if it is too soon to read them again.
   *
   * @param notBefore when the call began, by the ticker
   */
  public List<SyncPoint> waits(long notBefore) {
    long now = context.ticker().nanos();
    if (now - nextReadOfWaits >= 0) {
      List<SyncPoint> found = new ArrayList<>();
      read(SyncSpaces.syncPoints(point.space()), found);
      read(SyncSpaces.gathers(point.space()), found);
      waits = found;
      waitsReadAt = now;
      long took = context.ticker().nanos() - now;
      nextReadOfWaits = now + Math.max(Ticker.TICK.toNanos() / 2, took * REST_PER_READ);
    }
    return waitsReadAt - notBefore < 0 ? List.of() : waits;
  }

  private void read(Space space, List<SyncPoint> found) {
    StoreView store = StoreView.of(context.store());
    List<JournalName> names = store.list(space);
    var reader = new JournalReader<>(SyncPointJournals.WITHOUT_PAYLOADS, store.prefetch(names));
    names.forEach(name -> reader.read(name).ifPresent(it -> found.add(it.state())));
  }

  /** Frees what has been read, once no call needs it. */
  public void forget() {
    agents.clear();
    waits = List.of();
  }
}
