package io.agentsync.internal.synchronizer;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.delivery.FailureLog;
import io.agentsync.internal.rerun.ProgramRun;
import io.agentsync.internal.session.ArrivalLog;
import io.agentsync.internal.session.SpecCache;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.session.StoreSession;
import io.agentsync.internal.session.context.AgentObjects;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Names;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The store, the session and the settings of a synchronizer, as seen from one scope. The packages
 * that run agents, gathers and jobs get this instead of a public class.
 *
 * <p>Creating a context reads nothing, and begins no session. This class is thread-safe.
 */
public final class ScopeContext {

  private final SharedParts shared;
  private final StoreHandle handle;
  private final ArrivalLog arrivals;
  private final ObservedWaits waits;
  private final FailureLog failures = new FailureLog();
  private final SpecCache specs = new SpecCache();

  /** Creates the context of a new synchronizer, which owns the store. */
  public static ScopeContext open(JournalStore store, Scope scope, SynchronizerSettings settings) {
    SharedParts shared = new SharedParts(store, scope, settings);
    return new ScopeContext(shared, shared.handle);
  }

  private ScopeContext(SharedParts shared, StoreHandle handle) {
    this.shared = shared;
    this.handle = handle;
    this.arrivals = shared.arrivals.in(handle.scope());
    this.waits = new ObservedWaits(shared, handle.scope());
  }

  /**
   * Returns a view of a scope. It has a handle of its own, so closing it ends only its own waits.
   */
  public ScopeContext in(Scope scope) {
    return new ScopeContext(shared, shared.handle.view(scope));
  }

  /** Returns, in a job, a view that stays open when this one is closed. Never close it. */
  public ScopeContext lasting() {
    return scope().isJob() ? in(scope()) : this;
  }

  /** Closing a job discards no result, so a worker that has begun outlives the job's view. */
  public ScopeContext forWorker() {
    return isClosed() ? this : lasting();
  }

  public Scope scope() {
    return handle.scope();
  }

  public Optional<String> run() {
    return scope().run();
  }

  public JournalStore store() {
    return shared.store;
  }

  public String location() {
    return shared.store.location();
  }

  public SynchronizerSettings settings() {
    return shared.settings;
  }

  /** Returns the store's clock. Code that only reads uses {@link #timeForReaders}. */
  public TimeSource time() {
    return shared.time;
  }

  public TimeSource timeForReaders() {
    return StoreClock.forReaders(shared.time);
  }

  public Audience audience() {
    return shared.audience();
  }

  public ResultWriter resultWriter() {
    return shared.results;
  }

  public StoreHandle handle() {
    return handle;
  }

  /** Returns the session of this process, and begins it if necessary. */
  public StoreSession session() {
    return handle.session();
  }

  /** Marks the start of a new execution, to which the agent's next arrivals belong. */
  public void beginAnew(String agent) {
    session().beginAnew(SyncSpaces.syncPoints(scope()), agent);
  }

  public ArrivalLog arrivals() {
    return arrivals;
  }

  public ObservedWaits waits() {
    return waits;
  }

  public FailureLog failures() {
    return failures;
  }

  public SpecCache specs() {
    return specs;
  }

  public StoredGathers gathers() {
    return new StoredGathers(this);
  }

  /**
   * Returns the records of this scope's job.
   *
   * @throws InvalidRequestException if the scope is not a job
   */
  public JobRecords job() {
    if (!scope().isJob()) {
      throw new InvalidRequestException(
          "This call needs a job. Specify one with --job, AGENT_SYNC_JOB or job(...).");
    }
    return new JobRecords(this);
  }

  /** Returns the journal of a sync point in this scope. */
  public JournalName point(String syncId) {
    return SyncSpaces.syncPoints(scope()).journal(Names.require("sync point ID", syncId));
  }

  /** Returns the run of this job's program, if it is inside {@code resume} in this process. */
  public Optional<ProgramRun> program() {
    return Optional.ofNullable(shared.programs.get(scope()));
  }

  public void programBegan(ProgramRun run) {
    shared.programs.put(scope(), run);
  }

  public void programEnded(ProgramRun run) {
    shared.programs.remove(scope(), run);
  }

  /** Notes a new agent object in this scope, and lets this synchronizer's cleanups drop results. */
  public void addAgent(String name, RememberedResults results) {
    AgentObjects.add(location(), scope(), name);
    results.belongTo(scope());
    shared.remembered.add(results);
  }

  /** Returns the results of the agents that use this synchronizer, or any view of it. */
  public List<RememberedResults> rememberedResults() {
    return new ArrayList<>(shared.remembered);
  }

  public boolean keepsPartial() {
    return program().filter(it -> it.keepsPartial).isPresent();
  }

  /** Returns when the calls of {@code sync-diag resume} began under which this process runs. */
  public List<Instant> enclosingResumes() {
    return scope()
        .job()
        .map(job -> Programs.enclosing(settings().resumeVariable(), job))
        .orElse(List.of());
  }

  /**
   * Returns a sentence, with a leading space, that says how to diagnose a sync point. It suggests a
   * command, or a method for an in-memory store, which no other process can see.
   */
  public String adviceOn(String syncId) {
    if (location().startsWith("memory:")) {
      return " For details, call diagnoseSyncIssues(\"%s\").".formatted(syncId);
    }
    return " For details, run: "
        + audience().withStore(Text.syncDiag(scope(), "diagnose", syncId)).toString();
  }

  /**
   * Waits for a generation to end, or for the newest one if that is 0, without participating in it.
   * Returns nothing after {@code maxWait}, or once this is closed.
   */
  public Optional<SyncResult> await(
      JournalName point, WatchOperation watch, Optional<Duration> maxWait)
      throws InterruptedException {
    return shared.await(handle, point, watch, maxWait);
  }

  public boolean isClosed() {
    return handle.isClosed();
  }

  /** Closes a view, or else the synchronizer with all of its views. */
  public void close() {
    shared.close(handle);
  }
}
