package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.SignsOfLifeReader;
import io.agentsync.internal.inspect.ArchivedWaits;
import io.agentsync.internal.inspect.FormerWorkers;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.SubjectReader;
import io.agentsync.internal.inspect.SubjectReader.InSpace;
import io.agentsync.internal.judge.JobFacts;
import io.agentsync.internal.judge.JobJudge;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.judge.Program;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Problem;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the facts by which jobs and runs are judged, many at a time. An instance serves one report,
 * and is not thread-safe.
 */
final class JobFactsReader {

  /** Bounds the number of jobs whose waits are in memory at the same time. */
  private static final int AT_ONCE = 4096;

  private final StoreView store;
  private final TimeSource time;
  private final JobIndex jobs;
  private final SubjectReader subjects;
  private final Consumer<Problem> problems;
  private final Set<JournalName> archived = new HashSet<>();

  /** A job or run, with the waits from which its facts were made. */
  record Job(Scope scope, List<Subject> waits, JobFacts facts, JobVerdict verdict) {}

  JobFactsReader(StoreView store, TimeSource time, JobIndex jobs, Consumer<Problem> problems) {
    this.store = store;
    this.time = time;
    this.jobs = jobs;
    this.subjects = new SubjectReader(time);
    this.problems = problems;
  }

  /**
   * Reads and judges jobs and runs.
   *
   * @param ofRuns the agents of all runs, which share one registry
   */
  void read(List<Scope> scopes, Map<Scope, List<Biography>> ofRuns, Consumer<Job> each) {
    for (List<Scope> group : store.groups(scopes, AT_ONCE)) {
      // The agents come first, because a program that has ended has nothing to add to its waits.
      Map<Scope, List<Biography>> ofJobs =
          new JobAgentReader(store, time)
              .readAll(group.stream().filter(Scope::isJob).toList(), formerWorkers(), problems);
      List<InSpace> waits = readWaits(store, group.stream().map(SyncSpaces::syncPoints).toList());
      SignsOfLifeReader sessions =
          sessionsOf(
              waits.stream().flatMap(it -> it.subjects().stream()),
              job -> ofJobs.getOrDefault(job, List.of()));
      for (InSpace read : waits) {
        Scope scope = SyncSpaces.scopeOf(read.space());
        List<Biography> agents = (scope.isJob() ? ofJobs : ofRuns).getOrDefault(scope, List.of());
        each.accept(judge(scope, read.subjects(), archived::contains, agents, sessions));
      }
    }
  }

  /**
   * Judges a job or run whose waits and agents have been read.
   *
   * @param isArchived tests whether a cleanup has moved a wait of a run to the history
   */
  Job judge(
      Scope scope, List<Subject> waits, Predicate<JournalName> isArchived, List<Biography> agents) {
    return judge(scope, waits, isArchived, agents, sessionsOf(waits.stream(), any -> agents));
  }

  private Job judge(
      Scope scope,
      List<Subject> waits,
      Predicate<JournalName> isArchived,
      List<Biography> agents,
      SignsOfLifeReader sessions) {
    boolean canceled = jobs.cancellation(scope).isPresent();
    List<JobWait> judged = new ArrayList<>();
    for (Subject wait : waits) {
      JobWait it = wait.forJudge(canceled, time.now(), sessions.ofArrivals()::isDead);
      judged.add(it.with(afterCleanup(it.status(), () -> isArchived.test(wait.name()))));
    }
    JobFacts facts = new JobFacts(canceled, jobs.isCleanedUp(scope), judged, agents);
    return new Job(scope, waits, facts, JobJudge.judge(facts));
  }

  /** A lead need not be registered, so its death may show only in its session (G-15). */
  private SignsOfLifeReader sessionsOf(
      Stream<Subject> waits, Function<Scope, List<Biography>> agents) {
    SignsOfLifeReader sessions = new SignsOfLifeReader(store);
    sessions.prefetch(
        waits
            .<Generation>flatMap(it ->
                it.status().open()
                        && agents.apply(it.scope()).stream().anyMatch(Program::mayHaveFailed)
                    ? it.newest().stream()
                    : it.awaitingCollection().stream())
            .flatMap(it -> it.claims().stream())
            .flatMap(it -> it.session().stream())
            .toList());
    return sessions;
  }

  /**
   * A cleanup aborts the open gathers of a run in order to remove them, which is no new failure.
   */
  static WaitStatus afterCleanup(WaitStatus wait, BooleanSupplier archived) {
    return (wait.status().open() || wait.status().actor().equals(Optional.of(End.BY_CLEANUP)))
            && archived.getAsBoolean()
        ? new WaitStatus(
            wait.status(),
            wait.gather(),
            wait.excuses(),
            wait.absences(),
            wait.scope(),
            Standing.ABANDONED,
            Set.of(),
            false,
            wait.stage(),
            Optional.empty(),
            wait.setbacks(),
            wait.phase(),
            wait.team(),
            wait.sleeps(),
            wait.desertion(),
            wait.withdrawals(),
            wait.workers())
        : wait;
  }

  /** Reads the waits of some spaces, including the archived waits of runs. */
  List<InSpace> readWaits(StoreView view, List<Space> spaces) {
    List<InSpace> all = new ArrayList<>();
    for (InSpace read : subjects.read(view, spaces, true)) {
      List<Subject> waits = new ArrayList<>(read.subjects());
      if (!read.space().inJob() && read.space().run().isPresent()) {
        Set<JournalName> names =
            ArchivedWaits.besides(waits, SyncSpaces.scopeOf(read.space()), view);
        archived.addAll(names);
        waits.addAll(ArchivedWaits.read(names, view, time.now(), problems));
      }
      read.problems().forEach(problems);
      waits.forEach(it -> it.problems().forEach(problems));
      all.add(new InSpace(read.space(), waits, read.problems()));
    }
    return all;
  }

  FormerWorkers formerWorkers() {
    return new FormerWorkers(subjects, store);
  }

  /** Returns whether a wait that has been read is in the history. */
  boolean isArchived(JournalName wait) {
    return archived.contains(wait);
  }
}
