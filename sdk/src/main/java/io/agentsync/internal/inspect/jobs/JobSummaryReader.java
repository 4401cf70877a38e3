package io.agentsync.internal.inspect.jobs;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.diagnosis.CauseRanking;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.AgentReader.Omitted;
import io.agentsync.internal.inspect.Examination;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.JobIndex;
import io.agentsync.internal.inspect.jobs.JobFactsReader.Job;
import io.agentsync.internal.inspect.jobs.JobSummarizer.Note;
import io.agentsync.internal.judge.JobVerdict;
import io.agentsync.internal.judge.JobWait;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.CauseKind;
import io.agentsync.model.JobStatus;
import io.agentsync.model.JobStatus.Outcome;
import io.agentsync.model.JobStatus.Stage;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobOutcome;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.JobSummary.Why;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sums up the jobs and runs of a store, including those that a cleanup has moved to the history.
 * Most jobs are good, so it diagnoses only the others. An instance serves one report.
 */
public final class JobSummaryReader {

  private final TimeSource time;
  private final Audience audience;
  private final Scope covered;
  private final JobIndex jobs;

  private final Set<Problem> problems = new LinkedHashSet<>();
  private final List<JobSummary> found = new ArrayList<>();
  private final List<Explanation> outside = new ArrayList<>();

  /** Creates a reader for one job or run, or for the whole store. */
  public JobSummaryReader(JobIndex jobs, TimeSource time, Audience audience) {
    this.time = time;
    this.audience = audience;
    this.covered = jobs.covered();
    this.jobs = jobs.withHistory();
  }

  /** Returns the jobs that are running, or have ended at or after a time. */
  public JobList read(Instant since) {
    Set<String> recent = new LinkedHashSet<>(jobs.current());
    Map<String, Instant> moves = jobs.moves(problems::add);
    // A job is moved to the history after its end.
    moves.forEach((id, at) -> {
      if (!at.isBefore(since)) {
        recent.add(id);
      }
    });
    jobs.include(recent);
    Set<Scope> known = new LinkedHashSet<>();
    jobs.runs().forEach(it -> known.add(SyncSpaces.scopeOf(it)));
    jobs.current().forEach(id -> known.add(Scope.ofJob(id)));
    moves.keySet().forEach(id -> known.add(Scope.ofJob(id)));
    StoreView store = jobs.view().whole();
    JobFactsReader reader = new JobFactsReader(store, time, jobs, problems::add);
    Map<Scope, List<Biography>> ofRuns =
        new JobAgentReader(store, time)
            .readAll(
                covered.isJob() ? List.of() : List.of(Scope.NONE), Omitted.NONE, problems::add);
    known.addAll(ofRuns.keySet());
    List<Scope> wanted =
        covered.run().isPresent()
            ? List.of(covered)
            : known.stream().filter(it -> it.job().map(recent::contains).orElse(true)).toList();
    wanted.forEach(scope ->
        jobs.settled(scope).flatMap(it -> it.outline().summary()).ifPresent(this::addSettled));

    Map<Space, Job> unclear = new LinkedHashMap<>();
    reader.read(
        wanted.stream().filter(it -> jobs.settled(it).isEmpty()).toList(),
        ofRuns,
        job -> {
          if (job.waits().stream().allMatch(JobSummaryReader::isGood)) {
            add(job, List.of(), reader);
          } else {
            unclear.put(SyncSpaces.syncPoints(job.scope()), job);
          }
        });
    diagnose(unclear, store, reader);

    found.removeIf(it -> it.ended().orElse(since).isBefore(since));
    known.remove(Scope.NONE);
    return new JobList(found, List.copyOf(known), List.copyOf(outside), List.copyOf(problems));
  }

  /** Returns how the job stands that this reader covers; empty if nothing has happened in it. */
  public Optional<JobStatus> status() {
    StoreView store = jobs.view().whole();
    JobFactsReader reader = new JobFactsReader(store, time, jobs, problems::add);
    List<Job> read = new ArrayList<>();
    reader.read(List.of(covered), Map.of(), read::add);
    Job job = read.get(0);
    if (job.waits().stream().allMatch(JobSummaryReader::isGood)) {
      add(job, List.of(), reader);
    } else {
      diagnose(Map.of(SyncSpaces.syncPoints(covered), job), store, reader);
    }
    for (Problem problem : problems) {
      if (!problem.unused()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
    return found.stream().findFirst().map(it -> statusOf(it, job.waits()));
  }

  private static boolean isGood(Subject wait) {
    return wait.hasSucceeded()
        && wait.status().outcome().equals(Optional.of(SyncOutcome.COMPLETED));
  }

  private void diagnose(Map<Space, Job> unclear, StoreView store, JobFactsReader reader) {
    new Examination(store, time, jobs, reader.formerWorkers(), reader::readWaits)
        .examine(
            List.copyOf(unclear.keySet()),
            read -> {
              Job job = Objects.requireNonNull(unclear.get(read.space()));
              add(job, notes(job, read), reader);
              if (job.scope().run().isEmpty()) {
                read.causes().stream()
                    .filter(it -> it.urgent() && !it.over())
                    .forEach(it -> outside.add(it.to(audience)));
              }
            });
  }

  private List<Note> notes(Job job, Examined read) {
    List<Note> notes = new ArrayList<>();
    JobVerdict verdict = job.verdict();
    // A failure that the program has handled is still the reason for a partial outcome.
    Stream<JobWait> harmless =
        verdict.harmless().stream()
            .filter(it -> verdict.outcome() != JobOutcome.PARTIAL || !it.isHandled());
    Set<String> calledOff =
        ids(
            Stream.of(
                    job.facts().waits().stream().filter(it -> it.status().calledOff()),
                    harmless,
                    verdict.leftBehind().stream())
                .flatMap(it -> it));
    Set<String> withoutLead = ids(verdict.withoutLead().stream());
    List<Subject> waits =
        read.subjects().stream()
            .map(Subject::decisive)
            .filter(it -> !isGood(it) && !calledOff.contains(it.name().id()))
            .sorted(Comparator.comparing(it -> it.status().endedAt().orElse(Instant.MAX)))
            .toList();
    // The first failure of a job tends to explain the later ones.
    for (Subject wait : waits) {
      wait.newest()
          .flatMap(it -> read.diagnoser().failure(wait.name(), it, wait.past()))
          .ifPresent(it -> notes.add(note(it.explanation(), Optional.empty())));
    }
    for (Explanation each : CauseRanking.worstFirst(read.causes(), time.now().wall())) {
      // Damage is reported as a problem, and does not change how a job has ended.
      if ((each.isFailure() && withoutLead.contains(each.syncId()))
          || waits.stream()
              .anyMatch(it ->
                  each.concerns(it.status())
                      && (each.kind() != CauseKind.DAMAGED || it.status().open()))) {
        Optional<Why> death =
            waits.stream()
                .filter(it -> it.status().open() && each.concerns(it.status()))
                .flatMap(it -> read.diagnoser().describe(it, audience).death().stream())
                .findFirst()
                .map(Why::of);
        notes.add(note(each, death));
      }
    }
    for (Subject wait : waits) {
      if (wait.status().open()) {
        notes.addAll(findings(read, wait));
      }
    }
    return notes;
  }

  private static Set<String> ids(Stream<JobWait> waits) {
    return waits.map(JobWait::id).collect(Collectors.toSet());
  }

  private List<Note> findings(Examined read, Subject wait) {
    List<Explanation> own =
        read.causes().stream().filter(it -> it.concerns(wait.status())).toList();
    return read.diagnoser().diagnose(wait, own, false, audience).unexplained().stream()
        .filter(it -> it.severity() != Severity.INFO)
        .map(it ->
            new Note(
                Optional.of(wait.name().id()),
                false,
                Why.of(wait.scope(), it.severity(), it.message(), it.agents())))
        .toList();
  }

  private static Note note(Explanation found, Optional<Why> death) {
    return new Note(Optional.of(found.syncId()), found.over(), Why.of(found), death);
  }

  private void addSettled(JobSummary job) {
    found.add(
        new JobSummary(
            job.scope(),
            job.outcome(),
            jobs.isCleanedUp(job.scope()),
            job.started(),
            job.rerunAt(),
            job.ended(),
            job.at(),
            job.why(),
            job.shownWhy()));
  }

  private void add(Job job, List<Note> notes, JobFactsReader reader) {
    if (job.scope().run().isEmpty()) {
      return;
    }
    boolean cleanedUp =
        job.scope().isJob()
            ? job.facts().cleanedUp()
            : !job.waits().isEmpty()
                && job.waits().stream().allMatch(it -> reader.isArchived(it.name()))
                && job.verdict().working().isEmpty();
    new JobSummarizer(job, cleanedUp, jobs.cancellation(job.scope()).map(CanceledJob::by), notes)
        .summary()
        .ifPresent(found::add);
  }

  /** Turns the summary of a job into what an application gets. */
  private static JobStatus statusOf(JobSummary job, List<Subject> waits) {
    Outcome outcome =
        switch (job.outcome()) {
          case RUNNING -> Outcome.RUNNING;
          case GOOD -> Outcome.COMPLETED;
          case PARTIAL -> Outcome.PARTIAL;
          case FAILED -> Outcome.FAILED;
          case CANCELED -> Outcome.CANCELED;
          case ABANDONED -> Outcome.ABANDONED;
        };
    List<Stage> stages =
        waits.stream()
            .filter(it -> it.decisive().gather().filter(gather -> !gather.isUnused()).isPresent())
            .sorted(
                Comparator.comparing(
                    it -> it.gather().orElseThrow().queries().firstOpenedAt().wall()))
            .map(it -> stage(it.name().id(), it.decisive().gather().orElseThrow()))
            .toList();
    return new JobStatus(
        job.id(), outcome, job.shownWhy().map(it -> it.message().toString()), stages);
  }

  /** An attempt without a lead has the workers of the last one that had a lead. */
  private static Stage stage(String id, Gather attempt) {
    Gather led = attempt.lastLed().orElse(attempt);
    Set<String> workers = led.spec().required();
    int done = (int) attempt.succeeded().stream().filter(workers::contains).count();
    return new Stage(
        id,
        led.plan().map(GatherPlan::size).orElse(workers.size()),
        done,
        attempt.failedWorkers().size());
  }
}
