package io.agentsync;

import io.agentsync.admin.StoreAdmin;
import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.codec.ResultWriter;
import io.agentsync.internal.follow.ReadOnlyWatch;
import io.agentsync.internal.session.ArrivalLog;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.syncpoint.WatchOperation;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Moment;
import io.agentsync.model.ReadOnlyStoreException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Audience;
import io.agentsync.model.text.Programs;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a synchronizer shares with its {@linkplain AgentSynchronizer#inRun views}: the store, the
 * settings, the listeners and the registry. It refers to a view only while the view is waiting, so
 * a view that is never closed can be garbage collected.
 */
final class SharedParts {

  final JournalStore store;
  final TimeSource time;
  final Duration timeout;
  final String jobVariable;
  final ArrivalLog arrivals;
  final ResultWriter results;
  final List<UnaryOperator<Runnable>> decorators;

  /** The clock of this process, which keeps working while the store cannot be reached. */
  final TimeSource localTime;

  /** The handle of the synchronizer itself. Each view has its own. */
  final StoreHandle handle;

  /** The jobs whose programs are inside {@code resume} in this process. */
  final Map<Scope, ProgramRun> programs = new ConcurrentHashMap<>();

  private final String resumeVariable;
  private final Supplier<Audience> findAudience;
  private final String operator;
  private final List<WaitObserver> observers;
  private final @Nullable PolledRuns polled;
  private final Optional<ListenerThread> listener;

  /** The waits of a read-only client, which has no session that could end them, by their stop. */
  private final Map<CountDownLatch, StoreHandle> readOnlyWaits = new ConcurrentHashMap<>();

  // Created lazily, because most agents never need them.
  private @Nullable SynchronizedAgentRegistry registry;
  private @Nullable Audience audience;

  SharedParts(
      JournalStore store,
      Scope scope,
      Supplier<Audience> findAudience,
      SynchronizerBuilder settings) {
    this.store = store;
    this.time = StoreClock.of(store, settings.time);
    this.localTime = settings.time;
    this.timeout = settings.timeout;
    this.jobVariable = settings.jobVariable();
    this.resumeVariable = settings.resumeVariable();
    this.results = new ResultWriter(settings.resultMapper);
    this.decorators = List.copyOf(settings.decorators);
    this.listener = ListenerThread.of(settings.listeners);
    this.handle =
        new StoreHandle(store, time, settings.shutdownGrace, listener, settings.sampling());
    handle.useScope(scope);
    handle.describeStoreAs(() -> findAudience.get().description().orElseThrow().get());
    this.arrivals = new ArrivalLog(store, time, handle);
    this.findAudience = findAudience;
    this.operator = settings.operator();
    this.observers = List.copyOf(settings.observers);
    this.polled =
        listener.isPresent() ? new PolledRuns(scope, other -> admin(other, handle)) : null;
    if (polled != null) {
      listener.get().watchCauses(polled::causes, time);
    }
  }

  Optional<ProgramRun> program(Scope scope) {
    return Optional.ofNullable(programs.get(scope));
  }

  /** Returns when the calls of {@code sync-diag resume} began under which this process runs. */
  List<Instant> enclosingResumes(Scope scope) {
    return scope.job().map(job -> Programs.enclosing(resumeVariable, job)).orElse(List.of());
  }

  /** Returns the observers of the waits in a scope. */
  List<WaitObserver> observers(Scope scope) {
    if (polled == null) {
      return observers;
    }
    List<WaitObserver> all = new ArrayList<>(observers);
    all.add(polled.observerOf(scope));
    return all;
  }

  /** Returns the registry, in which {@code owner} owns the agents that it executes. */
  synchronized SynchronizedAgentRegistry registry(Optional<String> run, StoreHandle owner) {
    if (registry == null) {
      registry = new SynchronizedAgentRegistry(store, time, handle, false);
    }
    return new SynchronizedAgentRegistry(registry, owner, run);
  }

  /** Creates the operations on a run, or on the whole store. */
  synchronized StoreAdmin admin(Scope scope, StoreHandle owner) {
    if (audience == null) {
      audience = findAudience.get();
    }
    return new StoreAdmin(
        store, SyncSpaces.syncPoints(scope), time, audience, owner, arrivals.in(scope), operator);
  }

  /**
   * Waits for a generation to end, without participating in it.
   *
   * @param generation the generation number, or 0 for the newest
   * @return the result, or empty if {@code maxWait} elapses or the owner is closed first
   */
  Optional<SyncResult> await(
      StoreHandle owner, JournalName point, long generation, Optional<Duration> maxWait)
      throws InterruptedException {
    Moment start = time.now();
    WatchOperation watch =
        WatchOperation.of(point.id(), point.space().in(store.location()), generation);
    Optional<SyncResult> seen;
    try {
      seen = owner.session().watch(owner, point, watch, maxWait);
    } catch (ReadOnlyStoreException e) {
      CountDownLatch stop = new CountDownLatch(1);
      readOnlyWaits.put(stop, owner);
      try {
        stopReadOnlyWaitsOfClosedOwners();
        seen = new ReadOnlyWatch(store, point, watch, time).await(start, maxWait, stop);
      } finally {
        readOnlyWaits.remove(stop);
      }
    }
    if (seen.isEmpty() && Thread.interrupted()) {
      throw new InterruptedException("Interrupted while waiting at \"" + point.id() + "\".");
    }
    return seen.map(it -> owner.readable(SyncSpaces.scopeOf(point.space()), it))
        .map(result -> result.withWaited(start.elapsedUntil(time.now())));
  }

  /** Closes a view, or else the synchronizer with all of its views. */
  void close(StoreHandle owner) {
    try {
      owner.close(this::stopReadOnlyWaitsOfClosedOwners);
    } finally {
      if (owner == handle) {
        listener.ifPresent(ListenerThread::close);
      }
    }
  }

  private void stopReadOnlyWaitsOfClosedOwners() {
    readOnlyWaits.forEach(
        (stop, owner) -> {
          if (owner.isClosed()) {
            stop.countDown();
          }
        });
  }
}
