package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reads which agents have taken part in which jobs and runs, and what has become of them. */
final class JobMembers {
  private final StoreView store;
  private final Consumer<Problem> problems;
  private final Map<Scope, Map<String, Member>> members = new HashMap<>();
  private final Map<JournalName, Registration> standing = new HashMap<>();

  /**
   * An agent's part in one job or run.
   *
   * @param failure how it has failed, unless it has only passed on the failure of a wait
   * @param registered the agent as it is now, if it is still registered there
   */
  record Member(
      String name,
      Instant first,
      Instant last,
      Optional<Failure> failure,
      Optional<AgentInfo> registered) {
    boolean isWorking() {
      return registered.isPresent() && failure.isEmpty();
    }
  }

  /** The words that follow a failed agent's name, and the error in them, which may be empty. */
  record Failure(String words, String error) {}

  /** Reads the agents of some jobs together. {@link Scope#NONE} stands for all runs. */
  JobMembers(
      StoreView store, TimeSource time, Collection<Scope> registries, Consumer<Problem> problems) {
    this.problems = problems;
    Set<JournalName> names = new TreeSet<>();
    for (Scope registry : registries) {
      names.addAll(AgentJournals.all(store, registry, problems));
      if (!registry.isJob()) {
        names.addAll(store.archived(AgentJournals.SPACE));
      }
    }
    this.store = store.prefetch(names);
    names.forEach(this::read);
    Map<JournalName, AgentInfo> agents =
        new AgentReader(store, time).infosByName(standing, new SignsOfLifeReader(store));
    standing.forEach(
        (name, held) -> {
          AgentInfo agent = agents.get(name);
          if (agent != null) {
            add(
                scopeOf(name, held),
                new Member(
                    name.id(),
                    agent.registeredAt(),
                    agent.lastSeen(),
                    failure(held, agent.liveness()),
                    Optional.of(agent)));
          }
        });
  }

  Set<Scope> scopes() {
    return members.keySet();
  }

  List<Member> of(Scope scope) {
    return List.copyOf(members.getOrDefault(scope, Map.of()).values());
  }

  private void read(JournalName name) {
    JournalReader<AgentRecord, AgentState> reader = new JournalReader<>(AgentJournals.KIND, store);
    List<AgentState> journals = new ArrayList<>();
    try {
      // Runs share their agents, so an archived journal may be all that is left of one run.
      Optional<JournalReader.Reading<AgentState>> current =
          name.space().inJob()
              ? reader.read(name)
              : reader.readAll(name, past -> journals.add(past.state()));
      if (current.isPresent()) {
        journals.add(current.get().state());
        current.get().problems().forEach(problems);
        current.get().state().registration().ifPresent(held -> standing.put(name, held));
      }
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      problems.accept(new Problem(e.place(), e.reason()));
    }
    journals.sort(Comparator.comparingLong(AgentState::epoch));
    journals.forEach(journal -> addChanges(name, journal));
  }

  private void addChanges(JournalName name, AgentState journal) {
    boolean endedByCleanup =
        journal
            .deregistered()
            .map(it -> it.op().startsWith(AgentRecord.Deregister.BY_CLEANUP))
            .orElse(journal.removed().filter(it -> !it.rotated()).isPresent());
    List<AgentState.Change> changes = journal.changes();
    Registration held = null;
    for (int i = 0; i < changes.size(); i++) {
      AgentState.Change change = changes.get(i);
      held = change.registration().orElse(held);
      if (held == null) {
        continue;
      }
      Instant last = change.at().wall();
      Optional<Failure> failure =
          change
              .failure()
              .filter(it -> it.passedOn().isEmpty())
              .map(it -> new Failure("has failed (threw " + it.error() + ")", it.error()));
      if (endedByCleanup && i == changes.size() - 1) {
        boolean died =
            !held.endsWithClient() && (held.session().isPresent() || held.process().isPresent());
        last = held.lastSeen().wall();
        failure = failure(held, died ? Liveness.DEAD : Liveness.UNKNOWN);
      }
      add(
          scopeOf(name, held),
          new Member(name.id(), held.since().wall(), last, failure, Optional.empty()));
    }
  }

  private static Optional<Failure> failure(Registration agent, Liveness liveness) {
    String action = agent.action().map(it -> " (" + it + ")").orElse("");
    if (agent.status() == AgentStatus.ERROR && liveness != Liveness.ALIVE) {
      Optional<String> error = agent.detail().errorLine().or(agent::action);
      return Optional.of(
          new Failure("has failed" + error.map(" (%s)"::formatted).orElse(""), error.orElse("")));
    }
    return liveness == Liveness.DEAD
        ? Optional.of(new Failure("died" + action, ""))
        : Optional.empty();
  }

  private void add(Scope scope, Member member) {
    members
        .computeIfAbsent(scope, any -> new TreeMap<>())
        .merge(
            member.name(),
            member,
            (earlier, later) ->
                new Member(
                    later.name(),
                    earlier.first(),
                    later.last(),
                    later.failure(),
                    later.registered()));
  }

  private static Scope scopeOf(JournalName agent, Registration held) {
    return agent.space().inJob()
        ? SyncSpaces.scopeOf(agent.space())
        : Scope.ofRun(held.profile().assignment().flatMap(Assignment::run));
  }
}
