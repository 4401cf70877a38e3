package io.agentsync.spring;

import io.agentsync.admin.ServiceHealth;
import io.agentsync.model.StoreException;
import io.agentsync.model.StoreSurvey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A store, a clock and an executor that a test controls. Reads run on the test's own thread. */
final class ScriptedReads extends AbstractExecutorService {

  /** The reads that have been started, and that hang until the test runs them. */
  final Queue<Runnable> held = new ArrayDeque<>();

  int smallReads;
  int surveys;
  boolean reachable = true;
  Runnable duringSurvey = () -> {};

  private long nanos;
  private int untilHeld = -1;
  private Duration heldFor = Duration.ZERO;
  private boolean shutdown;

  final SharedReading reading = new SharedReading(this::smallRead, this::survey, this, () -> nanos);

  void advance(Duration time) {
    nanos += time.toNanos();
  }

  /** Makes the next small read hang, while the given time passes. */
  void holdSmallRead(Duration time) {
    untilHeld = 0;
    heldFor = time;
  }

  /** Makes the survey after the next small read hang. */
  void holdSurvey() {
    untilHeld = 1;
    heldFor = Duration.ZERO;
  }

  private void smallRead() {
    smallReads++;
    if (!reachable) {
      throw new StoreException("store", "is gone", null);
    }
  }

  /** Returns a result whose only cause is the number of the survey. */
  private ServiceHealth survey() {
    surveys++;
    duringSurvey.run();
    return new ServiceHealth(
        List.of("survey " + surveys),
        List.of(),
        new StoreSurvey(Optional.empty(), List.of(), List.of(), List.of(), List.of()));
  }

  @Override
  public void execute(Runnable read) {
    if (shutdown) {
      throw new RejectedExecutionException();
    }
    if (untilHeld-- == 0) {
      held.add(read);
      advance(heldFor);
    } else {
      read.run();
    }
  }

  @Override
  public void shutdown() {
    shutdown = true;
  }

  @Override
  public List<Runnable> shutdownNow() {
    shutdown();
    return List.of();
  }

  @Override
  public boolean isShutdown() {
    return shutdown;
  }

  @Override
  public boolean isTerminated() {
    return shutdown;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return shutdown;
  }
}
