package io.agentsync.testkit;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Delivery;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreBusyException;
import io.agentsync.model.StoreException;
import io.agentsync.model.UnknownSyncPointException;
import io.agentsync.model.WorkerFailure;
import io.agentsync.testkit.GatherChecker.Outcome;
import io.agentsync.testkit.TortureJob.Series;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A worker or a lead in one job after another. A worker may be late, fail, retry, deliver twice or
 * leave without a result, and a lead may give up and come back. See {@link GatherLog} for what they
 * log.
 */
final class TortureGatherer {

  private final TortureProcessMain process;
  private final int number;
  private final Series series;
  private final Random random;

  private interface Part {
    void play(TortureJob job, AgentSynchronizer view) throws InterruptedException;
  }

  TortureGatherer(TortureProcessMain process, int number, Series series, long seed) {
    this.process = process;
    this.number = number;
    this.series = series;
    this.random = new Random(seed);
  }

  void work() {
    inEachJob(this::workAt);
  }

  void lead() {
    inEachJob(this::leadAt);
  }

  private void inEachJob(Part part) {
    // A restarted process repeats a job that its predecessor may have been in.
    for (TortureJob job = TortureJob.current(series).previous(); begins(job); job = job.next()) {
      AgentSynchronizer view = job.view(process.synchronizer(Optional.empty()));
      try {
        part.play(job, view);
      } catch (InterruptedException e) {
        // The agent has given up.
      } catch (AgentSyncException e) {
        process.logFailedCall(e);
      }
      if (oneIn(10)) {
        new TortureOperator(process, random, true).operate(view, job.id(), job.worker(number));
      }
    }
  }

  /** Waits for the start of a job. Returns false if the process is ending. */
  private boolean begins(TortureJob job) {
    do {
      // An interrupt that came too late must not end the next call.
      Thread.interrupted();
      pause(50);
    } while (System.nanoTime() - job.startNanos() < 0 && !process.isEnding());
    return !process.isEnding();
  }

  private void workAt(TortureJob job, AgentSynchronizer view) throws InterruptedException {
    String worker = job.worker(number);
    if (oneIn(8)) {
      String failure = GatherChecker.FAILURE + System.nanoTime();
      log("deliver", job, worker, failure);
      logReceipt(failure, courier(job, view, worker).fail(WorkerFailure.reported(failure)));
      if (oneIn(3)) {
        return;
      }
    }
    if (oneIn(3)) {
      // Registering takes many round trips, so on a busy machine only these workers are in time.
      deliver(job, view, worker);
      return;
    }
    try {
      if (oneIn(20)) {
        try (Agent leaving = view.agent(worker).join()) {
          view.gathers().start(job.id(), worker);
          return;
        }
      }
      String result = result(job, worker);
      logReceipt(result, view.agent(worker).deliver(job.id(), me -> slowly(job, worker, result)));
    } catch (AgentConflictException e) {
      // A killed process has not been proven dead yet.
      deliver(job, view, worker);
    }
    if (oneIn(4)) {
      deliver(job, view, worker);
    }
  }

  private String slowly(TortureJob job, String worker, String result) {
    log("work", job, worker);
    pause(oneIn(20) ? 4000 : 1800);
    log("deliver", job, worker, GatherChecker.digest(result));
    return result;
  }

  private void deliver(TortureJob job, AgentSynchronizer view, String worker) {
    String result = result(job, worker);
    log("deliver", job, worker, GatherChecker.digest(result));
    logReceipt(result, courier(job, view, worker).deliver(result));
  }

  /** Gives a receipt for every second delivery, which the API would turn into an exception. */
  private static Courier courier(TortureJob job, AgentSynchronizer view, String worker) {
    return InternalAccess.admin(view).gathers().courier(job.id(), worker, note -> {});
  }

  /** Returns a result that differs from every other. */
  private String result(TortureJob job, String worker) {
    // A large one takes up to three appends (G-17).
    int large = 270_000 + random.nextInt(1_000_000);
    int length =
        oneIn(3) && largestResult(job.view(process.synchronizer(Optional.empty()))) > large
            ? large
            : random.nextInt(oneIn(10) ? 100_000 : 100);
    String padding = "x".repeat(length);
    return "%s/%s/%d %s".formatted(job, worker, System.nanoTime(), padding);
  }

  private void logReceipt(String content, Delivery receipt) {
    boolean failure = content.startsWith(GatherChecker.FAILURE);
    log("receipt", failure ? content : GatherChecker.digest(content), receipt.status());
  }

  private void leadAt(TortureJob job, AgentSynchronizer view) throws InterruptedException {
    String lead = "lead-%s-%d".formatted(series, number);
    Gathering<String> gathering = job.gathering(view, lead);
    pause(oneIn(4) ? 2500 : 200);
    log("lead", job, lead);
    try {
      Optional<Gathered<String>> early =
          oneIn(4) ? gathering.poll(Duration.ofMillis(1 + random.nextInt(500))) : Optional.empty();
      logOutcome(job, lead, early.isPresent() ? early.get() : gathering.awaitOutcome());
      if (oneIn(3)) {
        view.cleanupSyncPoint(job.id());
      }
      if (job.isJob()) {
        reopenOrCancel(view.job(job.toString()), job.id());
      }
      if (job.inRun() && oneIn(2)) {
        logOutcome(job, lead, job.gathering(view, lead).awaitOutcome());
      }
    } catch (InvalidRequestException refused) {
      // Only outside a run is a lead refused after the end (G-7).
      if (job.inRun()) {
        throw refused;
      }
    } catch (UnknownSyncPointException | StoreBusyException e) {
      // The gather has just been cleaned up, or is being cleaned up.
    } finally {
      log("left", job, lead);
    }
  }

  private void reopenOrCancel(SyncJob job, String gatherId) {
    if (oneIn(6)) {
      job.cancel();
      return;
    }
    try {
      job.reopen(gatherId);
    } catch (StoreException e) {
      throw e;
    } catch (AgentSyncException refused) {
      if (!job.isCanceled()) {
        throw refused;
      }
    }
  }

  private void logOutcome(TortureJob job, String lead, Gathered<String> gathered) {
    if (gathered.canceled()) {
      // The call may have been refused, and then has the outcome of no attempt.
      return;
    }
    log("outcome", GatherLog.words(Outcome.of(job.toString(), lead, gathered)));
  }

  private void log(Object... words) {
    process.log("gather", Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ")));
  }

  private void pause(int mostMillis) {
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(mostMillis)));
  }

  private boolean oneIn(int chances) {
    return random.nextInt(chances) == 0;
  }

  private static int largestResult(AgentSynchronizer sync) {
    return InternalAccess.admin(sync).gathers().largestResult();
  }
}
