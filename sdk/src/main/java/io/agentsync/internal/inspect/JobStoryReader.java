package io.agentsync.internal.inspect;

import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.history.AgentLane;
import io.agentsync.internal.history.CriticalPath;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.view.StoreView;
import io.agentsync.model.AgentInfo;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Member;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the story of one job or run. This class serves one report, and is not thread-safe. */
public final class JobStoryReader {
  private final StoreView store;
  private final TimeSource time;
  private final Scope scope;
  private final AgentStints stints;

  public JobStoryReader(StoreView store, TimeSource time, Scope scope) {
    this.store = store;
    this.time = time;
    this.scope = scope;
    this.stints = new AgentStints(store);
  }

  /** Returns whether an agent was registered for the run, which may not have any wait. */
  public boolean hasAgents() {
    return stints.read(scope, Set.of(), Instant.MAX).values().stream()
        .flatMap(it -> it.stints().stream())
        .anyMatch(it -> it.run().equals(scope.run()));
  }

  public JobStory read() {
    StoryWaits waits =
        StoryWaits.read(
            store, scope, StoryWaits.names(store, scope), SyncPointJournals.KIND, time.now());
    List<Problem> problems = new ArrayList<>(waits.problems());
    List<StoryAgent> agents = withPresent(agents(waits, problems), problems);
    Optional<Cancellation> canceled =
        scope.job().flatMap(id -> JobJournals.cancellation(store, id));
    JobOutcome outcome = outcome(waits, agents, canceled.isPresent());
    NavigableSet<Instant> times = waits.times();
    agents.stream().flatMap(StoryAgent::times).forEach(times::add);
    if (outcome == JobOutcome.RUNNING || times.isEmpty()) {
      times.add(canceled.map(Cancellation::at).orElse(time.now().wall()));
    }
    Instant from = times.first();
    Instant to = times.last();
    List<Wait> explained = waits.explained(store, time, canceled.isPresent(), to);
    List<Member> members = members(agents, explained, from, to);
    return new JobStory(
        scope,
        outcome,
        from,
        to,
        canceled,
        explained,
        members,
        new CriticalPath(members, explained).since(from),
        new UsualTime(store, stints, waits, outcome, time.now()).find(),
        problems);
  }

  private List<StoryAgent> agents(StoryWaits waits, List<Problem> problems) {
    Set<String> named = waits.agents();
    Instant since =
        scope.isJob() ? Instant.EPOCH : waits.times().stream().findFirst().orElse(Instant.EPOCH);
    List<StoryAgent> agents = new ArrayList<>();
    stints
        .read(scope, named, since)
        .forEach(
            (name, read) -> {
              StoryAgent agent = StoryAgent.of(name, read.stints(), scope, named.contains(name));
              if (scope.isJob() || named.contains(name) || !agent.own().isEmpty()) {
                agents.add(agent);
                problems.addAll(read.problems());
              }
            });
    return agents;
  }

  /** Adds the liveness and the samples of each agent. */
  private List<StoryAgent> withPresent(List<StoryAgent> agents, List<Problem> problems) {
    Map<String, Registration> standing = new HashMap<>();
    agents.forEach(agent -> agent.registration().ifPresent(it -> standing.put(agent.name(), it)));
    Map<String, AgentInfo> infos =
        new AgentReader(store, time, scope).infos(standing, new SignsOfLifeReader(store));
    StoreView batch =
        store.prefetch(
            agents.stream().map(it -> ActivityJournals.in(scope).journal(it.name())).toList());
    return agents.stream()
        .map(
            it ->
                it.with(
                    Optional.ofNullable(infos.get(it.name())), samples(batch, it.name(), problems)))
        .toList();
  }

  private List<Sampled> samples(StoreView batch, String agent, List<Problem> problems) {
    try {
      return ActivityJournals.read(batch, scope, agent).stream()
          .filter(Sampled.class::isInstance)
          .map(Sampled.class::cast)
          .toList();
    } catch (StoreUnreachableException e) {
      throw e;
    } catch (StoreException e) {
      problems.add(new Problem(e.place(), e.reason()));
      return List.of();
    }
  }

  private JobOutcome outcome(StoryWaits waits, List<StoryAgent> agents, boolean canceled) {
    List<WaitStatus> statuses = waits.statuses(store, canceled, time.now());
    List<StoryAgent> needed =
        agents.stream()
            .filter(it -> !JobFacts.isDealtWith(it.name(), it.working(), waits.newest(), statuses))
            .toList();
    boolean current = scope.job().map(id -> JobJournals.isCurrent(store, id)).orElse(true);
    JobOutcome.Agents standing = JobOutcome.Agents.ENDED;
    if (current && needed.stream().anyMatch(StoryAgent::working)) {
      standing = JobOutcome.Agents.WORKING;
    } else if (waits.hasDeadLead(store, time.now())
        || (needed.stream().anyMatch(StoryAgent::failed)
            && waits.newest().stream().noneMatch(JobFacts::isAbandoned))) {
      standing = JobOutcome.Agents.FAILED;
    }
    JobOutcome outcome = JobOutcome.of(statuses, canceled, standing);
    return !current && outcome == JobOutcome.RUNNING ? JobOutcome.ABANDONED : outcome;
  }

  private static List<Member> members(
      List<StoryAgent> agents, List<Wait> waits, Instant from, Instant to) {
    Map<String, AgentLane> lanes = new HashMap<>();
    for (Wait wait : waits) {
      wait.stays().forEach(it -> lanes.computeIfAbsent(it.agent(), AgentLane::new).add(wait, it));
    }
    Map<String, List<Work>> work =
        waits.stream()
            .flatMap(it -> it.work().stream())
            .collect(Collectors.groupingBy(Work::agent));
    List<Member> members = new ArrayList<>();
    for (StoryAgent agent : agents) {
      AgentLane lane = lanes.computeIfAbsent(agent.name(), AgentLane::new);
      List<Work> tries = work.getOrDefault(agent.name(), List.of());
      tries.forEach(lane::add);
      members.add(
          new Member(
              agent.name(),
              lane.spans(agent.steps(from, to, tries), agent.samples()),
              agent.faults(tries)));
    }
    members.sort(Comparator.comparing(it -> it.spans().isEmpty() ? to : it.spans().get(0).from()));
    return members;
  }
}
