package io.agentsync.internal.evidence;

import io.agentsync.internal.codec.DamagedRecordException;
import io.agentsync.internal.codec.UnknownFormatException;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Liveness;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.TeamStanding;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What only a read of a whole registry finds: the agents that have not finished, the proposals, and
 * the wishes of guests. Without such a read, it is empty. This class is not thread-safe.
 */
public final class WholeRegistry {
  private final Scope scope;
  private final Map<Scope, Map<String, Biography>> unfinished = new HashMap<>();
  private final List<AgentInfo> proposing = new ArrayList<>();
  private final Map<String, Registration> applicants = new TreeMap<>();
  private final Set<String> leaving = new HashSet<>();

  WholeRegistry(Scope scope) {
    this.scope = scope;
  }

  void addRegistered(AgentInfo agent, Registration held) {
    if (!held.stopped() && agent.proposal().isPresent()) {
      proposing.add(agent);
    }
    if (agent.liveness() == Liveness.DEAD) {
      return;
    }
    if (held.reported().application().isPresent()) {
      applicants.put(agent.agentId(), held);
    }
    if (held.guestPlace().filter(it -> it.standing() == TeamStanding.LEAVING).isPresent()) {
      leaving.add(agent.agentId());
    }
  }

  void addUnfinished(Biography agent) {
    for (Biography part : agent.byRun()) {
      unfinished.computeIfAbsent(part.scope(), _ -> new TreeMap<>()).putIfAbsent(part.name(), part);
    }
  }

  /** Adds the failures of the agents that cleanups have removed since a time. */
  public void recallRemovedSince(Instant since, StoreView store) {
    List<JournalName> removed = new ArrayList<>();
    Space space = AgentJournals.in(scope);
    store
        .readTombstones(space, store.tombstones(space))
        .forEach((name, tombstone) -> {
          try {
            if (AgentJournals.KIND.decode(tombstone) instanceof AgentRecord.Head head
                && head.at().filter(at -> at.wall().isBefore(since)).isEmpty()) {
              removed.add(name);
            }
          } catch (DamagedRecordException | UnknownFormatException e) {
            // The survey of the registry has reported it.
          }
        });
    StoreView history = store.prefetchWithHistory(removed);
    removed.forEach(name -> addUnfinished(AgentJournals.wholeBiography(history, name)));
  }

  /** Returns the jobs or runs that have {@link #unfinishedIn unfinished agents}. */
  public Set<Scope> scopes() {
    return unfinished.keySet();
  }

  /** Returns at least a job's program, and those agents of a job or run that have not finished. */
  public List<Biography> unfinishedIn(Scope jobOrRun) {
    return List.copyOf(unfinished.getOrDefault(jobOrRun, Map.of()).values());
  }

  List<AgentInfo> proposing() {
    return proposing;
  }

  boolean isApplicant(String id) {
    return applicants.containsKey(id);
  }

  /** Adds a team's applicants and leaving guests. */
  Team withWishes(Team team) {
    return team.withWishes(
        applicants.entrySet().stream()
            .filter(it -> it.getValue().appliesTo(team.phases()))
            .filter(it -> it.getValue().run().equals(team.scope().run()))
            .map(Map.Entry::getKey)
            .toList(),
        leaving);
  }
}
