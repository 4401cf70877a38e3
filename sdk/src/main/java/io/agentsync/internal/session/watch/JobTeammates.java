package io.agentsync.internal.session.watch;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.registry.Start;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads what a replay has to know of the other agents of its job (SP-28). Calls share what has been
 * read since they began. This class is not thread-safe.
 */
public final class JobTeammates {

  /** Keeps the reading of a large job's waits at a tenth of the time. */
  private static final int REST_PER_READ = 10;

  /** A registered agent. */
  public final class Teammate {
    private final Biography agent;
    private final SignsOfLifeReader signs;
    private @Nullable Ending ending;

    Teammate(Biography agent, SignsOfLifeReader signs) {
      this.agent = agent;
      this.signs = signs;
    }

    public Start.Beginning start() {
      return agent.latest().beginning();
    }

    /** Returns whether a start of the agent was refused after a time (JOB-17). */
    public boolean wasRefusedAfter(Instant time) {
      return agent.starts().stream()
          .flatMap(it -> it.changes().stream())
          .anyMatch(it -> it.refusal() && it.at().wall().isAfter(time));
    }

    /** Reads the agent's session when it is first asked, which a lone restart never does. */
    public Ending ending() {
      if (ending == null) {
        ending = agent.with(agent.registration().flatMap(this::probe)).ending();
      }
      return ending;
    }

    private Optional<AgentInfo> probe(Registration held) {
      SignsOfLife life = signs.probe(held);
      return held.endedWithClient(life)
          ? Optional.empty()
          : Optional.of(held.info(agent.name(), life, context.time().now()));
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
      Biography found = AgentJournals.biography(view, journalOf(agent), signs);
      return found.isEmpty() ? Optional.empty() : Optional.of(new Teammate(found, signs));
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      LoggerFactory.getLogger(JobTeammates.class).debug("Agent {} cannot be read.", agent, e);
      return Optional.empty();
    }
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
