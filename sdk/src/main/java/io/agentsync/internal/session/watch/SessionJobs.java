package io.agentsync.internal.session.watch;

import io.agentsync.internal.diagnosis.reason.StoredReasons;
import io.agentsync.internal.follow.JobJournals;
import io.agentsync.internal.session.context.SessionContext;
import io.agentsync.internal.session.context.Ticker;
import io.agentsync.internal.syncpoint.CancelOperation;
import io.agentsync.internal.syncpoint.End;
import io.agentsync.internal.thread.BestEffort;
import io.agentsync.internal.thread.Threads;
import io.agentsync.journal.JournalName;
import io.agentsync.model.StoreException;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Stop;
import io.agentsync.model.report.StopWatcher;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process's view of its jobs: the check before a call (JOB-5, JOB-8), and the watchers that
 * are told when work is no longer needed (JOB-6). It remembers nothing about a job without
 * watchers.
 *
 * <p>This class is thread-safe.
 */
public final class SessionJobs {

  private static final Logger LOG = LoggerFactory.getLogger(SessionJobs.class);

  private final SessionContext context;
  private final JobPoll poll;
  private final Predicate<JournalName> awaited;
  private final ScheduledExecutorService polling = Threads.scheduler("agent-sync-jobs");

  /** Separate from the polls, so that a slow server delays no news from this process. */
  private final ExecutorService listeners = Threads.executor("agent-sync-stops");

  private final Map<String, Set<Watcher>> watchers = new HashMap<>();
  private @Nullable Future<?> timer;

  /**
   * What a check has found.
   *
   * @param used the names that have a journal or a tombstone
   */
  public record Standing(Optional<Cancellation> cancellation, Set<JournalName> used) {

    /** Returns whether the job is neither current nor canceled. */
    public boolean needsEntry(String job) {
      return cancellation.isEmpty() && !used.contains(JobJournals.CURRENT.journal(job));
    }
  }

  /**
   * Creates the view of a session.
   *
   * @param awaited tests whether a call of this process is waiting at a gather. Its worker then
   *     reports the end, so the polls need not read the gather too.
   */
  public SessionJobs(SessionContext context, Predicate<JournalName> awaited) {
    this.awaited = awaited;
    this.context = context;
    this.poll = new JobPoll(context);
  }

  /** Returns the operation that ends the waits of a canceled job. */
  public static CancelOperation ending(Cancellation by) {
    return CancelOperation.of(by, StoredReasons.ofCancellation(by.actor(), by.reason()));
  }

  /**
   * Makes a job current, unless it is canceled. This takes one request if the job is current
   * already.
   */
  public void enter(String job) {
    enter(job, check(job, List.of()));
  }

  /** Does the same for a job that has just been checked. */
  public void enter(String job, Standing found) {
    if (found.needsEntry(job)) {
      JobJournals.enter(context.store(), job, context.time().now().wall());
    }
  }

  /**
   * Finds out with one request whether a job is current or canceled, and whether other names are in
   * use.
   */
  public Standing check(String job, List<JournalName> others) {
    JournalName entry = JobJournals.CURRENT.journal(job);
    JournalName canceled = JobJournals.CANCELED.journal(job);
    List<JournalName> names = new ArrayList<>(List.of(entry, canceled));
    names.addAll(others);
    Set<JournalName> used = new HashSet<>();
    List<Cancellation> found = new ArrayList<>();
    context
        .store()
        .readAll(
            names,
            false,
            it -> {
              if (it.name().equals(canceled)) {
                it.journal().flatMap(JobJournals::cancellation).ifPresent(found::add);
              } else if (it.journal().isPresent()
                  || (it.tombstone().isPresent() && !it.name().equals(entry))) {
                used.add(it.name());
              }
            });
    found.forEach(this::canceled);
    return new Standing(found.stream().findFirst(), used);
  }

  /**
   * Begins to watch a job, and one of its gathers if given. The listener is called at most once.
   */
  public synchronized Watcher watch(
      String job, Optional<JournalName> gather, Consumer<Stop> listener) {
    Watcher watcher = new Watcher(job, gather, listener);
    watchers.computeIfAbsent(job, any -> new LinkedHashSet<>()).add(watcher);
    if (timer == null) {
      long tick = Ticker.TICK.toNanos();
      timer = polling.scheduleWithFixedDelay(this::poll, tick, tick, TimeUnit.NANOSECONDS);
    }
    return watcher;
  }

  /** Tells the watchers of a job that it is canceled. */
  public void canceled(Cancellation cancellation) {
    for (Watcher watcher : watchersOf(cancellation.job())) {
      watcher.cancellation = Optional.of(cancellation);
      watcher.tell(Stop.CANCELED);
    }
  }

  /** Tells the watchers of a gather how its newest attempt, which has just been read, has ended. */
  public void ended(JournalName gather, End end) {
    tell(watchersOf(gather.space().run().orElseThrow()), gather, end);
  }

  private static void tell(List<Watcher> watchers, JournalName gather, End end) {
    boolean canceled = end.cause().filter(StoredReasons::isCancellation).isPresent();
    for (Watcher watcher : watchers) {
      if (watcher.gather.equals(Optional.of(gather))) {
        watcher.tell(canceled ? Stop.CANCELED : Stop.GATHER_ENDED);
      }
    }
  }

  /** Reads what has changed, and tells the watchers. */
  public void poll() {
    try {
      // Taken first: a watcher that begins during the read may be working for a later attempt.
      List<Watcher> all = allWatchers();
      poll.run(
          all.stream().map(it -> it.job).collect(Collectors.toSet()),
          all.stream()
              .flatMap(it -> it.gather.stream())
              .filter(awaited.negate())
              .collect(Collectors.toSet()),
          this::canceled,
          (gather, end) -> tell(all, gather, end));
    } catch (StoreException e) {
      LOG.debug("The jobs of this process could not be checked. Their work continues.", e);
    } catch (RuntimeException | Error e) {
      // The timer would stop for good.
      BestEffort.report(e);
      LOG.warn("The jobs of this process could not be checked. Their work continues.", e);
    }
  }

  private synchronized List<Watcher> allWatchers() {
    return watchers.values().stream().flatMap(Set::stream).toList();
  }

  private synchronized List<Watcher> watchersOf(String job) {
    return List.copyOf(watchers.getOrDefault(job, Set.of()));
  }

  /** Ends a watch, and returns whether it was still running. */
  private synchronized boolean end(Watcher watcher, Optional<Stop> why) {
    Set<Watcher> ofJob = watchers.get(watcher.job);
    if (ofJob == null || !ofJob.remove(watcher)) {
      return false;
    }
    watcher.stop = why;
    if (ofJob.isEmpty()) {
      watchers.remove(watcher.job);
    }
    if (watchers.isEmpty() && timer != null) {
      timer.cancel(false);
      timer = null;
      polling.execute(poll::forget);
    }
    return true;
  }

  /** Ends all watches. */
  public void close() {
    allWatchers().forEach(Watcher::close);
    listeners.shutdown();
    if (context.store().onOneMachine()) {
      Threads.stop(polling);
    } else {
      // No file is open, and a poll may be waiting for the server.
      polling.shutdown();
    }
  }

  /** One caller's watch. */
  public final class Watcher implements StopWatcher {

    private final String job;
    private final Optional<JournalName> gather;
    private final Consumer<Stop> listener;
    private volatile Optional<Stop> stop = Optional.empty();
    private volatile Optional<Cancellation> cancellation = Optional.empty();

    private Watcher(String job, Optional<JournalName> gather, Consumer<Stop> listener) {
      this.job = job;
      this.gather = gather;
      this.listener = listener;
    }

    private void tell(Stop why) {
      if (end(this, Optional.of(why))) {
        listeners.execute(() -> listener.accept(why));
      }
    }

    /** Returns the job's cancellation, if this process has read it. */
    public Optional<Cancellation> cancellation() {
      return cancellation;
    }

    @Override
    public Optional<Stop> stop() {
      return stop;
    }

    @Override
    public void close() {
      end(this, Optional.empty());
    }
  }
}
