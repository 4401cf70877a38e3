package io.agentsync.admin;

import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.inspect.OperatorRepairs;
import io.agentsync.internal.inspect.StoreCheck;
import io.agentsync.internal.inspect.StoreCleanup;
import io.agentsync.internal.inspect.StoreInspector;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.journal.StoreCheckup;
import io.agentsync.model.Arguments;
import io.agentsync.model.Cause;
import io.agentsync.model.Check;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.CleanupReport;
import io.agentsync.model.Names;
import io.agentsync.model.Problem;
import io.agentsync.model.RegistrySurvey;
import io.agentsync.model.RepairReport;
import io.agentsync.model.StoreDiagnosis;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreSurvey;
import io.agentsync.model.StoreTimeline;
import io.agentsync.model.SyncDiagnosis;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatistics;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.SyncStory;
import io.agentsync.model.TimeSource;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.UnreadableSyncPointException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Inspects, repairs and cleans up the sync points of a store, for operators and tools.
 *
 * <p>It covers the run of its synchronizer; without a run, all sync points of the store. Inspecting
 * writes nothing. Safe for any number of threads.
 */
public final class StoreAdmin {

  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(5);

  private final JournalStore store;
  private final Space space;
  private final TimeSource time;
  private final RemedyCommands remedies;
  private final StoreHandle handle;
  private final AgentReader agents;
  private final StoreInspector inspector;
  private final OperatorRepairs repairs;

  /**
   * Creates the functions for one run; without a run, for all sync points of the store.
   *
   * @param operator the name that repairs record
   */
  public StoreAdmin(
      JournalStore store,
      Space space,
      TimeSource time,
      RemedyCommands remedies,
      StoreHandle handle,
      String operator) {
    this.store = store;
    this.space = space;
    this.time = time;
    this.remedies = remedies;
    this.handle = handle;
    this.agents = new AgentReader(store, time);
    this.inspector = new StoreInspector(store, time);
    this.repairs = new OperatorRepairs(store, inspector, handle, time, operator);
  }

  /**
   * Saves what surveys of many sync points find, so that the next process reads only changes.
   *
   * @param load returns what was saved under a name; anything else is ignored
   */
  public void saveSurveys(Function<String, byte[]> load, BiConsumer<String, byte[]> save) {
    inspector.saveSurveys(load, save);
  }

  /** Returns whether the location exists, with or without a store. */
  public boolean locationExists() {
    return store.locationExists();
  }

  /** Returns the ids of all sync points, sorted, without reading them. */
  public List<String> syncPointIds() {
    return new SyncPointReader(store).list(space).stream().map(JournalName::id).toList();
  }

  /** Returns the status of all sync points, by run and id, and the errors while reading. */
  public StoreSurvey survey() {
    return remedies.complete(inspector.survey(space.run(), spaces()));
  }

  /** Returns all registered agents, by id, and the errors while reading. */
  public RegistrySurvey agents() {
    return agents.survey();
  }

  /**
   * Returns the sync points with an id in all runs and outside of runs.
   *
   * @throws StoreException if one cannot be read
   */
  public List<SyncStatus> findInAllRuns(String syncId) {
    return inspector.everywhere(space.kind(), Names.require("sync point id", syncId));
  }

  /** Returns the statistics of all generations, including the history. Reads the whole store. */
  public SyncStatistics statistics() {
    return inspector.statistics(spaces()).take();
  }

  /**
   * Returns when the agents of all generations arrived, with the same numbers as {@link
   * #statistics}.
   *
   * @param syncId the sync point; empty for all
   */
  public StoreTimeline timeline(Optional<String> syncId) {
    return inspector.statistics(spaces()).timeline(syncId);
  }

  /**
   * Returns the recorded history of a sync point, even if it has been cleaned up.
   *
   * @throws UnknownSyncPointException if nothing is recorded
   */
  public SyncStory story(String syncId) {
    return inspector.story(point(syncId));
  }

  /** Returns a sentence with the command that explains a sync point, or the method if none can. */
  public String adviceOn(String syncId) {
    if (store.location().startsWith("memory://")) {
      return " diagnoseSyncIssues(\"%s\") explains it.".formatted(syncId);
    }
    String run = space.run().map(name -> " --run " + name).orElse("");
    String command = remedies.complete("sync-diag diagnose " + syncId + run);
    return " \"%s\" explains it.".formatted(command);
  }

  /** Diagnoses all sync points; reads the registry only once. */
  public StoreDiagnosis diagnoseAll() {
    return remedies.complete(inspector.diagnoseAll(spaces()));
  }

  /** Checks the location of the store, and whether all its records can be read. */
  public List<Check> checkUp() {
    return remedies.complete(check().run(agents()));
  }

  /** Checks only the location of the store; works without a store, too. */
  public List<Check> checkUpPlace() {
    return remedies.complete(check().place());
  }

  /** Returns the script that creates the store, if its engine has one. */
  public Optional<String> setupScript() {
    return store instanceof StoreCheckup place ? place.setupScript() : Optional.empty();
  }

  /**
   * Repairs the open generation of a sync point, and returns the effect. An overdue generation ends
   * as {@code TIMED_OUT} first, unless the repair extends it.
   *
   * @throws UnknownSyncPointException if there is no such sync point
   * @throws io.agentsync.model.NotRequiredException if the agent to be excused is not required
   */
  public RepairReport repair(String syncId, SyncRepair how) {
    return repair(syncId, 0, how);
  }

  /** As {@link #repair(String, SyncRepair)}, but fails if another generation is the newest one. */
  public RepairReport repair(String syncId, long generation, SyncRepair how) {
    return repairs.repair(point(syncId), generation, Arguments.require("how", how));
  }

  /** Returns what {@link #repair} would do now, or throws what it would; writes nothing. */
  public RepairReport previewRepair(String syncId, long generation, SyncRepair how) {
    return repairs.preview(point(syncId), generation, Arguments.require("how", how));
  }

  /**
   * Removes ended sync points, and what dead processes left behind. Creates no store.
   *
   * @throws io.agentsync.model.StoreBusyException if another cleanup is running
   */
  public CleanupReport cleanup(CleanupOptions options) {
    Arguments.require("options", options);
    List<Space> spaces = spaces();
    // A script may have written journals by hand, without a store around them.
    return store.exists() || spaces.stream().anyMatch(any -> !store.list(any).isEmpty())
        ? new StoreCleanup(store, spaces, options, handle::session, time.now()).run()
        : new CleanupReport(options.dryRun(), List.of(), List.of(), List.of(), List.of());
  }

  /**
   * Returns the newest generation of a sync point.
   *
   * @throws UnknownSyncPointException if there is no such sync point
   * @throws UnreadableSyncPointException if all its records are damaged
   */
  public SyncStatus status(String syncId) {
    return inspector.status(point(syncId));
  }

  /** Diagnoses a sync point; if it has been cleaned up, from its history. */
  public SyncDiagnosis diagnose(String syncId) {
    return remedies.complete(inspector.diagnose(point(syncId)));
  }

  /** Returns the same as {@link #survey}, or throws the first error while reading. */
  public StoreSurvey readableSurvey() {
    StoreSurvey survey = survey();
    requireReadable(survey.problems());
    return survey;
  }

  /** Throws the first problem because of which something may be missing. */
  public static void requireReadable(List<Problem> problems) {
    for (Problem problem : problems) {
      if (!problem.unused()) {
        throw new StoreException(problem.path(), problem.reason(), null);
      }
    }
  }

  /** Removes an ended sync point; returns whether this call did. */
  public boolean remove(String syncId) {
    JournalName point = point(syncId);
    return inspector.hasEnded(point)
        && handle.session().remove(point, generation -> true, REMOVAL_TIMEOUT);
  }

  /**
   * Runs code that waits at a sync point, and passes each new urgent cause of that wait on.
   *
   * @param listener is called by a thread of the library, and must not block it
   */
  public <T> T tellingCauses(String syncId, Consumer<Cause> listener, Supplier<T> waiting) {
    return handle.tellingCauses(point(syncId), listener, waiting);
  }

  private StoreCheck check() {
    return new StoreCheck(store, space.kind(), time);
  }

  private List<Space> spaces() {
    return space.run().isPresent() ? List.of(space) : store.spaces(space.kind());
  }

  private JournalName point(String syncId) {
    return space.journal(Names.require("sync point id", syncId));
  }
}
