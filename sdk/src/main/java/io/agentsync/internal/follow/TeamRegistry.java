package io.agentsync.internal.follow;

import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.LoggerFactory;

/** Reads what the registry says about the members and the applicants of a team (SP-27). */
public record TeamRegistry(StoreView store, TimeSource time, Scope scope) {

  /** Returns a reader that has fetched some agents together. */
  public TeamRegistry prefetching(Collection<String> agents) {
    return new TeamRegistry(
        store.prefetch(agents.stream().map(AgentJournals.in(scope)::journal).toList()),
        time,
        scope);
  }

  /** Searches the whole registry for the running agents that apply to a team. */
  public Set<String> applicantsTo(List<String> phases) {
    List<String> all = store.list(AgentJournals.in(scope)).stream().map(JournalName::id).toList();
    return applicantsAmong(all, phases);
  }

  /**
   * Returns the agents that are running, and want to join a team. One that cannot be read does not.
   */
  public Set<String> applicantsAmong(Collection<String> agents, List<String> phases) {
    AgentReader registry = new AgentReader(prefetching(agents).store, time, scope);
    Set<String> running = new TreeSet<>();
    for (String agent : agents) {
      try {
        if (registry.registration(agent).filter(it -> it.appliesTo(phases)).isPresent()
            && registry.running(agent).isPresent()) {
          running.add(agent);
        }
      } catch (StoreUnreachableException e) {
        throw e;
      } catch (StoreException e) {
        LoggerFactory.getLogger(TeamRegistry.class)
            .debug("Agent {} cannot be read, so it is not admitted.", agent, e);
      }
    }
    return running;
  }

  /**
   * Returns when the last named member finished, if all have. Members that have died or were
   * stopped may be restarted, so they have not ended their team.
   */
  public Optional<Instant> endOfTeam(Set<String> named) {
    List<Instant> ends = new ArrayList<>();
    for (String member : named) {
      Biography agent = read(member).orElse(null);
      if (agent == null || !agent.latest().hasReturned()) {
        return Optional.empty();
      }
      ends.add(agent.lastSign());
    }
    return ends.stream().max(Comparator.naturalOrder());
  }

  /** Returns a member, unless it has never been registered, or has gone to another run. */
  public Optional<Biography> read(String name) {
    Biography agent = AgentJournals.biography(store, AgentJournals.of(scope, name));
    if (agent.isEmpty() || (!scope.isJob() && !agent.latest().run().equals(scope.run()))) {
      return Optional.empty();
    }
    Biography probed = new AgentReader(store, time).probe(List.of(agent)).getFirst();
    // If it has ended while it was being read, only the next check can tell how.
    return Optional.of(probed.info().isPresent() ? probed : agent);
  }
}
