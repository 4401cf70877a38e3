package io.agentsync.admin;

import io.agentsync.internal.agent.StartedCommands;
import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.synchronizer.StoredGathers;
import io.agentsync.internal.view.BoundedRead;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.TimeSource;
import io.agentsync.model.report.Progress;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * The door to a store for the tool and for {@code AgentSynchronizer}. It says which store that is,
 * and hands out the classes that work with it.
 *
 * <p>An instance covers the run or job of its synchronizer, or the whole store if neither is set.
 * This class is thread-safe.
 */
public final class StoreAdmin {

  private final ScopeContext context;
  private final StartedCommands commands;
  private final JournalStore store;
  private final TimeSource clock;
  private final Reports reports;

  private volatile Progress progress = Progress.NONE;

  @SuppressWarnings("exports")
  public StoreAdmin(ScopeContext context, StartedCommands commands) {
    this.context = context;
    this.commands = commands;
    this.store = context.store();
    this.clock = context.time();
    this.reports = new Reports(context);
  }

  /** Returns the surveys, diagnoses and repairs. */
  public Reports reports() {
    return reports;
  }

  /** Returns the checks and the cleanup. */
  public Maintenance maintenance() {
    return new Maintenance(context, reports, progress);
  }

  /**
   * Returns the job that this instance covers.
   *
   * @throws InvalidRequestException outside a job
   */
  public JobAdmin job() {
    return new JobAdmin(context);
  }

  public LocalAgents localAgents() {
    return new LocalAgents(context, reports.agents);
  }

  public ScriptWaits scriptWaits() {
    return new ScriptWaits(context, reports.agents);
  }

  @SuppressWarnings("exports")
  public StartedCommands commands() {
    return commands;
  }

  @SuppressWarnings("exports")
  public StoredGathers gathers() {
    return context.gathers();
  }

  /** Returns the run or job that this instance covers. */
  public Scope scope() {
    return context.scope();
  }

  /** Sets who is told how far a long report or cleanup has come. */
  public void onProgress(Progress listener) {
    progress = InternalModel.require("listener", listener);
    reports.cache.onProgress(listener);
  }

  /**
   * Returns the clock of the store's server, which the times in all results refer to; empty if the
   * store has none. Reading this clock never contacts the server, and gives the local time until
   * another call has done so.
   */
  public Optional<TimeSource> serverClock() {
    return clock instanceof StoreClock ? Optional.of(clock) : Optional.empty();
  }

  /** Updates {@link #serverClock} if necessary and possible. */
  public void refreshServerClock() {
    if (clock instanceof StoreClock shared) {
      shared.refresh(StoreClock.MAX_AGE);
    }
  }

  /** Returns whether the store's location exists, even if no store has been created there yet. */
  public boolean locationExists() {
    return store.locationExists();
  }

  /** Returns whether the store is a directory that has not been created yet. */
  public boolean isMissingDirectory() {
    return store.onOneMachine() && !store.locationExists();
  }

  /**
   * Runs a read, and gives up on it if a server takes too long. A store on this machine is read
   * without a limit.
   *
   * @return empty if the time ran out, or the thread was interrupted
   */
  public <T> Optional<T> readWithin(Duration limit, Supplier<T> read) {
    try {
      return Optional.of(new BoundedRead<>(store, "sync-diag-read", read).await(limit));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
