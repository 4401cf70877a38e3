package io.agentsync.internal.follow;

import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.registry.ActivityRecord;
import io.agentsync.internal.registry.ActivityRecord.Printed;
import io.agentsync.internal.registry.ActivityRecord.Queued;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.AgentLiveness;
import io.agentsync.internal.registry.RecordedActivity;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Liveness;
import io.agentsync.model.Moment;
import io.agentsync.model.ProcessEvidence;
import io.agentsync.model.StoreException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Sleeps;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Reads the activity of agents, each agent once. An activity journal that cannot be read only
 * leaves an agent without evidence, so that it never makes a command fail. This class is not
 * thread-safe.
 */
public final class ActivityReader {

  /** Most agents have no journal. Beyond this many, one listing costs less than trying each. */
  private static final int FEW = 8;

  private final StoreView store;
  private final TimeSource time;
  private final Scope scope;
  private final AgentReader agents;
  private final SignsOfLifeReader heartbeats;
  private final Map<String, List<Moment>> moments = new HashMap<>();
  private final Map<String, List<ActivityRecord>> records = new HashMap<>();
  private final Map<String, Optional<Registration>> registrations = new HashMap<>();
  private final Map<String, Boolean> suspended = new HashMap<>();
  private List<OptionalLong> versions = List.of();
  private @Nullable Set<String> listed;

  public ActivityReader(JournalStore store, TimeSource time, Scope scope) {
    this(StoreView.of(store), time, scope);
  }

  /** Reads the agents of a job, or else the agents that all runs share. */
  public ActivityReader(StoreView store, TimeSource time, Scope scope) {
    this.scope = scope;
    this.store = store;
    this.time = time;
    this.heartbeats = new SignsOfLifeReader(store);
    this.agents = new AgentReader(store, time, scope);
  }

  /**
   * Returns the activity of an agent, or empty if it is not registered.
   *
   * @throws StoreException if the agent's own journal cannot be read
   */
  public Optional<AgentActivity> read(String agent) {
    return registrations
        .computeIfAbsent(agent, agents::registration)
        .flatMap(held -> agents.info(agent, held, new SignsOfLifeReader(store)))
        .flatMap(this::of);
  }

  /** Returns activities by agent ID, without the agents that are not registered or unreadable. */
  public Map<String, AgentActivity> readAll(Collection<String> ids) {
    readRegistrations(ids);
    Map<String, Registration> standing = new TreeMap<>();
    ids.forEach(id -> registration(id).ifPresent(held -> standing.put(id, held)));
    Map<String, AgentInfo> infos = agents.infos(standing, new SignsOfLifeReader(store));
    prefetch(infos.keySet());
    Map<String, AgentActivity> found = new TreeMap<>();
    infos.forEach((id, agent) -> of(agent).ifPresent(activity -> found.put(id, activity)));
    return Collections.unmodifiableMap(found);
  }

  /** Announces the agents whose activity is likely to be asked about. */
  public void prefetch(Collection<String> ids) {
    List<String> unread = ids.stream().filter(id -> !records.containsKey(id)).toList();
    store.readAhead(() -> readTogether(unread)).ifPresent(records::putAll);
  }

  private Map<String, List<ActivityRecord>> readTogether(List<String> ids) {
    StoreView batch =
        store.prefetch(ids.stream().map(ActivityJournals.in(scope)::journal).toList());
    Map<String, List<ActivityRecord>> found = new HashMap<>();
    ids.forEach(
        id -> found.put(id, readRecords(id, () -> ActivityJournals.read(batch, scope, id))));
    return found;
  }

  private void readRegistrations(Collection<String> ids) {
    List<String> unread = ids.stream().filter(id -> !registrations.containsKey(id)).toList();
    registrations.putAll(agents.registrations(unread, this::skip));
  }

  /** Returns the activity of an agent whose liveness has been judged already. */
  public Optional<AgentActivity> of(AgentInfo agent) {
    Registration held = registration(agent.agentId()).orElse(null);
    if (held == null) {
      return Optional.empty();
    }
    RecordedActivity known = RecordedActivity.of(held, records(agent.agentId()));
    Moment now = time.now();
    List<Moment> events = new ArrayList<>(known.moments());
    events.add(held.since());
    events.add(lastSeen(agent, held, now));
    moments.put(agent.agentId(), events);
    boolean stopped = known.progressing() && isSuspended(agent);
    return Optional.of(known.activity(agent, stopped, Sleeps.between(events, now), now.wall()));
  }

  /** Returns the moments behind the times in an agent's activity, once that has been read. */
  public List<Moment> moments(String agent) {
    return moments.getOrDefault(agent, List.of());
  }

  /** Returns the moments behind the times of {@link #asOf}. */
  public List<Moment> momentsAsOf(Instant then, String agent, Registration held) {
    return recordedBy(then, agent, held).moments();
  }

  /**
   * Reading a heartbeat again may cost a request, so this does so only if a sleep may have followed
   * it.
   */
  private Moment lastSeen(AgentInfo agent, Registration held, Moment now) {
    boolean slept = Sleeps.skip(held.lastSeen(), now).isAfter(held.lastSeen().wall());
    if (!slept
        || agent.liveness() == Liveness.DEAD
        || agent.lastSeen().plus(AgentLiveness.LATE).isAfter(now.wall())) {
      return held.lastSeen();
    }
    try {
      Moment beat = heartbeats.of(agent.agentId(), held).lastSeen(held);
      // The first heartbeat after the sleep may have replaced the one that the caller has read.
      return new Moment(agent.lastSeen(), beat.domain(), beat.nanos());
    } catch (StoreException e) {
      LoggerFactory.getLogger(ActivityReader.class)
          .debug("The heartbeat of agent {} cannot be read.", agent.agentId(), e);
      return held.lastSeen();
    }
  }

  /** Returns the same without reading the agent's journal again, if the registration is its own. */
  public Optional<AgentActivity> of(AgentInfo agent, Optional<Registration> known) {
    if (known.filter(held -> held.since().wall().equals(agent.registeredAt())).isPresent()) {
      registrations.putIfAbsent(agent.agentId(), known);
    }
    return of(agent);
  }

  /** Returns the activity at an earlier time, given the agent and its registration at that time. */
  public AgentActivity asOf(Instant then, AgentInfo agent, Registration held) {
    return recordedBy(then, agent.agentId(), held).activity(agent, false, Sleeps.NONE, then);
  }

  private RecordedActivity recordedBy(Instant then, String agent, Registration held) {
    return RecordedActivity.of(
        held, records(agent).stream().filter(record -> !record.at().isAfter(then)).toList());
  }

  /** Returns the sample that currently describes a registered agent. */
  public Optional<Sampled> sample(String agent) {
    return registration(agent).flatMap(held -> sample(agent, held, Instant.MAX));
  }

  /**
   * Returns the sample that described an agent at a time, apart from any process that it left
   * running.
   */
  public Optional<Sampled> sample(String agent, Registration held, Instant then) {
    List<ActivityRecord> known =
        records(agent).stream().filter(it -> !it.at().isAfter(then) && !isOfSurvivor(it)).toList();
    return RecordedActivity.of(held, known).standing();
  }

  /** Returns the time of the last sample or arrival in a registration. */
  public Optional<Instant> lastRecord(String agent, Registration held) {
    return records(agent).stream()
        .filter(it -> it instanceof Sampled || it instanceof ActivityRecord.Arrived)
        .filter(it -> it.registeredAt().toEpochMilli() == held.since().wall().toEpochMilli())
        .map(ActivityRecord::at)
        .max(Comparator.naturalOrder());
  }

  /** Returns the callers that are waiting for an agent's name, unless they have died. */
  public List<Queued> queued(String agent) {
    return Queued.among(records(agent));
  }

  private static boolean isOfSurvivor(ActivityRecord record) {
    return record instanceof Sampled it
        && it.sample().processes().filter(ProcessEvidence::detached).isPresent();
  }

  /** Returns whether the agents that were asked about have since recorded only heartbeats. */
  public boolean areUnchanged() {
    if (registrations.isEmpty()) {
      return true;
    }
    List<OptionalLong> present = versions();
    if (present.equals(versions) && !present.contains(OptionalLong.empty())) {
      return true;
    }
    List<String> asked = List.copyOf(registrations.keySet());
    ActivityReader now = new ActivityReader(store.fresh(), time, scope);
    now.readRegistrations(asked);
    now.prefetch(asked);
    prefetch(asked);
    for (String agent : asked) {
      if (!recorded(agent).equals(now.recorded(agent))) {
        return false;
      }
    }
    versions = present;
    return true;
  }

  private List<OptionalLong> versions() {
    try {
      return List.of(
          store.version(ActivityJournals.in(scope).kind()),
          store.version(AgentJournals.in(scope).kind()));
    } catch (StoreException e) {
      return List.of(OptionalLong.empty());
    }
  }

  private Optional<RecordedActivity> recorded(String agent) {
    return registration(agent).map(held -> RecordedActivity.of(held, records(agent)));
  }

  private boolean isSuspended(AgentInfo agent) {
    return agent
        .process()
        .filter(it -> suspended.computeIfAbsent(it, ProcessTable::isStopped))
        .isPresent();
  }

  /** Whoever reads the registry reports an unreadable entry, so it is only skipped here. */
  private Optional<Registration> registration(String agent) {
    try {
      return registrations.computeIfAbsent(agent, agents::registration);
    } catch (StoreException e) {
      skip(agent, e);
      return Optional.empty();
    }
  }

  private void skip(String agent, StoreException reason) {
    LoggerFactory.getLogger(ActivityReader.class)
        .debug("Agent {} cannot be read, so its activity is unknown.", agent, reason);
    registrations.put(agent, Optional.empty());
  }

  private List<ActivityRecord> records(String agent) {
    return records.computeIfAbsent(agent, any -> readRecords(agent, () -> readIfListed(agent)));
  }

  private List<ActivityRecord> readIfListed(String agent) {
    if (listed == null && records.size() >= FEW) {
      listed = ActivityJournals.agents(store, scope);
    }
    return listed == null || listed.contains(agent)
        ? ActivityJournals.read(store, scope, agent)
        : List.of();
  }

  private static List<ActivityRecord> readRecords(
      String agent, Supplier<List<ActivityRecord>> reading) {
    try {
      return reading.get();
    } catch (StoreException e) {
      LoggerFactory.getLogger(ActivityReader.class)
          .debug("The activity journal of agent {} cannot be read.", agent, e);
      return List.of();
    }
  }

  /** Returns what a command had printed by a time, unless it has arrived somewhere since. */
  public ErrorDetail printed(AgentInfo agent, Instant then) {
    ErrorDetail last = ErrorDetail.NONE;
    for (ActivityRecord record : records(agent.agentId())) {
      if (record.at().isAfter(then)
          || record.registeredAt().toEpochMilli() != agent.registeredAt().toEpochMilli()) {
        continue;
      }
      if (record instanceof Printed it) {
        last = it.detail();
      } else if (record instanceof ActivityRecord.Arrived) {
        last = ErrorDetail.NONE;
      }
    }
    return last;
  }
}
