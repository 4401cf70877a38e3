package io.agentsync.internal.inspect.health;

import io.agentsync.internal.diagnosis.rules.Present;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.evidence.WholeRegistry;
import io.agentsync.internal.history.Instants;
import io.agentsync.internal.inspect.ArchivedWaits;
import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.SettledJob;
import io.agentsync.internal.inspect.cleanup.StoreCleanup;
import io.agentsync.internal.judge.JobFacts;
import io.agentsync.internal.judge.JobJudge;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.judge.Program;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.registry.Start;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.AgentTrouble;
import io.agentsync.model.report.AgentTrouble.Concern;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the agents that have failed, died or stopped responding, and asks the judge which of them
 * fail their job or run. It uses what an {@link Examination} has read, so a healthy store costs no
 * further reads. An instance serves one report.
 */
final class TroubledAgents {

  private final StoreView store;
  private final TimeSource time;
  private final Scope covered;
  private final JobIndex jobs;
  private final List<AgentTrouble> ofJobs = new ArrayList<>();
  private final Map<String, Instant> lastFailedRuns = new HashMap<>();

  private final List<AgentTrouble> loops = new ArrayList<>();

  /** The current waits of the runs that have troubled agents. */
  private final Map<Scope, List<Subject>> waitsOfRuns = new HashMap<>();

  /** When each worker was last seen in an abandoned gather outside jobs, which no one needs. */
  private final Map<String, Instant> abandoned = new HashMap<>();

  TroubledAgents(StoreView store, TimeSource time, JobIndex jobs) {
    this.store = store;
    this.time = time;
    this.covered = jobs.covered();
    this.jobs = jobs;
  }

  /** Takes the waits of one job or run, or those outside them. */
  void add(Examined read) {
    Scope scope = SyncSpaces.scopeOf(read.space());
    List<Biography> agents = read.diagnoser().unfinishedAgents(scope);
    List<Biography> troubled = troubled(agents);
    if (scope.isJob()) {
      if (!troubled.isEmpty() || agents.stream().anyMatch(Program::mayHaveFailed)) {
        addJob(troubled, read.diagnoser().verdict(scope));
      }
      if (jobs.cancellation(scope).isEmpty()) {
        agents.stream().filter(TroubledAgents::isSupervised).forEach(this::noteLoop);
        agents.stream()
            .filter(it -> it.name().equals(Programs.AGENT))
            .findFirst()
            .flatMap(VanishedFailures::lastFailureOf)
            .ifPresent(at -> lastFailedRuns.put(scope.id(), at));
      }
      return;
    }
    read.subjects()
        .forEach(it ->
            it.gather()
                .filter(gather -> gather.queries().abandoned())
                .ifPresent(this::noteWorkers));
    if (!troubled.isEmpty()) {
      waitsOfRuns.put(scope, read.subjects());
    }
  }

  /** Takes the agents of a settled job. */
  void addKnown(SettledJob.Troubles job) {
    ofJobs.addAll(job.agents());
    lastFailedRuns.putAll(job.lastFailedRuns());
  }

  /** Returns what tells {@link VanishedFailures} which jobs to read. */
  Map<String, Instant> lastFailedRuns() {
    return lastFailedRuns;
  }

  private static List<Biography> troubled(List<Biography> agents) {
    return agents.stream().filter(it -> it.ending().needsAttention()).toList();
  }

  /**
   * A job's workers and its program have their own rules, and an agent that is down fails its job.
   */
  private static boolean isSupervised(Biography agent) {
    return agent.ending() instanceof Ending.Running
        && agent.latest().gather().isEmpty()
        && !Programs.standsForProgram(agent.name());
  }

  private void noteLoop(Biography agent) {
    Instant now = time.now().wall();
    List<Start> crashes = CrashLoops.of(agent, now);
    if (!crashes.isEmpty()) {
      loops.add(AgentTroubles.ofLoop(agent, crashes, now));
    }
  }

  private void noteWorkers(Gather gather) {
    gather
        .queries()
        .workersSeen()
        .forEach((worker, at) -> {
          if (!gather.hasCountedSuccess(worker)) {
            abandoned.merge(worker, at.wall(), Instants::later);
          }
        });
  }

  private void addJob(List<Biography> troubled, JobVerdict verdict) {
    Map<String, Concern> concerns = new HashMap<>();
    verdict.failed().forEach(it -> concerns.put(it.name(), Concern.FAILS_ITS_JOB));
    verdict.working().forEach(it -> concerns.put(it.name(), Concern.UNHEALTHY));
    Program program = verdict.program().filter(Program::hasFailed).orElse(null);
    if (program != null) {
      ofJobs.add(
          AgentTroubles.ofProgram(
              program, verdict.leftBehind(), concerns.getOrDefault(Programs.AGENT, Concern.NONE)));
    }
    troubled.stream()
        .filter(it -> program == null || !it.name().equals(Programs.AGENT))
        .forEach(
            it -> ofJobs.add(AgentTroubles.of(it, concerns.getOrDefault(it.name(), Concern.NONE))));
  }

  private JobVerdict judge(Scope scope, List<Subject> waits, List<Biography> agents) {
    boolean canceled = jobs.cancellation(scope).isPresent();
    // The diagnosis reports the gathers that have lost their lead, so no session is read here.
    List<JobWait> judged =
        waits.stream().map(it -> it.forJudge(canceled, time.now(), session -> false)).toList();
    return JobJudge.judge(new JobFacts(canceled, false, judged, agents));
  }

  /** Returns the agents that all runs share, followed by the agents of jobs, except for some. */
  List<AgentTrouble> finish(Examination examination, Predicate<AgentTrouble> reportedElsewhere) {
    List<AgentTrouble> all =
        new ArrayList<>(covered.isJob() ? List.of() : ofShared(examination.sharedAgents().whole()));
    all.addAll(ofJobs);
    all.removeIf(reportedElsewhere);
    Set<ScopedName> reported =
        all.stream()
            .filter(it -> it.concern() != Concern.NONE)
            .map(AgentTrouble::name)
            .collect(Collectors.toSet());
    loops.stream().filter(it -> !reported.contains(it.name())).forEach(all::add);
    return all;
  }

  private List<AgentTrouble> ofShared(WholeRegistry registry) {
    Map<String, Biography> latest = new TreeMap<>();
    registry.scopes().stream()
        .flatMap(it -> registry.unfinishedIn(it).stream())
        .forEach(it ->
            latest.merge(
                it.name(),
                it,
                BinaryOperator.maxBy(Comparator.comparing(part -> part.latest().from()))));
    latest.values().forEach(this::noteLoop);
    Set<String> failedBlocks = failedBlocks(latest.values());

    Map<Scope, List<Biography>> shared = new HashMap<>();
    registry.scopes().forEach(it -> shared.put(it, troubled(registry.unfinishedIn(it))));
    Map<Scope, Set<String>> failed = failuresOfRuns(shared);
    return shared.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparing(Biography::name).thenComparing(Biography::lastSign))
        .map(it ->
            AgentTroubles.of(
                it,
                failedBlocks.contains(it.name()) && it.scope().run().isEmpty()
                    ? Concern.UNHEALTHY
                    : concernOfShared(it, failed.getOrDefault(it.scope(), Set.of()))))
        .toList();
  }

  /** Returns the blocks outside runs that have thrown, and for which no gather answers. */
  private Set<String> failedBlocks(Collection<Biography> agents) {
    List<Subject> gathers =
        waitsOfRuns.getOrDefault(Scope.NONE, List.of()).stream()
            .filter(it -> it.gather().isPresent())
            .toList();
    List<Biography> thrown =
        agents.stream()
            .filter(it -> it.scope().run().isEmpty() && it.latest().gather().isEmpty())
            .filter(it -> it.latest().thrown().isPresent() && it.ending().isFailure())
            .toList();
    return judge(Scope.NONE, gathers, thrown).failed().stream()
        .map(Biography::name)
        .collect(Collectors.toSet());
  }

  /** A shared agent that stays registered is a problem, whatever its run has made of it. */
  private Concern concernOfShared(Biography agent, Set<String> failed) {
    if (failed.contains(agent.name())) {
      return Concern.FAILS_ITS_JOB;
    }
    Instant notNeeded = abandoned.getOrDefault(agent.name(), Instant.MIN);
    return agent.info().filter(it -> Present.hasStartedSince(notNeeded, it)).isPresent()
        ? Concern.UNHEALTHY
        : Concern.NONE;
  }

  /** Reads the history only for the runs whose current waits leave a failure unanswered. */
  private Map<Scope, Set<String>> failuresOfRuns(Map<Scope, List<Biography>> agents) {
    Map<Scope, Set<String>> failed = new HashMap<>();
    Map<Scope, Set<JournalName>> archived = new HashMap<>();
    agents.forEach((run, own) -> {
      if (run.run().isPresent() && (covered.run().isEmpty() || covered.equals(run))) {
        List<Subject> waits = waitsOfRuns.getOrDefault(run, List.of());
        Set<String> names = failuresOfRun(run, waits, own);
        failed.put(run, names);
        if (!names.isEmpty() && waitsOfRuns.containsKey(run)) {
          archived.put(run, ArchivedWaits.besides(waits, run, store));
        }
      }
    });
    archived.values().removeIf(Set::isEmpty);
    StoreView history =
        store.prefetchWithHistory(archived.values().stream().flatMap(Set::stream).toList());
    archived.forEach((run, names) -> {
      // The statistics report the journals in the history that cannot be read.
      List<Subject> waits = ArchivedWaits.read(names, history, time.now(), problem -> {});
      // Whoever has cleaned up a failed wait has dismissed the failure of its run.
      boolean dismissed = !waits.stream().allMatch(Subject::hasSucceeded);
      waits.addAll(waitsOfRuns.getOrDefault(run, List.of()));
      failed.put(
          run,
          dismissed ? Set.of() : failuresOfRun(run, waits, agents.getOrDefault(run, List.of())));
    });
    return failed;
  }

  /** An agent's journal may outlast the history of the wait that has answered for it. */
  private Set<String> failuresOfRun(Scope run, List<Subject> waits, List<Biography> agents) {
    Set<String> ids = waits.stream().map(it -> it.name().id()).collect(Collectors.toSet());
    Instant oldest = time.now().wall().minus(StoreCleanup.HISTORY_AGE);
    return judge(run, waits, agents).failed().stream()
        .filter(it ->
            it.info().isPresent()
                || (it.lastSign().isAfter(oldest)
                    && it.latest().gather().stream().allMatch(ids::contains)))
        .map(Biography::name)
        .collect(Collectors.toSet());
  }
}
