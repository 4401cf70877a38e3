package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.JobFacts.Note;
import io.agentsync.internal.inspect.SubjectReader.InSpace;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JobRecord;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Problem;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.JobList;
import io.agentsync.model.report.JobSummary;
import io.agentsync.model.report.JobSummary.Why;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sums up the jobs and runs of a store, including those that a cleanup has moved to the history.
 * Most jobs are good, so it diagnoses only the others. An instance serves one report.
 */
public final class JobListReader {
  /** Bounds the number of jobs whose waits are in memory at the same time. */
  private static final int AT_ONCE = 4096;

  private final StoreView store;
  private final TimeSource time;
  private final Audience audience;
  private final Scope covered;
  private final KnownJobs jobs;
  private final SubjectReader subjects;
  private final Set<Problem> problems = new LinkedHashSet<>();
  private final Set<JournalName> archived = new HashSet<>();
  private final Map<Scope, Instant> moved = new HashMap<>();
  private final List<JobSummary> found = new ArrayList<>();
  private final List<Explanation> outside = new ArrayList<>();

  /** Creates a reader for one job or run, or for the whole store. */
  public JobListReader(StoreView store, TimeSource time, Audience audience, Scope covered) {
    this.store = store.whole();
    this.time = time;
    this.audience = audience;
    this.covered = covered;
    this.jobs = new KnownJobs(this.store, covered).withHistory();
    this.subjects = new SubjectReader(time);
  }

  /** Returns the jobs that are running, or have ended at or after a time. */
  public JobList read(Instant since) {
    Set<Scope> known = new LinkedHashSet<>();
    store.spaces(SyncSpaces.SYNC_POINTS).forEach(it -> known.add(SyncSpaces.scopeOf(it)));
    jobs.current().forEach(id -> known.add(Scope.ofJob(id)));
    readMoves();
    moved.keySet().removeIf(known::contains);
    known.addAll(moved.keySet());
    JobMembers ofRuns =
        new JobMembers(
            store, time, covered.isJob() ? List.of() : List.of(Scope.NONE), problems::add);
    known.addAll(ofRuns.scopes());

    List<Scope> wanted =
        covered.run().isPresent()
            ? List.of(covered)
            : known.stream().filter(it -> !moved.getOrDefault(it, since).isBefore(since)).toList();
    Map<Space, List<JobMembers.Member>> unclear = new LinkedHashMap<>();
    for (List<Scope> group : store.groups(wanted, AT_ONCE)) {
      List<InSpace> waits = readWaits(store, group.stream().map(SyncSpaces::syncPoints).toList());
      JobMembers ofJobs =
          new JobMembers(store, time, group.stream().filter(Scope::isJob).toList(), problems::add);
      for (InSpace read : waits) {
        Scope scope = SyncSpaces.scopeOf(read.space());
        List<JobMembers.Member> members = (scope.isJob() ? ofJobs : ofRuns).of(scope);
        if (read.subjects().stream().allMatch(JobListReader::isGood)) {
          add(scope, read.subjects(), members, List.of());
        } else {
          unclear.put(read.space(), members);
        }
      }
    }
    diagnose(unclear);
    found.removeIf(it -> it.ended().orElse(since).isBefore(since));
    known.remove(Scope.NONE);
    return new JobList(found, List.copyOf(known), List.copyOf(outside), List.copyOf(problems));
  }

  /** Reads when each job in the history was moved there, which is after its end. */
  private void readMoves() {
    List<JournalName> lists = store.list(JobJournals.PAST);
    StoreView batch = store.prefetch(lists);
    for (JournalName list : lists) {
      for (JobRecord record : JobJournals.read(batch, list, problems::add)) {
        if (record instanceof JobRecord.Past past) {
          moved.merge(Scope.ofJob(past.job()), past.at(), (a, b) -> a.isAfter(b) ? a : b);
        }
      }
    }
  }

  private static boolean isGood(Subject wait) {
    return wait.status().outcome().equals(Optional.of(SyncOutcome.COMPLETED))
        && wait.newest().flatMap(Generation::asGather).map(Gather::collected).orElse(true);
  }

  private List<InSpace> readWaits(StoreView view, List<Space> spaces) {
    List<InSpace> all = new ArrayList<>();
    for (InSpace read : subjects.read(view, spaces, true)) {
      List<Subject> waits = new ArrayList<>(read.subjects());
      if (!read.space().inJob() && read.space().run().isPresent()) {
        waits.addAll(readArchived(view, read));
      }
      problems.addAll(read.problems());
      waits.forEach(it -> problems.addAll(it.problems()));
      all.add(new InSpace(read.space(), waits, read.problems()));
    }
    return all;
  }

  /** Unlike a job, a run goes to the history one wait at a time. */
  private List<Subject> readArchived(StoreView view, InSpace run) {
    Set<JournalName> names = new TreeSet<>(view.archived(run.space()));
    run.subjects().forEach(it -> names.remove(it.name()));
    archived.addAll(names);
    List<Subject> waits = new ArrayList<>();
    for (JournalName name : names) {
      JournalHistory.Found history = new JournalHistory(view).read(name);
      problems.addAll(history.unreadable());
      history.newest().flatMap(it -> Subject.of(name, it, time.now())).ifPresent(waits::add);
    }
    return waits;
  }

  private void diagnose(Map<Space, List<JobMembers.Member>> spaces) {
    new Examination(store, time, jobs, this::readWaits)
        .examine(
            List.copyOf(spaces.keySet()),
            read -> {
              if (read.subjects().isEmpty()) {
                return;
              }
              Subject any = read.subjects().get(0);
              if (any.scope().run().isPresent()) {
                add(
                    any.scope(),
                    read.subjects(),
                    spaces.getOrDefault(any.name().space(), List.of()),
                    notes(read));
              } else {
                read.causes().stream()
                    .filter(it -> it.cause().urgent() && !it.cause().over())
                    .forEach(it -> outside.add(it.to(audience)));
              }
            });
  }

  private List<Note> notes(Examined read) {
    List<Note> notes = new ArrayList<>();
    List<Subject> waits =
        read.subjects().stream()
            .filter(it -> !isGood(it) && !describe(it).calledOff())
            .sorted(Comparator.comparing(it -> it.status().endedAt().orElse(Instant.MAX)))
            .toList();
    // The first failure of a job tends to explain the later ones.
    for (Subject wait : waits) {
      wait.newest()
          .flatMap(it -> read.diagnoser().failure(wait.name(), it, wait.past()))
          .ifPresent(it -> notes.add(note(it.explanation())));
    }
    for (Explanation each : RootCauses.worstFirst(read.causes(), time.now().wall())) {
      // Damage is reported as a problem, and does not change how a job has ended.
      if (isOfAbandoned(each, read)
          || waits.stream()
              .anyMatch(
                  it ->
                      each.cause().concerns(it.status())
                          && (each.cause().kind() != CauseKind.DAMAGED || it.status().open()))) {
        notes.add(note(each));
      }
    }
    for (Subject wait : waits) {
      if (wait.status().open()) {
        notes.addAll(findings(read, wait));
      }
    }
    return notes;
  }

  /** A gather has failed after all if its lead left it because of an error. */
  private static boolean isOfAbandoned(Explanation found, Examined read) {
    return found.isFailure()
        && read.subjects().stream()
            .anyMatch(it -> found.cause().concerns(it.status()) && JobFacts.isAbandoned(it));
  }

  private List<Note> findings(Examined read, Subject wait) {
    List<Explanation> own =
        read.causes().stream().filter(it -> it.cause().concerns(wait.status())).toList();
    return read.diagnoser().diagnose(wait, own, false, audience).unexplained().stream()
        .filter(it -> it.severity() != Severity.INFO)
        .map(
            it ->
                new Note(
                    Optional.of(wait.name().id()),
                    false,
                    Why.of(wait.scope(), it.severity(), it.message(), it.agents())))
        .toList();
  }

  private static Note note(Explanation found) {
    Cause cause = found.cause();
    return new Note(Optional.of(cause.syncId()), cause.over(), Why.of(found));
  }

  private void add(
      Scope scope, List<Subject> waits, List<JobMembers.Member> members, List<Note> notes) {
    if (scope.run().isEmpty()) {
      return;
    }
    boolean cleanedUp =
        scope.isJob()
            ? moved.containsKey(scope)
            : !waits.isEmpty()
                && waits.stream().allMatch(it -> archived.contains(it.name()))
                && members.stream().noneMatch(JobMembers.Member::isWorking);
    new JobFacts(
            scope,
            cleanedUp,
            jobs.cancellation(scope).map(CanceledJob::by),
            waits,
            waits.stream().map(this::describe).toList(),
            members,
            notes)
        .summary()
        .ifPresent(found::add);
  }

  private WaitStatus describe(Subject subject) {
    WaitStatus wait =
        subject.describe(jobs.cancellation(subject.scope()).isPresent(), time.now(), audience);
    return JobFacts.afterCleanup(wait, () -> archived.contains(subject.name()));
  }
}
