package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.inspect.FormerWorkers;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.jobs.JobAgentReader.Read;
import io.agentsync.internal.judge.JobFacts;
import io.agentsync.internal.judge.JobJudge;
import io.agentsync.internal.judge.JobTeams;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.judge.LatestRun;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.SignsOfLife;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Moment;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory.Usual;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Estimates how long a job usually takes, as the median of a few jobs that have succeeded in one
 * run, with the same waits and between half and twice as many agents. It reads a bounded number of
 * jobs, however many there are.
 */
record UsualTime(
    StoreView store, JobAgentReader registry, StoryWaits own, JobOutcome outcome, Moment now) {
  private static final int MOST_CANDIDATES = 40;
  private static final int FEWEST = 3;
  private static final int MOST = 9;

  /** Large jobs get a smaller sample. */
  private static final int MOST_AGENTS = 600;

  Optional<Usual> find() {
    if (own.newest().isEmpty()) {
      return Optional.empty();
    }
    int wanted = Math.max(FEWEST, Math.min(MOST, MOST_AGENTS / Math.max(1, own.agents().size())));
    List<Duration> times =
        candidates().stream()
            .flatMap(it -> timeIfReadable(it).stream())
            .limit(wanted)
            .sorted()
            .toList();
    // This decides alarms, so it takes the longer of two middle times, unlike Percentiles.
    return times.size() < FEWEST
        ? Optional.empty()
        : Optional.of(new Usual(times.get(times.size() / 2), times.size()));
  }

  /** Prefers neighboring names, which often share a prefix or a date. */
  private List<Scope> candidates() {
    Scope scope = own.scope();
    List<Scope> all =
        scope.isJob() ? JobJournals.current(store).stream().map(Scope::ofJob).toList() : List.of();
    if (all.size() <= MOST_CANDIDATES) {
      all = JobIndex.allScopes(store, scope.isJob());
    }
    int found = Collections.binarySearch(all, scope, Comparator.comparing(Scope::id));
    int middle = found < 0 ? -found - 1 : found;
    // Of agents that many runs share, only a part of the history has been read.
    Stream<Scope> sameAgents =
        scope.isJob() ? Stream.of() : registry.runs().stream().limit(MOST_CANDIDATES / 2);
    Stream<Scope> neighbors =
        IntStream.range(
                Math.max(0, middle - MOST_CANDIDATES),
                Math.min(all.size(), middle + MOST_CANDIDATES))
            .boxed()
            .sorted(Comparator.comparingInt(i -> Math.abs(i - middle)))
            .map(all::get);
    return Stream.concat(sameAgents, neighbors)
        .filter(it -> !it.equals(scope))
        .distinct()
        .limit(MOST_CANDIDATES)
        .toList();
  }

  private Optional<Duration> timeIfReadable(Scope other) {
    try {
      return time(other);
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException unreadable) {
      // The reports that cover that job say so.
      return Optional.empty();
    }
  }

  private Optional<Duration> time(Scope other) {
    List<JournalName> names = StoryWaits.names(store, other);
    Set<String> ids = ids(other, names);
    Set<String> ownIds = ids(own.scope(), own.all().keySet());
    if (!(isSuccess(outcome) ? ids.equals(ownIds) : ids.containsAll(ownIds))) {
      return Optional.empty();
    }
    StoryWaits waits =
        StoryWaits.read(store, other, names, SyncPointJournals.WITHOUT_PAYLOADS, now);
    Set<String> agents = waits.agents();
    int size = own.agents().size();
    NavigableSet<Instant> times = waits.times();
    if (times.isEmpty()
        || agents.size() > 2 * size
        || size > 2 * agents.size()
        || !waits.newest().stream().allMatch(UsualTime::allowsSuccess)) {
      return Optional.empty();
    }
    Instant first = times.first();
    List<JobWait> judged =
        waits.newest().stream().map(it -> it.forJudge(false, now, session -> false)).toList();
    JobTeams teams = new JobTeams(judged);
    List<Biography> parts = new ArrayList<>();
    for (Map.Entry<JournalName, Read> each :
        registry.search(other, agents, Instant.MAX, FormerWorkers.in(waits.newest())).entrySet()) {
      String name = each.getKey().id();
      Read read = each.getValue();
      if (agents.contains(name) && read.since().isAfter(first)) {
        return Optional.empty();
      }
      // Dead or alive, an agent that is still registered rules the job out, so its session is not
      // read.
      Optional<AgentInfo> info =
          read.agent().registration().map(it -> it.info(name, SignsOfLife.NO_SESSION, now));
      StoryAgent agent =
          StoryAgent.of(read.with(read.agent().with(info)), other, false, List.of(), List.of());
      agent.part().ifPresent(parts::add);
      agent.times(teams).forEach(times::add);
    }

    JobFacts facts = new JobFacts(false, false, judged, parts);
    // Neither all runs of a job together nor a replay say how long its work takes.
    return isSuccess(JobJudge.judge(facts).outcome()) && LatestRun.of(facts).isEmpty()
        ? Optional.of(Duration.between(times.first(), times.last()))
        : Optional.empty();
  }

  private static boolean allowsSuccess(Subject wait) {
    return wait.status().state() == SyncState.COMPLETED
        || wait.newest().filter(Generation::isOnlyDeclared).isPresent();
  }

  private static boolean isSuccess(JobOutcome outcome) {
    return outcome == JobOutcome.GOOD || outcome == JobOutcome.PARTIAL;
  }

  private static Set<String> ids(Scope scope, Collection<JournalName> waits) {
    return waits.stream().map(it -> scope.shortName(it.id())).collect(Collectors.toSet());
  }
}
