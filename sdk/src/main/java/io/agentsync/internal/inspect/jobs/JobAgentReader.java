package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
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
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the biographies of the agents of jobs and runs. This class is not thread-safe. */
final class JobAgentReader {
  /**
   * All runs share one registry, so an agent that no wait names is found only if its name contains
   * the run, or is among this many of the shortest names.
   */
  private static final int MOST_SEARCHED = 50;

  private final StoreView store;
  private final TimeSource time;
  private final Map<JournalName, Read> known = new HashMap<>();
  private @Nullable List<String> shared;

  /**
   * What has been read of one agent.
   *
   * @param since the time before which its archived journals have not been read
   * @param removed whether a cleanup has removed the agent, so that only its history is left
   */
  record Read(Biography agent, Instant since, boolean removed, List<Problem> problems) {

    /** Removing an agent from a job that stays is how an operator dismisses its failure. */
    List<Biography> parts() {
      return removed && agent.scope().isJob() ? List.of() : agent.byRun();
    }

    Read with(Biography probed) {
      return new Read(probed, since, removed, problems);
    }
  }

  JobAgentReader(StoreView store, TimeSource time) {
    this.store = store;
    this.time = time;
  }

  /**
   * Reads all agents of some registries together, and returns them by job or run.
   *
   * @param registries jobs, or {@link Scope#NONE} for the registry that all runs share
   */
  Map<Scope, List<Biography>> readAll(
      Collection<Scope> registries, AgentReader.Omitted omitted, Consumer<Problem> problems) {
    Set<JournalName> names = new TreeSet<>();
    for (Scope registry : registries) {
      names.addAll(AgentJournals.all(store, registry, problems));
      if (!registry.isJob()) {
        names.addAll(store.archived(AgentJournals.SPACE));
      }
    }
    names.removeIf(omitted.among(names)::contains);
    StoreView batch = store.prefetch(names);
    Map<Scope, List<Biography>> found = new HashMap<>();
    for (Read read : probe(names.stream().map(it -> read(batch, it)).toList())) {
      read.problems().forEach(problems);
      read.parts().forEach(it -> found.computeIfAbsent(it.scope(), _ -> new ArrayList<>()).add(it));
    }
    return found;
  }

  /** Adds what has become of the agents that are still registered. */
  List<Read> probe(Collection<Read> agents) {
    Iterator<Biography> probed =
        new AgentReader(store, time).probe(agents.stream().map(Read::agent).toList()).iterator();
    return agents.stream().map(it -> it.with(probed.next())).toList();
  }

  /**
   * Searches for the agents that may belong to one job or run, and reads each agent once.
   *
   * @param named the agents that its waits name
   * @param since how far back to read these agents
   * @param omitted the agents that are returned without being read, as if they had no records
   */
  Map<JournalName, Read> search(
      Scope scope, Set<String> named, Instant since, Set<JournalName> omitted) {
    Set<String> own = new TreeSet<>(named);
    Set<String> all = new TreeSet<>();
    if (scope.isJob()) {
      own.addAll(names(scope));
    } else {
      List<String> names = shared == null ? names(scope) : shared;
      shared = names;
      names.stream().filter(it -> !scope.shortName(it).equals(it)).forEach(own::add);
      names.stream().limit(MOST_SEARCHED).forEach(all::add);
    }
    all.addAll(own);
    omitted.forEach(it ->
        known.put(
            it, new Read(AgentJournals.biography(it, List.of()), Instant.MIN, true, List.of())));
    List<JournalName> unread =
        all.stream()
            .map(AgentJournals.in(scope)::journal)
            .filter(it -> !known.containsKey(it))
            .toList();
    StoreView batch = store.prefetch(unread);
    unread.forEach(
        it -> known.put(it, readBackTo(batch, it, own.contains(it.id()) ? since : Instant.MAX)));
    Map<JournalName, Read> found = new TreeMap<>();
    all.stream()
        .map(AgentJournals.in(scope)::journal)
        .forEach(it -> found.put(it, Objects.requireNonNull(known.get(it))));
    return found;
  }

  /** Returns the runs in which the agents that have been read were working. */
  List<Scope> runs() {
    return known.values().stream()
        .flatMap(it -> it.agent().starts().stream())
        .sorted(Comparator.comparing(Start::from).reversed())
        .map(Start::run)
        .filter(Optional::isPresent)
        .distinct()
        .map(Scope::ofRun)
        .toList();
  }

  /** Puts the shortest names first, because a name that is made for one run is longer. */
  private List<String> names(Scope scope) {
    Space space = AgentJournals.in(scope);
    return Stream.concat(store.list(space).stream(), store.archived(space).stream())
        .map(JournalName::id)
        .distinct()
        .sorted(Comparator.comparingInt(String::length))
        .toList();
  }

  /** Reads an agent's current journal and, outside jobs, its whole history. */
  private static Read read(StoreView batch, JournalName name) {
    JournalReader<AgentRecord, AgentState> reader = new JournalReader<>(AgentJournals.KIND, batch);
    List<AgentState> journals = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    // Runs share their agents, so an archived journal may be all that is left of one run.
    Optional<Reading<AgentState>> current =
        attempt(
            () ->
                name.space().inJob()
                    ? reader.read(name)
                    : reader.readAll(name, past -> journals.add(past.state())),
            problems);
    current.ifPresent(it -> {
      journals.add(it.state());
      problems.addAll(it.problems());
    });
    journals.sort(Comparator.comparingLong(AgentState::epoch));
    return new Read(
        AgentJournals.biography(name, journals), Instant.MIN, current.isEmpty(), problems);
  }

  /** Reads an agent's current journal, and as few archived ones as go back to a time. */
  private static Read readBackTo(StoreView batch, JournalName name, Instant since) {
    JournalReader<AgentRecord, AgentState> reader = new JournalReader<>(AgentJournals.KIND, batch);
    NavigableMap<Long, AgentState> journals = new TreeMap<>();
    List<Problem> problems = new ArrayList<>();
    Optional<Reading<AgentState>> current = attempt(() -> reader.read(name), problems);
    current.ifPresent(it -> {
      journals.put(it.state().epoch(), it.state());
      problems.addAll(it.problems());
    });
    Instant reached =
        attempt(() -> Optional.of(addHistory(reader, name, since, journals)), problems)
            .orElse(beginning(journals));
    return new Read(
        AgentJournals.biography(name, List.copyOf(journals.values())),
        reached,
        current.isEmpty(),
        problems);
  }

  /**
   * Returns the time to which the journals go back, or {@link Instant#MIN} if there are no more.
   */
  private static Instant addHistory(
      JournalReader<AgentRecord, AgentState> reader,
      JournalName name,
      Instant since,
      NavigableMap<Long, AgentState> journals) {
    for (int newest = 1; !beginning(journals).isBefore(since); newest *= 4) {
      int before = journals.size();
      reader.history(name, newest, it -> journals.put(it.epoch(), it));
      if (journals.size() == before) {
        return Instant.MIN;
      }
    }
    return beginning(journals);
  }

  private static <T> Optional<T> attempt(Supplier<Optional<T>> read, List<Problem> problems) {
    try {
      return read.get();
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
      return Optional.empty();
    }
  }

  private static Instant beginning(NavigableMap<Long, AgentState> journals) {
    return journals.isEmpty()
        ? Instant.MAX
        : journals
            .firstEntry()
            .getValue()
            .head()
            .flatMap(AgentRecord.Head::at)
            .map(Moment::wall)
            .orElse(Instant.MIN);
  }
}
