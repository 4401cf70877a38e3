package io.agentsync.spring;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.admin.ServiceHealth;
import io.agentsync.admin.StoreAdmin;
import io.agentsync.model.text.Scope;
import io.agentsync.spring.BackgroundRead.End;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The reading of the store that the health indicator and the gauges share. Callers wait for the
 * {@link ReachabilityCheck}, whose cost is constant, but only for the first survey of the whole
 * store. Nothing is read while nobody asks.
 */
final class SharedReading implements AutoCloseable {

  /** What is known about the store. */
  sealed interface State {}

  /**
   * The result of a survey.
   *
   * @param age how long ago the survey ended
   */
  record Surveyed(ServiceHealth found, Duration age) implements State {}

  /** Why there is no result. */
  record Unavailable(String error) implements State {}

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final ReachabilityCheck reachability;
  private final SurveySchedule surveys;
  private final ExecutorService threads;
  private final LongSupplier nanos;

  SharedReading(
      Runnable smallRead,
      Supplier<ServiceHealth> survey,
      ExecutorService threads,
      LongSupplier nanos) {
    this.reachability = new ReachabilityCheck(smallRead, threads, nanos);
    this.surveys = new SurveySchedule(survey, threads, nanos);
    this.threads = threads;
    this.nanos = nanos;
  }

  static SharedReading of(AgentSynchronizer synchronizer, Duration forgetAfter) {
    // The synchronizer's own reports cover only its job or run, if it has one.
    StoreAdmin wholeStore = InternalAccess.admin(InternalAccess.in(synchronizer, Scope.NONE));
    // A thread must inherit no thread-local values from the request that needs it.
    ThreadFactory threads =
        Thread.ofPlatform()
            .daemon()
            .name("agent-sync-health")
            .inheritInheritableThreadLocals(false)
            .factory();
    return new SharedReading(
        () -> ServiceHealth.requireReachable(wholeStore),
        () -> ServiceHealth.read(wholeStore, forgetAfter),
        Executors.newCachedThreadPool(threads),
        System::nanoTime);
  }

  /** Returns the latest reading, and starts the next one if it is due. */
  State get() {
    try {
      State state = null;
      while (state == null) {
        state = poll();
      }
      return state;
    } catch (RejectedExecutionException closed) {
      // A meter registry publishes once more when it is closed.
      State last = shown();
      return last != null ? last : new Unavailable("The application is shutting down.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Unavailable("The thread was interrupted while it was waiting for the store.");
    }
  }

  /** Returns null if the store responds, but the first survey is still running. */
  private @Nullable State poll() throws InterruptedException {
    String error = reachability.error();
    if (error != null) {
      surveys.noteOutage();
      return new Unavailable(error);
    }
    surveys.refresh(ReachabilityCheck.PAUSE);
    return shown();
  }

  private @Nullable State shown() {
    End<ServiceHealth> end = surveys.shown();
    if (end == null) {
      return null;
    }
    ServiceHealth found = end.value();
    return found == null
        ? new Unavailable(String.valueOf(end.error()))
        : new Surveyed(found, Duration.ofNanos(nanos.getAsLong() - end.at()));
  }

  /**
   * Starts no more reads, and waits briefly for those that are running. A read of the store cannot
   * be interrupted, so a longer one ends by itself, and its result is dropped.
   */
  @Override
  public void close() {
    threads.shutdown();
    try {
      threads.awaitTermination(CLOSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
