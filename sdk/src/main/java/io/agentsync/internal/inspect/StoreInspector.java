package io.agentsync.internal.inspect;

import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.evidence.AgentFacts;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.evidence.Surroundings;
import io.agentsync.internal.evidence.WaitEvidence;
import io.agentsync.internal.follow.JournalReader.Reading;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncStatuses;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Blocker;
import io.agentsync.model.Cause;
import io.agentsync.model.Problem;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreException;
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

  /** With this many sync points or more, reading them in parallel pays off. */
  private static final int MANY = 256;

  /** How often to read again before leaving out an alarm whose waits keep changing. */
  private static final int MOST_CONFIRMATIONS = 3;

  private final JournalStore store;
  private final SyncPointReader reader;
  private final JournalHistory history;
  private final TimeSource time;
  private final KnownSyncPoints known;

  public StoreInspector(JournalStore store, TimeSource time) {
    this.store = store;
    this.reader = new SyncPointReader(store);
    this.history = new JournalHistory(store);
    this.time = time;
    this.known = new KnownSyncPoints(store);
  }

  /** Saves what surveys of many sync points find, for the next process. */
  public void saveSurveys(Function<String, byte[]> load, BiConsumer<String, byte[]> save) {
    known.saved = new SavedSyncPoints(store.location(), load, save);
  }

  /** Returns the newest generation of a sync point. */
  public SyncStatus status(JournalName point) {
    return status(point, reader.read(point).orElseThrow(() -> unknown(point)));
  }

  /** Returns whether the newest generation of a sync point has ended. */
  public boolean hasEnded(JournalName point) {
    return reader
        .read(point)
        .flatMap(reading -> reading.state().newest())
        .filter(newest -> !newest.open())
        .isPresent();
  }

  /** Returns the newest generations of all sync points in some spaces. */
  public StoreSurvey survey(Optional<String> run, List<Space> spaces) {
    AgentFacts agents = AgentFacts.ofAll(store, time);
    Surroundings runs = new Surroundings(store, time);
    List<SyncStatus> found = new ArrayList<>();
    List<Cause> causes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (Space space : spaces) {
      Examined read = examine(space, agents, runs, unread -> readAll(space, false, unread));
      problems.addAll(read.problems());
      for (Subject subject : read.subjects()) {
        found.add(subject.status());
        problems.addAll(subject.problems());
      }
      causes.addAll(read.causes());
    }
    List<Cause> sorted = worstFirst(causes);
    return new StoreSurvey(run, found, Blocker.among(sorted), problems, sorted);
  }

  /** Returns the sync points of one ID in all runs, and in none. */
  public List<SyncStatus> everywhere(String kind, String id) {
    return store.spaces(kind).stream()
        .map(space -> space.journal(id))
        .flatMap(
            name -> reader.read(name).flatMap(reading -> statusIfKnown(name, reading)).stream())
        .toList();
  }

  /** Diagnoses a sync point; by its history if it was cleaned up. */
  public SyncDiagnosis diagnose(JournalName point) {
    AtomicBoolean cleanedUp = new AtomicBoolean();
    Examined read =
        examine(
            point.space(),
            AgentFacts.ofAll(store, time),
            new Surroundings(store, time),
            unread -> {
              Optional<Reading<SyncPoint>> current = reader.read(point);
              cleanedUp.set(current.isEmpty());
              Subject own = currentOrArchived(point, current);
              List<Subject> all = new ArrayList<>(readAll(point.space(), false, unread));
              all.removeIf(other -> other.name().equals(point));
              all.add(own);
              return all;
            });
    Subject subject = read.subjects().get(read.subjects().size() - 1);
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
    return new EarlierGeneration(store, time, point, generation)
        .diagnose(readAll(point.space(), false, new ArrayList<>()))
        .orElseThrow(() -> new UnknownSyncPointException(point.id(), generation, place));
  }

  /** Returns the sync point at which each blocked agent is waiting, skipping unreadable ones. */
  public Map<String, String> waitingAgents(List<Space> spaces) {
    List<Subject> points = new ArrayList<>();
    spaces.forEach(space -> points.addAll(readAll(space, false, new ArrayList<>())));
    return BlockedAgents.at(points, new AgentFacts(store, time));
  }

  private Subject currentOrArchived(JournalName point, Optional<Reading<SyncPoint>> current) {
    return current
        .or(() -> history.read(point).newest())
        .flatMap(reading -> subject(point, reading))
        .orElseThrow(() -> unknown(point, current.map(Reading::problems).orElse(List.of())));
  }

  /** Explains all records of a sync point, also of one that was cleaned up. */
  public SyncStory story(JournalName point) {
    return history
        .read(point)
        .story(point, time.now(), failures())
        .orElseThrow(() -> unknown(point));
  }

  /** Returns a collector for the statistics of some spaces. */
  public StatisticsCollector statistics(List<Space> spaces) {
    return new StatisticsCollector(store, spaces, failures());
  }

  private FailureCollector failures() {
    return new FailureCollector(store, time, space -> readAll(space, false, new ArrayList<>()));
  }

  /** Diagnoses all sync points in some spaces. */
  public StoreDiagnosis diagnoseAll(List<Space> spaces) {
    AgentFacts agents = AgentFacts.ofAll(store, time);
    Surroundings runs = new Surroundings(store, time);
    List<SyncDiagnosis> found = new ArrayList<>();
    List<Cause> causes = new ArrayList<>();
    List<Problem> problems = new ArrayList<>();
    for (Space space : spaces) {
      Examined read = examine(space, agents, runs, unread -> readAll(space, true, unread));
      problems.addAll(read.problems());
      Map<String, List<Cause>> byPoint = new HashMap<>();
      for (Cause cause : read.causes()) {
        causes.add(cause);
        cause
            .syncIds()
            .forEach(id -> byPoint.computeIfAbsent(id, its -> new ArrayList<>()).add(cause));
      }
      for (Subject subject : read.subjects()) {
        found.add(
            read.diagnoser()
                .diagnose(subject, byPoint.getOrDefault(subject.name().id(), List.of()), false));
      }
    }
    List<Cause> sorted = worstFirst(causes);
    return new StoreDiagnosis(found, Blocker.among(sorted), problems, sorted);
  }

  /** The sync points of a space with their causes, and the reasons why some are not among them. */
  private record Examined(
      List<Subject> subjects, List<Problem> problems, Diagnoser diagnoser, List<Cause> causes) {}

  /**
   * Reads a space and finds its causes. If one is an alarm, reads the sync points and the agents
   * again. An alarm counts only if its waits were there both before and after that read (SP-22).
   */
  private Examined examine(
      Space space, AgentFacts agents, Surroundings runs, SpaceReader subjects) {
    Examined read = examineOnce(space, agents, runs, subjects);
    List<Cause> doubtful = read.causes().stream().filter(WaitEvidence::needsConfirmation).toList();
    for (int i = 0; i < MOST_CONFIRMATIONS && !doubtful.isEmpty(); i++) {
      WaitEvidence before = WaitEvidence.of(read.subjects());
      runs.refresh(agent -> true);
      read = examineOnce(space, agents.again(), runs, subjects);
      WaitEvidence during = WaitEvidence.of(read.subjects());
      WaitEvidence after = WaitEvidence.fresh(store, space);
      doubtful =
          read.causes().stream()
              .filter(WaitEvidence::needsConfirmation)
              .filter(cause -> !during.confirms(cause, before) || !during.confirms(cause, after))
              .toList();
    }
    List<Cause> confirmed = new ArrayList<>(read.causes());
    confirmed.removeAll(doubtful);
    return new Examined(read.subjects(), read.problems(), read.diagnoser(), confirmed);
  }

  private Examined examineOnce(
      Space space, AgentFacts agents, Surroundings runs, SpaceReader subjects) {
    List<Problem> problems = new ArrayList<>();
    List<Subject> read = subjects.read(problems);
    Diagnoser diagnoser = new Diagnoser(read, agents, runs.otherRuns(space), time.now());
    return new Examined(read, problems, diagnoser, diagnoser.causes());
  }

  /** Reads the sync points of a space, and adds the reasons why some are not among them. */
  private interface SpaceReader {
    List<Subject> read(List<Problem> unread);
  }

  private List<Cause> worstFirst(List<Cause> causes) {
    return RootCauses.worstFirst(causes, time.now().wall());
  }

  /**
   * Reads all sync points of a space.
   *
   * @param whole whether the sync points are diagnosed themselves
   * @param problems receives the reasons why some are not among them
   */
  private synchronized List<Subject> readAll(Space space, boolean whole, List<Problem> problems) {
    return known.read(
        space,
        whole,
        time.now(),
        problems::add,
        names -> {
          List<Result> results = names.size() < MANY ? readEach(names) : readMany(space, names);
          results.forEach(result -> problems.addAll(result.problems()));
          return results.stream().flatMap(result -> result.subject().stream()).toList();
        });
  }

  private List<Result> readMany(Space space, List<JournalName> names) {
    try {
      return reader.readMany(space, names, this::read);
    } catch (StoreException e) {
      // Read one by one, each reports its own problem.
      return readEach(names);
    }
  }

  private List<Result> readEach(List<JournalName> names) {
    return names.stream().map(name -> read(name, reader::read)).toList();
  }

  private Result read(
      JournalName name, Function<JournalName, Optional<Reading<SyncPoint>>> journals) {
    try {
      Optional<Reading<SyncPoint>> reading = journals.apply(name);
      Optional<Subject> subject = reading.flatMap(read -> subject(name, read));
      // A subject carries its problems itself.
      return new Result(
          subject,
          subject.isPresent() ? List.of() : reading.map(Reading::problems).orElse(List.of()));
    } catch (StoreException e) {
      return new Result(Optional.empty(), List.of(new Problem(e.place(), e.reason())));
    }
  }

  /** A sync point, or the problems because of which nothing is known of it. */
  private record Result(Optional<Subject> subject, List<Problem> problems) {}

  private Optional<Subject> subject(JournalName name, Reading<SyncPoint> reading) {
    return Subject.of(name, reading, time.now());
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
    return SyncStatuses.status(point.id(), reading.state(), time.now())
        .map(status -> status.inRun(point.space().run()));
  }

  private UnknownSyncPointException unknown(JournalName point) {
    return new UnknownSyncPointException(point.id(), point.space().in(store.location()));
  }
}
