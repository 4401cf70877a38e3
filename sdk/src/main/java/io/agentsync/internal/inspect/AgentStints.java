package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.JournalReader;
import io.agentsync.internal.history.Stint;
import io.agentsync.internal.registry.AgentRecord;
import io.agentsync.internal.registry.AgentState;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the past and present registrations of the agents of single jobs and runs, each agent once.
 * This class is not thread-safe.
 */
final class AgentStints {
  /**
   * All runs share one registry, so only this many agents are searched for one that no wait names.
   */
  private static final int MOST_SEARCHED = 50;

  private final StoreView store;
  private final Map<JournalName, Read> known = new HashMap<>();
  private @Nullable List<String> shared;

  /**
   * The registrations of one agent.
   *
   * @param since the time before which its archived journals have not been read
   */
  record Read(List<Stint> stints, Instant since, List<Problem> problems) {}

  AgentStints(StoreView store) {
    this.store = store;
  }

  /**
   * Reads the agents that may belong to a job or run.
   *
   * @param named the agents that its waits name
   * @param since how far back to read these agents
   */
  Map<String, Read> read(Scope scope, Set<String> named, Instant since) {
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
    List<JournalName> unread =
        all.stream()
            .map(AgentJournals.in(scope)::journal)
            .filter(it -> !known.containsKey(it))
            .toList();
    StoreView batch = store.prefetch(unread);
    unread.forEach(
        it -> known.put(it, read(batch, it, own.contains(it.id()) ? since : Instant.MAX)));
    Map<String, Read> found = new TreeMap<>();
    all.forEach(
        it -> found.put(it, Objects.requireNonNull(known.get(AgentJournals.of(scope, it)))));
    return found;
  }

  /** Returns the runs in which the agents that have been read were working. */
  List<Scope> runs() {
    return known.values().stream()
        .flatMap(it -> it.stints().stream())
        .sorted(Comparator.comparing(Stint::from).reversed())
        .map(Stint::run)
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

  private static Read read(StoreView batch, JournalName name, Instant since) {
    JournalReader<AgentRecord, AgentState> reader = new JournalReader<>(AgentJournals.KIND, batch);
    NavigableMap<Long, AgentState> journals = new TreeMap<>();
    List<Problem> problems = new ArrayList<>();
    try {
      reader
          .read(name)
          .ifPresent(
              it -> {
                journals.put(it.state().epoch(), it.state());
                problems.addAll(it.problems());
              });
      for (int newest = 1; !beginning(journals).isBefore(since); newest *= 4) {
        int before = journals.size();
        reader.history(name, newest, it -> journals.put(it.epoch(), it));
        if (journals.size() == before) {
          return new Read(Stint.of(List.copyOf(journals.values())), Instant.MIN, problems);
        }
      }
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
    }
    return new Read(Stint.of(List.copyOf(journals.values())), beginning(journals), problems);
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
