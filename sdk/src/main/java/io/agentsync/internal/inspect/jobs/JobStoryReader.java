package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.follow.ActivityJournals;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.follow.SyncPointJournals;
import io.agentsync.internal.history.AgentLane;
import io.agentsync.internal.history.CriticalPath;
import io.agentsync.internal.history.TeamRounds;
import io.agentsync.internal.inspect.FormerWorkers;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.Unreadable;
import io.agentsync.internal.inspect.jobs.JobAgentReader.Read;
import io.agentsync.internal.inspect.jobs.JobFactsReader.Job;
import io.agentsync.internal.judge.JobTeams;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.LatestRun;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.registry.ActivityRecord.Sampled;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.view.StoreView;
import io.agentsync.journal.JournalName;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.FanOutStage;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobStory;
import io.agentsync.model.report.JobStory.Member;
import io.agentsync.model.report.JobStory.Wait;
import io.agentsync.model.report.JobStory.Work;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the story of one job or run. Once a cleanup has removed a run's agents, their samples are
 * missing from it. This class serves one report, and is not thread-safe.
 */
public final class JobStoryReader {
  private final StoreView store;
  private final TimeSource time;
  private final Scope scope;
  private final JobAgentReader registry;

  public JobStoryReader(StoreView store, TimeSource time, Scope scope) {
    this.store = store;
    this.time = time;
    this.scope = scope;
    this.registry = new JobAgentReader(store, time);
  }

  /** Returns whether an agent was registered for the run, which may not have any wait. */
  public boolean hasAgents() {
    return registry.search(scope, Set.of(), Instant.MAX, Set.of()).values().stream()
        .anyMatch(this::hasWorkedHere);
  }

  /** Reads the story. Of the {@link FormerWorkers}, it reads only the wanted ones. */
  public JobStory read(Set<String> wanted) {
    StoryWaits waits =
        StoryWaits.read(
            store, scope, StoryWaits.names(store, scope), SyncPointJournals.KIND, time.now());
    List<Problem> problems = new ArrayList<>(waits.problems());
    List<StoryAgent> agents = agents(waits, wanted, problems);
    JobIndex jobs = new JobIndex(store, scope);
    Optional<Cancellation> canceled = jobs.cancellation(scope).map(CanceledJob::by);
    Job job =
        new JobFactsReader(store, time, jobs, problems::add)
            .judge(
                scope,
                waits.newest(),
                it -> waits.isArchived(store, it),
                agents.stream().flatMap(it -> it.part().stream()).toList());
    JobOutcome outcome = job.verdict().outcome();
    NavigableSet<Instant> times = waits.times();
    JobTeams teams = new JobTeams(job.facts().waits());
    agents.stream().flatMap(it -> it.times(teams)).forEach(times::add);
    if (outcome == JobOutcome.RUNNING || times.isEmpty()) {
      times.add(canceled.map(Cancellation::at).orElse(time.now().wall()));
    }
    Instant from = times.first();
    Instant to = times.last();
    List<Wait> explained = waits.explained(store, time, job, to);
    List<Member> members = members(agents, explained, job.verdict(), from, to);
    return new JobStory(
        scope,
        outcome,
        from,
        to,
        LatestRun.of(job.facts()),
        canceled,
        explained,
        members,
        new TeamRounds(members, explained, outcome, from, to).rounds(),
        new CriticalPath(members, explained).since(from),
        new UsualTime(store, registry, waits, outcome, time.now()).find(),
        problems);
  }

  private List<StoryAgent> agents(StoryWaits waits, Set<String> wanted, List<Problem> problems) {
    Set<String> named = waits.agents();
    Instant since =
        scope.isJob() ? Instant.EPOCH : waits.times().stream().findFirst().orElse(Instant.EPOCH);
    Set<JournalName> omitted = new HashSet<>(FormerWorkers.in(waits.newest()));
    omitted.removeIf(it -> wanted.contains(it.id()));
    Map<JournalName, Read> found = registry.search(scope, named, since, omitted);
    found
        .entrySet()
        .removeIf(it ->
            !scope.isJob() && !named.contains(it.getKey().id()) && !hasWorkedHere(it.getValue()));
    List<Read> probed = registry.probe(found.values());
    StoreView batch =
        store.prefetch(
            found.keySet().stream()
                .filter(it -> !omitted.contains(it))
                .map(it -> ActivityJournals.in(scope).journal(it.id()))
                .toList());
    Map<String, List<Instant>> arrivals = waits.arrivalsAtPhases();
    SignsOfLifeReader sessions = new SignsOfLifeReader(store);
    if (!store.onOneMachine()) {
      sessions.prefetchAgents(found.values().stream().flatMap(this::replaced).toList());
    }
    List<StoryAgent> agents = new ArrayList<>();
    for (Read read : probed) {
      String name = read.agent().name();
      problems.addAll(read.problems());
      List<Instant> signs = new ArrayList<>(arrivals.getOrDefault(name, List.of()));
      replaced(read).forEach(it -> signs.add(sessions.of(name, it).lastSeen(it).wall()));
      List<Sampled> samples = new ArrayList<>();
      if (!omitted.contains(AgentJournals.of(scope, name))) {
        Unreadable.attempt(problems, () -> samples.addAll(samples(batch, name)));
      }
      agents.add(StoryAgent.of(read, scope, named.contains(name), samples, signs));
    }
    return agents;
  }

  /** Returns the last registrations of the earlier starts whose sessions have died here. */
  private Stream<Registration> replaced(Read read) {
    return read.agent().starts().stream()
        .filter(it ->
            !it.current() && it.ending() instanceof Ending.Died && it.last().session().isPresent())
        .filter(it -> scope.isJob() || it.run().equals(scope.run()))
        .map(Start::last);
  }

  private boolean hasWorkedHere(Read read) {
    return read.agent().starts().stream().anyMatch(it -> it.run().equals(scope.run()));
  }

  private List<Sampled> samples(StoreView batch, String agent) {
    return ActivityJournals.read(batch, scope, agent).stream()
        .filter(Sampled.class::isInstance)
        .map(Sampled.class::cast)
        .toList();
  }

  private static List<Member> members(
      List<StoryAgent> agents, List<Wait> waits, JobVerdict verdict, Instant from, Instant to) {
    Map<String, AgentLane> lanes = new HashMap<>();
    for (Wait wait : waits) {
      wait.stays().forEach(it -> lanes.computeIfAbsent(it.agent(), AgentLane::new).add(wait, it));
      // The program waits through the lead that the library has made for the stage.
      if (wait.point().stage().filter(FanOutStage::inProgram).isPresent()) {
        for (String program : List.of(Programs.AGENT, WorkerNames.ofBatch(wait.id()))) {
          wait.stays().forEach(it -> lanes.computeIfAbsent(program, AgentLane::new).add(wait, it));
        }
      }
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
              agent.faults(tries, verdict)));
    }
    members.sort(Comparator.comparing(it -> it.spans().isEmpty() ? to : it.spans().get(0).from()));
    return members;
  }
}
