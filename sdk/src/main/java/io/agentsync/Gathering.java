package io.agentsync;

import io.agentsync.internal.lead.GatherLead;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/**
 * A lead's wait for the results of workers that something other than {@link SyncJob#fanOut} starts,
 * prepared by {@link Agent#gather}.
 *
 * <p>A <em>gather</em> is the fan-in after a fan-out. Each worker delivers one result and exits. It
 * does not know the other workers and waits for no one, and it may finish before the lead starts:
 *
 * <pre>{@code
 * try (SyncJob job = sync.job()) {
 *   job.agent("researcher").deliver("findings", me -> "what it found");
 *
 *   Gathered<String> found =
 *       job.agent("lead").call(me -> me.gather("findings", String.class).from("researcher").await());
 *   found.values();   // the results, by worker
 *   found.failures(); // why the other workers have none
 * }
 * }</pre>
 *
 * <p>The gather ends when every worker has delivered, failed or been lost, or at the deadline. One
 * worker's failure never discards the results of the others.
 *
 * <p><b>An ID is used once.</b> In a {@linkplain SyncJob job}, a restarted lead gets the same
 * outcome again, and {@link SyncJob#resume} gives a failed gather another attempt. In a loop, put
 * the round into the ID: an agent that waits for the same attempt twice is refused. Outside a job
 * or run, so is any lead that starts after the end.
 *
 * <p>If the workers run in the lead's process, {@link FanOut} also starts and stops them.
 *
 * <p>This class is not thread-safe.
 *
 * @param <T> the type of the results
 */
public final class Gathering<T> {

  private final GatherLead<T> lead;

  Gathering(GatherLead<T> lead) {
    this.lead = lead;
  }

  /** Names the workers. This replaces an earlier call of {@code from} or {@link #expect}. */
  public Gathering<T> from(String... names) {
    return from(Arrays.asList(InternalModel.require("workers", names)));
  }

  /**
   * Like {@link #from(String...)}, with a collection. If it is empty and {@link #atLeast} is not
   * set, the wait succeeds immediately.
   */
  public Gathering<T> from(Collection<String> names) {
    lead.from(names);
    return this;
  }

  /**
   * Gives the number of workers instead of their names. The workers are then the first ones that
   * deliver, fail or are lost. A count of 0 is like an empty collection of names.
   */
  public Gathering<T> expect(int count) {
    lead.expect(count);
    return this;
  }

  /**
   * Lets the gather succeed, with the outcome {@code FORCED}, if this many workers have succeeded.
   * It still waits for the other workers until the deadline.
   */
  public Gathering<T> atLeast(int results) {
    lead.atLeast(results);
    return this;
  }

  /**
   * Completes the gather as soon as this many workers have succeeded, without waiting for the
   * others. This cannot be combined with {@link #atLeast}.
   *
   * @throws InvalidRequestException outside a job
   */
  public Gathering<T> quorum(int results) {
    lead.quorum(results);
    return this;
  }

  /**
   * Fails the gather as soon as so many workers have failed or were lost that it cannot succeed.
   *
   * @throws InvalidRequestException outside a job
   */
  public Gathering<T> failFast() {
    lead.failFast();
    return this;
  }

  /**
   * Gives a failed worker this much time to start again, before its failure can end the gather. Use
   * it if the launcher of the workers retries them.
   *
   * @throws InvalidRequestException outside a job
   */
  public Gathering<T> retryGrace(Duration grace) {
    lead.retryGrace(grace);
    return this;
  }

  /**
   * Sets the timeout, which starts with the first lead's call. The default is the synchronizer's.
   *
   * @throws InvalidRequestException if it is shorter than 1 millisecond or longer than 10 years
   */
  public Gathering<T> within(Duration timeout) {
    lead.within(timeout);
    return this;
  }

  /** Sets how long a dead worker has for a restart; see {@link SyncOptions.Builder#lossGrace}. */
  public Gathering<T> lossGrace(Duration grace) {
    lead.lossGrace(grace);
    return this;
  }

  /** Waits for dead workers until the deadline, instead of counting them as lost. */
  public Gathering<T> waitForLost() {
    lead.waitForLost();
    return this;
  }

  /**
   * Passes each result to a callback as soon as it arrives, with the name of its worker. By the end
   * of the wait, the callback has received every entry of {@link Gathered#values} once, even if the
   * gather fails.
   *
   * <p>The callback runs on the waiting thread or, with {@link #awaitAsync}, on a thread of the
   * library, one call at a time. If it throws an exception, the wait ends with that exception, and
   * the results stay in the store.
   */
  public Gathering<T> onResult(BiConsumer<String, ? super T> callback) {
    lead.onResult(callback);
    return this;
  }

  /** Like {@link #onResult}, with the results as they were written. */
  Gathering<T> onStoredResult(BiConsumer<String, Optional<StoredPayload>> callback) {
    lead.onStoredResult(callback);
    return this;
  }

  /**
   * Says that this call continues an earlier wait of the same lead, after {@link #poll} has
   * returned nothing. Outside a run, it then gets an outcome that came between the two calls.
   */
  public Gathering<T> resume() {
    lead.resume();
    return this;
  }

  /**
   * Blocks until the gather ends, and returns the results if there are enough of them.
   *
   * @throws GatherFailedException if there are not. It carries the delivered results.
   * @throws InvalidRequestException if no workers are given or the ID has been used: by this agent
   *     in a job, or by anyone outside a run
   * @throws InterruptedException if the thread is interrupted, which leaves the gather open
   */
  public Gathered<T> await() throws InterruptedException {
    return lead.await();
  }

  /** Like {@link #await}, but also returns a failed gather, so check {@link Gathered#success}. */
  public Gathered<T> awaitOutcome() throws InterruptedException {
    return lead.awaitOutcome();
  }

  /**
   * Like {@link #awaitOutcome}, but returns a future, and occupies no thread while it waits. The
   * future also completes normally if the gather fails, so check {@link Gathered#success}.
   * Canceling it, or closing the agent, leaves the gather open.
   *
   * @throws InvalidRequestException if no workers are given
   */
  public CompletableFuture<Gathered<T>> awaitAsync() {
    return lead.awaitAsync();
  }

  /**
   * Like {@link #awaitOutcome}, but returns nothing if the gather is still open after {@code
   * maxWait}. Its deadline keeps running, and the next call {@linkplain #resume resumes} the wait.
   */
  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    return lead.poll(maxWait);
  }
}
