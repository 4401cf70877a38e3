package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.BatchedStore;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.Examination.Examined;
import io.agentsync.internal.inspect.Examination.SpaceReader;
import io.agentsync.internal.inspect.SubjectReader.InSpace;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.SyncStory;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Provides the read-only views of a store behind {@code StoreAdmin}, such as the status and the
 * diagnosis of its sync points. It does not participate in any sync point and writes nothing to the
 * store, so it works with read-only access.
 */
public final class StoreInspector {

  private final JournalStore store;
  private final SyncPointReader reader;
  private final JournalHistory history;
  private final TimeSource time;
  private final SubjectReader subjects;
  private final SeenGathers gathers = new SeenGathers();

  public StoreInspector(JournalStore store, TimeSource time) {
    this.store = store;
    this.reader = new SyncPointReader(store);
    this.history = new JournalHistory(store);
    this.time = time;
    this.subjects = new SubjectReader(time);
  }

  /** Saves what surveys of many sync points find, for the next process. */
  public void saveSurveys(Function<String, byte[]> load, BiConsumer<String, byte[]> save) {
    subjects.saveTo(new SavedSyncPoints(store.location(), load, save));
  }

  /** Returns the newest generation of a sync point. */
  public SyncStatus status(JournalName point) {
    return status(point, reader.read(point).orElseThrow(() -> unknown(point)));
  }

  /** Returns the gather behind a status that was read last, without its results. */
  public Optional<GatherSnapshot> gatherOf(SyncStatus status) {
    return gathers.of(status);
  }

  /** Returns the newest generation of a sync point as its journal has it. */
  public Optional<Generation> newest(JournalName point) {
    return reader.read(point).flatMap(reading -> reading.state().newest());
  }

  /** Returns the newest generations of all sync points in some spaces. */
  public StoreSurvey survey(Optional<String> run, List<Space> spaces) {
    List<SyncStatus> found = new ArrayList<>();
    List<Cause> causes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    List<Subject> seen = new ArrayList<>();
    examination(false)
        .examine(
            spaces,
            read -> {
              problems.addAll(read.problems());
              for (Subject subject : read.subjects()) {
                found.add(subject.status());
                problems.addAll(subject.problems());
              }
              causes.addAll(read.causes());
              read.subjects().stream().filter(SeenGathers::isGather).forEach(seen::add);
            });
    gathers.replace(seen, time.now());
    List<Cause> sorted = worstFirst(causes);
    return new StoreSurvey(run, found, Blocker.among(sorted), problems, sorted);
  }

  /** Returns the sync points of one ID in all runs, and in none. */
  public List<SyncStatus> everywhere(String kind, String id) {
    List<JournalName> names = store.spaces(kind).stream().map(space -> space.journal(id)).toList();
    SyncPointReader batch = new SyncPointReader(BatchedStore.of(store, names));
    return names.stream()
        .flatMap(name -> batch.read(name).flatMap(reading -> statusIfKnown(name, reading)).stream())
        .toList();
  }

  /** Diagnoses a sync point; by its history if it was cleaned up. */
  public SyncDiagnosis diagnose(JournalName point) {
    AtomicBoolean cleanedUp = new AtomicBoolean();
    SpaceReader ownLast =
        (view, spaces) -> {
          Optional<Reading<SyncPoint>> current =
              new SyncPointReader(BatchedStore.of(view, List.of(point))).read(point);
          cleanedUp.set(current.isEmpty());
          Subject own = currentOrArchived(point, current);
          List<Subject> all = new ArrayList<>(subjects.read(view, point.space()));
          all.removeIf(other -> other.name().equals(point));
          all.add(own);
          return List.of(new InSpace(point.space(), all, List.of()));
        };
    Examined read = new Examination(store, time, ownLast).examine(point.space());
    Subject subject = read.subjects().get(read.subjects().size() - 1);
    gathers.add(subject, time.now());
    List<Cause> causes =
        read.causes().stream().filter(cause -> cause.concerns(subject.status())).toList();
    return read.diagnoser().diagnose(subject, causes, cleanedUp.get());
  }

  /** Diagnoses one generation of a sync point; the newest if {@code generation} is 0. */
  public SyncDiagnosis diagnose(JournalName point, long generation) {
    SyncDiagnosis newest = diagnose(point);
    if (generation == 0 || generation == newest.status().generation()) {
      return newest;
    }
    String place = point.space().in(store.location());
    JournalStore view = BatchedStore.ofAll(store);
    return new EarlierGeneration(view, time, point, generation)
        .diagnose(subjects.read(view, point.space()))
        .orElseThrow(() -> new UnknownSyncPointException(point.id(), generation, place));
  }

  /** Returns the sync point at which each blocked agent is waiting, skipping unreadable ones. */
  public Map<String, String> waitingAgents(List<Space> spaces) {
    List<Subject> points = new ArrayList<>();
    JournalStore view = BatchedStore.ofAll(store);
    subjects.read(view, spaces, false).forEach(read -> points.addAll(read.subjects()));
    return BlockedAgents.at(points, new AgentFacts(view, time));
  }

  private Subject currentOrArchived(JournalName point, Optional<Reading<SyncPoint>> current) {
    return current
        .or(() -> history.read(point).newest())
        .flatMap(reading -> Subject.of(point, reading, time.now()))
        .orElseThrow(() -> unknown(point, current.map(Reading::problems).orElse(List.of())));
  }

  /** Explains all records of a sync point, also of one that was cleaned up. */
  public SyncStory story(JournalName point) {
    return history
        .read(point)
        .story(point, time.now(), failures(BatchedStore.ofAll(store)))
        .orElseThrow(() -> unknown(point));
  }

  /** Returns a collector for the statistics of some spaces. */
  public StatisticsCollector statistics(List<Space> spaces) {
    JournalStore view = BatchedStore.ofAllWithHistory(store);
    return new StatisticsCollector(view, spaces, failures(view));
  }

  private FailureCollector failures(JournalStore view) {
    return new FailureCollector(view, time, space -> subjects.read(view, space));
  }

  /** Diagnoses all sync points in some spaces. */
  public StoreDiagnosis diagnoseAll(List<Space> spaces) {
    List<SyncDiagnosis> found = new ArrayList<>();
    List<Cause> causes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    List<Subject> seen = new ArrayList<>();
    examination(true)
        .examine(
            spaces,
            read -> {
              problems.addAll(read.problems());
              causes.addAll(read.causes());
              found.addAll(diagnoseEach(read));
              read.subjects().stream().filter(SeenGathers::isGather).forEach(seen::add);
            });
    gathers.replace(seen, time.now());
    List<Cause> sorted = worstFirst(causes);
    return new StoreDiagnosis(found, Blocker.among(sorted), problems, sorted);
  }

  private static List<SyncDiagnosis> diagnoseEach(Examined read) {
    Map<String, List<Cause>> byPoint = new HashMap<>();
    for (Cause cause : read.causes()) {
      cause
          .syncIds()
          .forEach(id -> byPoint.computeIfAbsent(id, its -> new ArrayList<>()).add(cause));
    }
    List<SyncDiagnosis> found = new ArrayList<>();
    for (Subject subject : read.subjects()) {
      List<Cause> own = byPoint.getOrDefault(subject.name().id(), List.of());
      found.add(read.diagnoser().diagnose(subject, own, false));
    }
    return found;
  }

  /**
   * Begins to examine whole spaces.
   *
   * @param whole whether the sync points are diagnosed themselves
   */
  private Examination examination(boolean whole) {
    return new Examination(store, time, (view, spaces) -> subjects.read(view, spaces, whole));
  }

  private List<Cause> worstFirst(List<Cause> causes) {
    return RootCauses.worstFirst(causes, time.now().wall());
  }

  private SyncStatus status(JournalName point, Reading<SyncPoint> reading) {
    return statusIfKnown(point, reading).orElseThrow(() -> unknown(point, reading.problems()));
  }

  private AgentSyncException unknown(JournalName point, List<Problem> problems) {
    return problems.stream().allMatch(Problem::unused)
        ? unknown(point)
        : new UnreadableSyncPointException(point.id(), problems);
  }

  private Optional<SyncStatus> statusIfKnown(JournalName point, Reading<SyncPoint> reading) {
    Optional<Subject> subject = Subject.of(point, reading, time.now());
    subject.ifPresent(it -> gathers.add(it, time.now()));
    return subject.map(Subject::status);
  }

  private UnknownSyncPointException unknown(JournalName point) {
    return new UnknownSyncPointException(point.id(), point.space().in(store.location()));
  }
}
