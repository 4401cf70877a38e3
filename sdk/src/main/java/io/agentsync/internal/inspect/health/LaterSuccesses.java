package io.agentsync.internal.inspect.health;

import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.history.Instants;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.SettledJob;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.HealthProblem;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.StoreReport;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether an ID has succeeded in another run since a failure. It reads the history only
 * if the current waits show no such success. This class is not thread-safe.
 */
public final class LaterSuccesses {
  private final JobIndex jobs;
  private final Map<String, List<Success>> current = new HashMap<>();
  private final Map<String, Search> waits = new HashMap<>();
  private final Map<String, Search> agents = new HashMap<>();
  private @Nullable Listed listed;

  private record Success(Scope scope, Instant at) {
    boolean follows(Scope failed, Instant time) {
      return scope.run().isPresent() && !scope.equals(failed) && at.isAfter(time);
    }
  }

  /**
   * The whole store, including its history.
   *
   * @param spaces the spaces that have to be read
   * @param waits the successes of waits in the settled jobs, by key
   * @param agents the same for agents
   */
  private record Listed(
      StoreView view,
      List<Space> spaces,
      Map<String, List<Success>> waits,
      Map<String, List<Success>> agents) {}

  /** Reads the journals of one ID, as far as the questions so far have needed. */
  private record Search(
      Iterator<JournalName> unread,
      Function<JournalName, List<Success>> read,
      List<Success> found) {
    boolean finds(Scope failed, Instant time) {
      List<Success> next = found;
      while (next.stream().noneMatch(it -> it.follows(failed, time))) {
        if (!unread.hasNext()) {
          return false;
        }
        try {
          next = read.apply(unread.next());
          found.addAll(next);
        } catch (StoreUnreachableException e) {
          throw e;
        } catch (StoreException unreadable) {
          // Without proof of a success, the failure still counts.
          next = List.of();
        }
      }
      return true;
    }
  }

  /** Takes the index of the whole store, and its current waits. */
  public LaterSuccesses(JobIndex jobs, List<WaitStatus> points) {
    this.jobs = jobs;
    for (WaitStatus point : points) {
      if (point.countsAs(SyncState.COMPLETED)
          && point.gather().map(GatherStatus::collected).orElse(true)) {
        current
            .computeIfAbsent(key(point.name()), any -> new ArrayList<>())
            .add(new Success(point.scope(), point.status().endedAt().orElse(Instant.MIN)));
      }
    }
  }

  /** Returns all successes in one job. */
  public static SettledJob.Successes in(JobIndex job) {
    StoreView store = job.view();
    Map<String, Instant> waits = new TreeMap<>();
    Map<String, Instant> agents = new TreeMap<>();
    for (JournalName name : store.list(SyncSpaces.syncPoints(job.covered()))) {
      successes(new SyncPointReader(store), name)
          .forEach(it -> waits.merge(key(name), it.at(), Instants::later));
    }
    for (JournalName name : store.list(AgentJournals.in(job.covered()))) {
      finished(AgentJournals.wholeBiography(store, name))
          .forEach(it -> agents.merge(key(name), it.at(), Instants::later));
    }
    return new SettledJob.Successes(waits, agents);
  }

  /** Marks the old failures of a report as forgotten if a later run has succeeded. */
  public StoreReport forget(StoreReport report, Predicate<HealthProblem> isOld) {
    Map<Scope, Set<String>> ids = new HashMap<>();
    for (WaitStatus point : report.points()) {
      ids.computeIfAbsent(point.scope(), any -> new HashSet<>()).add(point.status().syncId());
    }
    Predicate<HealthProblem> isOver =
        isOld.and(it -> isSuperseded(it, ids.getOrDefault(it.run(), Set.of())));
    return report.with(
        report.problems().stream()
            .map(it -> isOver.test(it) ? it.as(HealthProblem.Status.FORGOTTEN) : it)
            .toList());
  }

  private boolean isSuperseded(HealthProblem failure, Set<String> waitsOfItsRun) {
    Instant at = failure.endedAt().orElseThrow();
    Predicate<String> hasSucceeded = id -> ofWait(new ScopedName(id, failure.run()), at);
    if (failure.kind() == HealthProblem.Kind.SYNC_POINT) {
      return failure.ids().stream().allMatch(hasSucceeded);
    }
    // Later runs may have no agent of that name.
    Set<String> ids = waitsOfItsRun.isEmpty() ? waitsOf(failure.run()) : waitsOfItsRun;
    return (!ids.isEmpty() && ids.stream().allMatch(hasSucceeded))
        || ofAgent(new ScopedName(failure.id(), failure.run()), at);
  }

  /** Returns whether a sync point has completed, or a gather has succeeded and been collected. */
  private boolean ofWait(ScopedName failed, Instant time) {
    return current.getOrDefault(key(failed), List.of()).stream()
            .anyMatch(it -> it.follows(failed.scope(), time))
        || waits.computeIfAbsent(key(failed), this::searchWaits).finds(failed.scope(), time);
  }

  /** Returns whether an agent of that name has finished without an error, or has been restarted. */
  private boolean ofAgent(ScopedName failed, Instant time) {
    return agents.computeIfAbsent(key(failed), this::searchAgents).finds(failed.scope(), time);
  }

  private Search searchWaits(String key) {
    List<JournalName> names =
        listed().spaces().stream()
            .filter(it -> it.run().isPresent())
            .flatMap(this::journals)
            .filter(it -> key(it).equals(key))
            .toList();
    SyncPointReader reader = new SyncPointReader(listed().view().prefetch(names));
    return new Search(
        names.iterator(),
        name -> successes(reader, name),
        new ArrayList<>(listed().waits().getOrDefault(key, List.of())));
  }

  private static List<Success> successes(SyncPointReader reader, JournalName name) {
    List<SyncPoint> journals = new ArrayList<>();
    reader
        .readAll(name, past -> journals.add(past.state()))
        .ifPresent(it -> journals.add(it.state()));
    return journals.stream()
        .flatMap(it -> it.generations().stream())
        .filter(it ->
            it.state() == SyncState.COMPLETED
                && it.asGather().map(gather -> gather.queries().collected()).orElse(true))
        .map(
            it -> new Success(SyncSpaces.scopeOf(name.space()), it.end().orElseThrow().at().wall()))
        .toList();
  }

  private Search searchAgents(String key) {
    // Outside jobs, only the journal says which part of a name is its run.
    List<JournalName> names =
        Stream.concat(
                Stream.of(Scope.NONE),
                listed().spaces().stream().map(SyncSpaces::scopeOf).filter(Scope::isJob))
            .map(AgentJournals::in)
            .flatMap(this::journals)
            .filter(it -> it.id().contains(key))
            .toList();
    StoreView batch = listed().view().prefetch(names);
    return new Search(
        names.iterator(),
        name ->
            finished(AgentJournals.wholeBiography(batch, name))
                .filter(it -> key(new ScopedName(name.id(), it.scope())).equals(key))
                .toList(),
        new ArrayList<>(listed().agents().getOrDefault(key, List.of())));
  }

  private static Stream<Success> finished(Biography agent) {
    return agent.byRun().stream()
        .filter(it -> hasSucceeded(it.latest(), agent.starts().size() > 1 && !it.scope().isJob()))
        .map(it -> new Success(it.scope(), it.latest().from()));
  }

  /** A shared agent that was restarted may serve its next run for as long as its service lives. */
  private static boolean hasSucceeded(Start start, boolean restarted) {
    return start.current()
        ? restarted && start.reportedError().isEmpty()
        : start.ending().isClean() && !start.end().orElseThrow().byCleanup();
  }

  /** Returns the IDs of a run's waits, including those in the history. */
  private Set<String> waitsOf(Scope run) {
    return journals(SyncSpaces.syncPoints(run)).map(JournalName::id).collect(Collectors.toSet());
  }

  private Stream<JournalName> journals(Space space) {
    StoreView view = listed().view();
    return Stream.concat(view.list(space).stream(), view.archived(space).stream()).distinct();
  }

  private Listed listed() {
    if (listed == null) {
      List<Space> all = jobs.spacesWithHistory();
      Listed found =
          new Listed(
              jobs.view().wholeWithHistory(),
              jobs.unsettled(all),
              new HashMap<>(),
              new HashMap<>());
      for (Space space : all) {
        Scope job = SyncSpaces.scopeOf(space);
        jobs.settled(job)
            .map(SettledJob::successes)
            .ifPresent(it -> {
              add(it.waits(), job, found.waits());
              add(it.agents(), job, found.agents());
            });
      }
      listed = found;
    }
    return listed;
  }

  private static void add(Map<String, Instant> times, Scope job, Map<String, List<Success>> byKey) {
    times.forEach((key, at) ->
        byKey.computeIfAbsent(key, any -> new ArrayList<>()).add(new Success(job, at)));
  }

  private static String key(JournalName name) {
    return key(new ScopedName(name.id(), SyncSpaces.scopeOf(name.space())));
  }

  private static String key(ScopedName name) {
    return name.scope().shortName(name.id());
  }
}
