package io.agentsync;

import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.session.LeadCall;
import io.agentsync.internal.syncpoint.EndRules;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.internal.syncpoint.Success;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Arguments;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.Timeouts;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lead's wait for the results of its workers, prepared by {@link Agent#gather}.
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

  private static final Logger LOG = LoggerFactory.getLogger(Gathering.class);

  /** The time beyond a worker's timeout for which a gather outlasts a lead that renews it. */
  private static final Duration MARGIN = Duration.ofSeconds(30);

  /** The longest timeout that a record can hold. */
  private static final Duration LONGEST = Duration.ofDays(3650);

  private final Gathers gathers;
  private final JournalName name;
  private final String lead;
  private final ResultType<T> type;
  private final GatherOwner owner;
  private final boolean insideResume;
  private final SyncOptions.Builder options = SyncOptions.builder();
  private Set<String> workers = Set.of();
  private Optional<Integer> size = Optional.empty();
  private Optional<Integer> atLeast = Optional.empty();
  private Optional<ResultStream> stream = Optional.empty();
  private Optional<Integer> quorum = Optional.empty();
  private Optional<Duration> retryGrace = Optional.empty();
  private Optional<Duration> eachWithin = Optional.empty();
  private boolean failFast;
  private boolean noWorkers;
  private boolean resumes;
  private volatile ShownNames shown = ShownNames.STORED;

  Gathering(Gathers gathers, JournalName name, String lead, ResultType<T> type, GatherOwner owner) {
    this.gathers = gathers;
    this.name = name;
    this.lead = lead;
    this.type = type;
    this.owner = owner;
    this.insideResume = ResumedJobs.expectsReplays(gathers.synchronizer);
  }

  /** Names the workers. This replaces an earlier call of {@code from} or {@link #expect}. */
  public Gathering<T> from(String... names) {
    return from(Arrays.asList(Arguments.require("workers", names)));
  }

  /**
   * Like {@link #from(String...)}, with a collection. If it is empty and {@link #atLeast} is not
   * set, the wait succeeds immediately.
   */
  public Gathering<T> from(Collection<String> names) {
    Names.requireAll("agent ID", Arguments.require("workers", names));
    this.workers = Set.copyOf(names);
    this.noWorkers = names.isEmpty();
    this.size = Optional.of(workers.size());
    return this;
  }

  /**
   * Gives the number of workers instead of their names. The workers are then the first ones that
   * deliver, fail or are lost. A count of 0 is like an empty collection of names.
   */
  public Gathering<T> expect(int count) {
    this.workers = Set.of();
    this.noWorkers = count == 0;
    this.size = Optional.of(count);
    return this;
  }

  /**
   * Lets the gather succeed, with the outcome {@code FORCED}, if this many workers have succeeded.
   * It still waits for the other workers until the deadline.
   */
  public Gathering<T> atLeast(int results) {
    this.atLeast = Optional.of(results);
    return this;
  }

  /**
   * Completes the gather as soon as this many workers have succeeded, without waiting for the
   * others. This cannot be combined with {@link #atLeast}.
   *
   * @throws InvalidRequestException outside a job
   */
  public Gathering<T> quorum(int results) {
    requireJob("quorum");
    this.quorum = Optional.of(results);
    return this;
  }

  /**
   * Fails the gather as soon as so many workers have failed or were lost that it cannot succeed.
   *
   * @throws InvalidRequestException outside a job
   */
  public Gathering<T> failFast() {
    requireJob("failFast");
    this.failFast = true;
    return this;
  }

  /**
   * Gives a failed worker this much time to start again, before its failure can end the gather. Use
   * it if the launcher of the workers retries them.
   *
   * @throws InvalidRequestException outside a job
   */
  public Gathering<T> retryGrace(Duration grace) {
    requireJob("retryGrace");
    this.retryGrace = Optional.of(Timeouts.require("A grace period for retries", grace));
    return this;
  }

  private void requireJob(String option) {
    if (!name.space().inJob()) {
      throw new InvalidRequestException(
          "The gather \"%s\" is not in a job, so it cannot use %s. Create the lead and its workers with job(id).agent(name)."
              .formatted(name.id(), option));
    }
  }

  /**
   * Sets the timeout, which starts with the first lead's call. The default is the synchronizer's.
   *
   * @throws InvalidRequestException if it is shorter than 1 millisecond or longer than 10 years
   */
  public Gathering<T> within(Duration timeout) {
    options.timeout(timeout);
    this.eachWithin = Optional.empty();
    return this;
  }

  /**
   * Keeps the gather from timing out for as long as this lead is waiting (G-16). The caller has to
   * enforce the timeout of each worker. This replaces an earlier call of {@link #within}.
   */
  Gathering<T> withoutCountingQueue(Duration each) {
    Duration limit = Timeouts.require(each);
    options.timeout(Collections.min(List.of(limit.plus(MARGIN), LONGEST)));
    this.eachWithin = Optional.of(limit);
    return this;
  }

  /** Sets how long a dead worker has for a restart; see {@link SyncOptions.Builder#lossGrace}. */
  public Gathering<T> lossGrace(Duration grace) {
    options.lossGrace(grace);
    return this;
  }

  /** Waits for dead workers until the deadline, instead of counting them as lost. */
  public Gathering<T> waitForLost() {
    options.waitForLost();
    return this;
  }

  /**
   * Passes each result to a callback as soon as it arrives, with the name of its worker. By the end
   * of the wait, the callback has received every entry of {@link Gathered#values} once, even if the
   * gather fails.
   *
   * <p>The callback runs on the waiting thread or, with {@link #awaitAsync}, on the default
   * executor of {@link CompletableFuture}, one call at a time. If it throws an exception, the wait
   * ends with that exception, and the results stay in the store.
   */
  public Gathering<T> onResult(BiConsumer<String, ? super T> callback) {
    this.stream = Optional.of(ResultStream.of(type, Arguments.require("callback", callback)));
    return this;
  }

  /**
   * Like {@link #onResult}, with the results as they were written. This is only for {@code
   * sync-diag}.
   */
  @SuppressWarnings("exports")
  public Gathering<T> onStoredResult(BiConsumer<String, Optional<StoredPayload>> callback) {
    Arguments.require("callback", callback);
    this.stream = Optional.of(new ResultStream(it -> callback.accept(it.worker(), it.result())));
    return this;
  }

  /**
   * Says that this call continues an earlier wait of the same lead, after {@link #poll} has
   * returned nothing. Outside a run, it then gets an outcome that came between the two calls.
   */
  public Gathering<T> resume() {
    this.resumes = true;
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
    Gathered<T> gathered = awaitOutcome();
    if (!gathered.success()) {
      throw failure(gathered);
    }
    return gathered;
  }

  GatherFailedException failure(Gathered<T> gathered) {
    if (gathered.canceled()) {
      return new GatherFailedException(gathered, "");
    }
    List<String> advice = new ArrayList<>();
    if (name.space().inJob()) {
      // The message already says what went wrong, but not how to repeat the work.
      gathered
          .result()
          .cause()
          .ifPresent(cause -> cause.summary().stream().skip(1).forEach(advice::add));
      Scope job = gathers.synchronizer.scope();
      Action next = Action.nextAttempt(job, gathered.status(), insideResume);
      if (gathered.result().outcome().ofGeneration()
          && !gathered.result().success()
          && !next.command().isEmpty()) {
        advice.add(
            "In Java, open the same job with sync.job(\"%s\"), and use %s."
                .formatted(job.id(), Audience.method(next)));
      }
    }
    advice.add(gathers.synchronizer.admin().adviceOn(name.id()).strip());
    return new GatherFailedException(gathered, String.join("\n", advice), shown::inText);
  }

  /** Passes a recorded result to the callback, while the waiting thread is busy running workers. */
  void passOn(String worker, StoredPayload result) {
    stream.ifPresent(it -> it.pass(new Success(worker, Optional.of(result))));
  }

  /** Like {@link #await}, but also returns a failed gather, so check {@link Gathered#success}. */
  public Gathered<T> awaitOutcome() throws InterruptedException {
    return observed(Optional.empty()).orElseThrow(this::stopped);
  }

  /**
   * Like {@link #awaitOutcome}, but returns a future, and occupies no thread while it waits. The
   * future also completes normally if the gather fails, so check {@link Gathered#success}.
   * Canceling it, or closing the agent, leaves the gather open.
   *
   * @throws InvalidRequestException if no workers are given
   */
  public CompletableFuture<Gathered<T>> awaitAsync() {
    return gathers.waits.async(
        name.id(),
        lead,
        () -> gathers.synchronizer.arrivals.attempt(name.id(), lead, this::leadAsync),
        Gathered::result);
  }

  /**
   * Like {@link #awaitOutcome}, but returns nothing if the gather is still open after {@code
   * maxWait}. Its deadline keeps running, and the next call {@linkplain #resume resumes} the wait.
   */
  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    Optional<Gathered<T>> gathered = observed(Optional.of(Timeouts.require(maxWait)));
    resumes |= gathered.isEmpty();
    return gathered;
  }

  private Optional<Gathered<T>> observed(Optional<Duration> maxWait) throws InterruptedException {
    return gathers.waits.gathering(
        name.id(),
        lead,
        () -> gathers.synchronizer.arrivals.attempt(name.id(), lead, () -> lead(maxWait)));
  }

  private Optional<Gathered<T>> lead(Optional<Duration> maxWait) throws InterruptedException {
    if (needsNoWait()) {
      return Optional.of(ofNoWorkers());
    }
    Moment start = gathers.shared.time.now();
    LeadCall call = call(maxWait.isEmpty());
    Optional<Answer> answer = gathers.handle.session().lead(gathers.handle, name, call, maxWait);
    if (answer.isEmpty() && Thread.interrupted()) {
      throw new InterruptedException("Interrupted while waiting at \"" + name.id() + "\".");
    }
    return answer.map(it -> finish(it, start));
  }

  private CompletableFuture<Gathered<T>> leadAsync() {
    if (needsNoWait()) {
      return CompletableFuture.completedFuture(ofNoWorkers());
    }
    Moment start = gathers.shared.time.now();
    LeadCall call = call(true);
    return gathers
        .handle
        .session()
        .leadAsync(
            gathers.handle, name, call, answer -> finish(answer.orElseThrow(this::stopped), start));
  }

  private boolean needsNoWait() {
    return noWorkers && atLeast.isEmpty() && quorum.isEmpty();
  }

  private Gathered<T> ofNoWorkers() {
    Optional<Cancellation> canceled =
        name.space().inJob() ? gathers.synchronizer.admin().job().cancellation() : Optional.empty();
    return GatherOutcomes.ofNoWorkers(
            name.id(), name.space().run(), canceled, gathers.shared.time.now().wall(), Object.class)
        .as(type);
  }

  /** Checks the options before it begins a session, so that an invalid call creates no store. */
  private LeadCall call(boolean stays) {
    GatherPlan plan = plan();
    Request request =
        new Request(
            name.id(),
            name.space().run(),
            name.space().in(gathers.synchronizer.location()),
            lead,
            Optional.of(gathers.handle.session().id()),
            plan,
            resumes,
            stream.isPresent(),
            stays,
            ResumedJobs.runOf(gathers.synchronizer, name, !owner.inputs().workers().isEmpty()),
            0,
            owner.inputs());
    return new LeadCall(
        owner.prepare(request),
        // The owner may just have changed this option.
        options.build().lossGrace(),
        owner.steps(),
        owner::begun,
        success -> stream.orElseThrow().pass(readable(success)));
  }

  private Success readable(Success success) {
    String worker = success.worker();
    return new Success(
        worker,
        success
            .result()
            .map(
                it ->
                    gathers.handle.readable(
                        gathers.synchronizer.scope(), Map.<String, Object>of(worker, it)))
            .map(it -> (StoredPayload) it.get(worker)));
  }

  private Gathered<T> finish(Answer answer, Moment start) {
    GatherOutcomes outcomes = gathers.synchronizer.admin().explain(answer.gather());
    Moment now = gathers.shared.time.now();
    SyncResult result =
        gathers.handle.readable(
            gathers.synchronizer.scope(), outcomes.forLead(lead, withAdvice(answer), start, now));
    List<String> warnings =
        new ArrayList<>(
            new LeadWarnings(gathers.synchronizer.admin(), owner, lead, insideResume)
                .of(answer, now.wall()));
    shown = answer.gather().names();
    warnings.replaceAll(shown::inText);
    Gathered<T> gathered = gathered(result, outcomes, warnings);
    if (gathered.failures().values().stream()
        .anyMatch(it -> it.kind() == WorkerFailure.Kind.UNREADABLE)) {
      owner.afterUnreadableResults().or(() -> afterLostResults(result)).ifPresent(warnings::add);
      gathered = gathered(result, outcomes, warnings);
    }
    return handOver(gathered);
  }

  private static Optional<String> afterLostResults(SyncResult result) {
    return Payloads.damaged(result.payloads()).isEmpty()
        ? Optional.empty()
        : Optional.of(
            "To repeat only the workers whose stored results are lost, resume the job, and run it again.");
  }

  private Gathered<T> gathered(SyncResult result, GatherOutcomes outcomes, List<String> warnings) {
    List<String> order = owner.inputs().workers();
    if (order.isEmpty() && result.outcome().ofGeneration()) {
      order = outcomes.gather().inputOrder();
    }
    return new Gathered<>(result, outcomes.status(), Object.class, warnings)
        .withErrorDetails(outcomes.gather().errorDetails())
        .as(type, order);
  }

  private Answer withAdvice(Answer answer) {
    String advice =
        name.space().inJob()
            ? ". Ask for the same workers, or start this stage over with `redo %s`, which repeats less than a new job ID"
                .formatted(name.id())
            : ". Ask for the same workers, or use a new ID";
    return new Answer(
        answer.gather(),
        answer.mismatch().map(it -> owner.mismatch(answer.gather()).orElse(it + advice)),
        answer.late(),
        answer.replayed(),
        answer.latecomer());
  }

  private Gathered<T> handOver(Gathered<T> gathered) {
    owner.ended();
    log(gathered);
    gathers.handle.tell(lead, gathered.result());
    gathers.program().ifPresent(it -> it.received(name, gathered.result()));
    stream.ifPresent(it -> it.finish(gathered));
    owner.collected(gathered.result());
    return gathered;
  }

  AgentSyncException stopped() {
    String why = gathers.handle.isExiting() ? ", because its process is shutting down" : "";
    return new AgentSyncException(
        "%s was stopped while it was waiting at %s%s."
            .formatted(
                lead.equals(WorkerNames.ofLead(name.id())) ? "The program" : "Agent " + lead,
                name.id(),
                why),
        new CancellationException());
  }

  /** Returns the plan, once the options have been checked. */
  GatherPlan plan() {
    Duration timeout = options.build().timeout().orElse(gathers.shared.timeout);
    int count =
        size.orElseThrow(
            () ->
                new InvalidRequestException(
                    "Agent \"%s\" has no workers to wait for at \"%s\". Name them in from(...), or give their number in expect(...)."
                        .formatted(lead, name.id())));
    if (quorum.isPresent() && atLeast.isPresent()) {
      throw new InvalidRequestException(
          "A gather cannot have both a quorum and a minimum. Use quorum to stop at the first results, or atLeast to wait for the other workers too.");
    }
    EndRules rules = new EndRules(quorum.isPresent(), failFast, retryGrace, eachWithin);
    return new GatherPlan(workers, count, quorum.or(() -> atLeast), timeout, rules);
  }

  private void log(Gathered<T> gathered) {
    if (gathered.result().late()
        && gathered.result().outcome().ofGeneration()
        && !gathered.result().success()
        && gathers.keepsPartial()) {
      LOG.info("The gather {} replays its failure.", gathers.synchronizer.scope().inLog(name.id()));
      return;
    }
    Cause cause = gathered.result().cause().orElse(null);
    Scope scope = gathers.synchronizer.scope();
    gathered.warnings().forEach(warning -> LOG.warn("{}", scope.withJob(warning)));
    if (cause != null && cause.urgent() && cause.kind() != CauseKind.RUN_USED_AGAIN) {
      LOG.warn(
          "{} gather {} ended with {}: {}",
          shown.isProgram(lead) ? "The" : gathers.whose(lead),
          scope.inLog(name.id()),
          gathered.result().outcome(),
          shown.inText(String.join(" ", cause.summary())));
    }
    if (!gathered.status().unexpected().isEmpty() && !workers.isEmpty()) {
      LOG.warn(
          "The gather {} has deliveries from {}, which {} did not ask for. Check the names for a typo.",
          scope.inLog(name.id()),
          gathered.status().unexpected().stream()
              .map(shown::name)
              .collect(Collectors.joining(", ")),
          shown.name(lead));
    }
  }
}
