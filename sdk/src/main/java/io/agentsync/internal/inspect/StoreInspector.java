package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.CanceledJob;
import io.agentsync.internal.diagnosis.facts.TrackRecord;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.evidence.Teams;
import io.agentsync.internal.follow.JournalHistory;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.PhaseMarks;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.history.JournalExplainer;
import io.agentsync.internal.history.MemberChanges;
import io.agentsync.internal.history.StoryFolds;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.Examination.SpaceReader;
import io.agentsync.internal.inspect.SubjectReader.InSpace;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JournalTranscript;
import io.agentsync.internal.syncpoint.PhaseAttempt;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Moment;
import io.agentsync.model.Problem;
import io.agentsync.model.SyncStory;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.MemberChange;
import io.agentsync.model.report.ScopedName;
import io.agentsync.model.report.Story;
import io.agentsync.model.report.Team;
import io.agentsync.model.report.WaitDiagnosis;
import io.agentsync.model.report.WaitHistory;
import io.agentsync.model.report.WaitStatus;
import io.agentsync.model.report.WaitStatus.Standing;
import io.agentsync.model.report.Whereabouts;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Provides the read-only views of a store behind {@code Reports}, such as the status and the
 * diagnosis of its sync points. It does not participate in any sync point and writes nothing to the
 * store, so it works with read-only access.
 */
public final class StoreInspector {

  private final StoreView store;
  private final SyncPointReader reader;
  private final JournalHistory history;
  private final TimeSource time;
  private final SubjectReader subjects;
  private final Audience audience;

  public StoreInspector(StoreView store, TimeSource time, Audience audience) {
    this.store = store;
    this.reader = new SyncPointReader(store);
    this.history = new JournalHistory(store);
    this.time = time;
    this.audience = audience;
    this.subjects = new SubjectReader(time);
  }

  /** Saves what surveys of many sync points find, for the next process. */
  public void saveSurveys(SurveyFiles files) {
    subjects.saveTo(new SavedSyncPoints(files));
  }

  /** Returns the newest generation of a sync point. */
  public WaitStatus status(JournalName point) {
    return statusOf(subject(point));
  }

  Subject subject(JournalName point) {
    Reading<SyncPoint> reading = reader.read(point).orElseThrow(() -> unknown(point));
    return Subject.ofNewest(point, reading, time.now())
        .orElseThrow(() -> unknown(point, reading.problems()));
  }

  /** Returns the round of a generation, if it is at a phase and the store still has it. */
  public Optional<Long> round(JournalName point, long generation) {
    if (!PhaseMarks.contains(store, point)) {
      return Optional.empty();
    }
    Optional<Generation> found =
        reader.read(point).flatMap(it -> it.state().generation(generation));
    if (found.isEmpty()) {
      found = history.read(point).with(generation).flatMap(it -> it.state().generation(generation));
    }
    return found.flatMap(Generation::asPhase).map(PhaseAttempt::round);
  }

  /** Returns the newest generation of a sync point as its journal has it. */
  public Optional<Generation> newest(JournalName point) {
    return reader.read(point).flatMap(reading -> reading.state().newest());
  }

  /** Returns the sync points of one ID in all runs and current jobs, and outside them. */
  public List<WaitStatus> everywhere(String id, JobIndex jobs) {
    List<Space> spaces = jobs.spaces();
    Predicate<Space> isKnown =
        space -> jobs.settled(space).filter(it -> it.outline().flawless()).isPresent();
    SyncPointReader batch =
        new SyncPointReader(
            store.prefetch(
                spaces.stream().filter(isKnown.negate()).map(it -> it.journal(id)).toList()));
    List<WaitStatus> found = new ArrayList<>();
    for (Space space : spaces) {
      JournalName name = space.journal(id);
      if (isKnown.test(space)) {
        jobs.settled(space).orElseThrow().waits().stream()
            .filter(it -> it.status().syncId().equals(id))
            .forEach(found::add);
      } else {
        batch
            .read(name)
            .flatMap(it -> Subject.ofNewest(name, it, time.now()))
            .map(this::statusOf)
            .ifPresent(found::add);
      }
    }
    return found;
  }

  /** Diagnoses a sync point; by its history if it was cleaned up. */
  public WaitDiagnosis diagnose(JournalName point) {
    AtomicBoolean cleanedUp = new AtomicBoolean();
    SpaceReader ownLast =
        (view, spaces) -> {
          Optional<Reading<SyncPoint>> current =
              new SyncPointReader(view.prefetch(List.of(point))).read(point);
          cleanedUp.set(current.isEmpty());
          List<Problem> damage = current.map(Reading::problems).orElse(List.of());
          Subject own = currentOrArchived(point, current).orElseThrow(() -> unknown(point, damage));
          List<Subject> all = new ArrayList<>(subjects.read(view, point.space()));
          all.removeIf(other -> other.name().equals(point));
          all.add(own);
          return List.of(new InSpace(point.space(), all, List.of()));
        };
    Examined read =
        new Examination(
                store.around(List.of(point.space())),
                time,
                jobsFor(point),
                new FormerWorkers(subjects, store),
                ownLast)
            .examine(point.space());
    Subject subject = read.subjects().getLast();
    List<Explanation> causes =
        read.causes().stream().filter(it -> it.concerns(subject.status())).toList();
    WaitDiagnosis found = read.diagnoser().diagnose(subject, causes, cleanedUp.get(), audience);
    Team team = found.point().team().orElse(null);
    return team != null && cleanedUp.get() && !team.scope().isJob()
        ? found.with(
            found
                .point()
                .in(
                    Teams.withRemovedPhases(store, team, read.subjects()),
                    found.point().phase().orElseThrow()))
        : found;
  }

  /** Diagnoses one generation of a sync point; the newest if {@code generation} is 0. */
  public WaitDiagnosis diagnose(JournalName point, long generation) {
    WaitDiagnosis newest = diagnose(point);
    if (generation == 0 || generation == newest.status().generation()) {
      return newest;
    }
    String place = point.space().in(store.location());
    StoreView view = store.whole(List.of(point.space()));
    // The other sync points of the run explain a timeout without a stored cause.
    List<Subject> all = new ArrayList<>(subjects.read(view, point.space()));
    Reading<SyncPoint> journal =
        new JournalHistory(view)
            .read(point)
            .with(generation)
            .orElseThrow(() -> new UnknownSyncPointException(point.id(), generation, place));
    Moment now = time.now();
    Subject whole = Subject.of(point, journal, now).orElseThrow();
    all.removeIf(other -> other.name().equals(point));
    all.add(whole);

    List<Generation> generations = journal.state().generations();
    Generation wanted = journal.state().generation(generation).orElseThrow();
    Subject earlier =
        new Subject(
            point,
            SyncStatuses.status(point.id(), wanted, now).inRun(point.space().run()),
            Optional.of(wanted),
            TrackRecord.of(generations.subList(0, generations.indexOf(wanted))).withRoundOf(wanted),
            whole.seen(),
            whole.problems(),
            whole.torn());
    RelatedSyncPoints runs = new RelatedSyncPoints(view, time, List::of);
    return new Diagnoser(
            all,
            new Registries(view, time).withAllOf(List.of(point.space())).in(point.space()),
            id -> runs.inOtherRuns(point.space(), id),
            now)
        .diagnoseEarlier(earlier, audience);
  }

  /** Returns the sync point at which each blocked agent is waiting, skipping unreadable ones. */
  public Whereabouts waitingAgents(Set<Scope> registries, JobIndex jobs) {
    List<Space> spaces = new ArrayList<>();
    for (Scope each : registries) {
      spaces.addAll(each.isJob() ? List.of(SyncSpaces.syncPoints(each)) : jobs.runs());
    }
    List<Subject> points = new ArrayList<>();
    StoreView view = store.whole(spaces);
    Registries agents = new Registries(view, time);
    List<Team> teams = new ArrayList<>();
    for (InSpace read : subjects.read(view, spaces, false)) {
      points.addAll(read.subjects());
      teams.addAll(new Teams(read.subjects(), agents.in(read.space())).all());
    }
    WhereaboutsCollector found = new WhereaboutsCollector(agents);
    found.add(points);
    return found.result(
        points.stream()
            .filter(it -> it.scope().isJob() && it.gather().isPresent())
            .map(this::statusOf)
            .toList(),
        teams);
  }

  /**
   * Returns the first generation in a sync point's journal, which need not be 1 after a cleanup.
   */
  public Optional<Long> firstGeneration(ScopedName point) {
    return new SyncPointReader(store)
        .read(SyncSpaces.syncPoints(point.scope()).journal(point.id()))
        .flatMap(it -> it.state().generations().stream().findFirst())
        .map(Generation::number);
  }

  public SubjectReader subjects() {
    return subjects;
  }

  public AgentInspector agents() {
    return new AgentInspector(store, time, subjects);
  }

  private Optional<Subject> currentOrArchived(
      JournalName point, Optional<Reading<SyncPoint>> current) {
    return current
        .or(() -> history.read(point).newest())
        .flatMap(reading -> Subject.of(point, reading, time.now()));
  }

  /** Explains all records of a sync point, also of one that was cleaned up. */
  public Story story(JournalName point) {
    JobIndex jobs = jobsFor(point);
    List<Space> spaces = List.of(point.space());
    JournalHistory.Found found = history.read(point);
    Moment now = time.now();
    FailureCollector failures = failures(store.whole(spaces), jobs, spaces);
    Scope scope = SyncSpaces.scopeOf(point.space());
    Set<Long> succeeded = new HashSet<>();
    Map<Long, Long> rounds = new HashMap<>();
    StoryFolds folds = new StoryFolds();
    MemberChanges members = new MemberChanges();
    Map<Long, List<MemberChange>> changes = new HashMap<>();
    for (JournalTranscript journal : found.journals()) {
      if (journal.counts()) {
        SyncPoint state = journal.state();
        changes.putAll(members.in(state));
        state.generations().stream()
            .filter(it -> it.end().filter(end -> end.outcome().success()).isPresent())
            .forEach(it -> succeeded.add(it.number()));
        for (Generation generation : state.generations()) {
          generation.asPhase().ifPresent(it -> rounds.put(generation.number(), it.round()));
          // A failure must not vanish into a fold because its job was canceled later.
          folds.add(generation, CanceledJob.standingOf(generation, scope, /* canceled= */ false));
        }
        failures.accept(point, state);
      }
    }
    List<Story.Line> lines = new ArrayList<>();
    found
        .journals()
        .forEach(journal -> lines.addAll(JournalExplainer.explain(journal, scope, changes, now)));
    found.unreadable().forEach(problem -> lines.add(JournalExplainer.unreadable(problem)));
    if (lines.isEmpty()) {
      throw unknown(point);
    }
    Optional<Generation> newest = found.newest().flatMap(reading -> reading.state().newest());
    List<WaitHistory.Failed> failed = failures.take();
    SyncStory story =
        new SyncStory(
            point.id(),
            lines.stream().map(Story.Line::line).toList(),
            newest.flatMap(Generation::end).map(End::outcome),
            found.damaged(),
            found.unreadable(),
            failed.stream().map(WaitHistory.Failed::generation).toList());
    long number = newest.map(Generation::number).orElse(0L);
    Standing standing = newest.map(it -> jobs.standingOf(point, it)).orElse(Standing.ORDINARY);
    return new Story(
        story, lines, failed, succeeded, rounds, number, standing, folds.result(changes));
  }

  /** Returns a collector for the statistics of a run, a job or the whole store. */
  public StatisticsCollector statistics(JobIndex jobs) {
    List<Space> spaces = jobs.spacesWithHistory();
    StoreView view = jobs.view().wholeWithHistory();
    return new StatisticsCollector(
        view, time, spaces, jobs, failures(view, jobs, jobs.unsettled(spaces)));
  }

  private JobIndex jobsFor(JournalName point) {
    return new JobIndex(store, SyncSpaces.scopeOf(point.space())).ofOneSpace();
  }

  private FailureCollector failures(StoreView view, JobIndex jobs, List<Space> spaces) {
    return new FailureCollector(
        view,
        time,
        jobs,
        spaces,
        audience.withoutDescription(),
        space -> subjects.read(view, space));
  }

  WaitStatus statusOf(Subject subject) {
    return subject.describe(false, time.now(), audience);
  }

  private AgentSyncException unknown(JournalName point, List<Problem> problems) {
    return problems.stream().allMatch(Problem::unused)
        ? unknown(point)
        : new UnreadableSyncPointException(point.id(), problems);
  }

  private UnknownSyncPointException unknown(JournalName point) {
    return new UnknownSyncPointException(point.id(), point.space().in(store.location()));
  }
}
