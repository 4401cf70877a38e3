package io.agentsync.internal.lead;

import io.agentsync.internal.diagnosis.GatherOutcomes;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.session.LeadCall;
import io.agentsync.internal.session.context.LoggedAgents;
import io.agentsync.internal.synchronizer.ResumedJobs;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.EndRules;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.internal.syncpoint.LeadOperation.Request;
import io.agentsync.internal.syncpoint.Success;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.Moment;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Audience;
import io.agentsync.model.report.Cancellation;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.report.ShownNames;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Payloads;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.StoredPayload;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A lead's wait at a gather: its options, its call to the session, and the outcome with its
 * warnings. {@code Gathering} describes the options. This class is not thread-safe.
 */
public final class GatherLead<T> {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.GATHERING);

  /** The time beyond a worker's timeout for which a gather outlasts a lead that renews it. */
  private static final Duration MARGIN = Duration.ofSeconds(30);

  /** The longest timeout that a record can hold. */
  private static final Duration LONGEST = Duration.ofDays(3650);

  private final ScopeContext context;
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
  private volatile @Nullable GatherOutcomes latest;

  public GatherLead(
      ScopeContext context, String gatherId, String lead, ResultType<T> type, GatherOwner owner) {
    this.context = context;
    this.name = context.gathers().journal(gatherId);
    this.lead = Names.require("agent ID", lead);
    this.type =
        InternalModel.readBy(InternalModel.require("type", type), context.resultWriter().mapper());
    this.owner = owner;
    this.insideResume = ResumedJobs.expectsReplays(context);
  }

  public void from(Collection<String> names) {
    Names.requireAll("agent ID", InternalModel.require("workers", names));
    this.workers = Set.copyOf(names);
    this.noWorkers = names.isEmpty();
    this.size = Optional.of(workers.size());
  }

  public void expect(int count) {
    this.workers = Set.of();
    this.noWorkers = count == 0;
    this.size = Optional.of(count);
  }

  public void atLeast(int results) {
    this.atLeast = Optional.of(results);
  }

  public void quorum(int results) {
    requireJob("quorum");
    this.quorum = Optional.of(results);
  }

  public void failFast() {
    requireJob("failFast");
    this.failFast = true;
  }

  public void retryGrace(Duration grace) {
    requireJob("retryGrace");
    this.retryGrace =
        Optional.of(InternalModel.requireTimeout("A grace period for retries", grace));
  }

  private void requireJob(String option) {
    if (!name.space().inJob()) {
      throw new InvalidRequestException(
          "The gather \"%s\" is not in a job, so it cannot use %s. Create the lead and its workers with job(id).agent(name)."
              .formatted(name.id(), option));
    }
  }

  public void within(Duration timeout) {
    options.timeout(timeout);
    this.eachWithin = Optional.empty();
  }

  /**
   * Keeps the gather from timing out for as long as this lead is waiting (G-16). The caller has to
   * enforce the timeout of each worker. This replaces an earlier call of {@link #within}.
   */
  public void withoutCountingQueue(Duration each) {
    Duration limit = InternalModel.requireTimeout(each);
    options.timeout(Collections.min(List.of(limit.plus(MARGIN), LONGEST)));
    this.eachWithin = Optional.of(limit);
  }

  public void lossGrace(Duration grace) {
    options.lossGrace(grace);
  }

  public void waitForLost() {
    options.waitForLost();
  }

  public void onResult(BiConsumer<String, ? super T> callback) {
    this.stream = Optional.of(ResultStream.of(type, InternalModel.require("callback", callback)));
  }

  public void onStoredResult(BiConsumer<String, Optional<StoredPayload>> callback) {
    InternalModel.require("callback", callback);
    this.stream = Optional.of(new ResultStream(it -> callback.accept(it.worker(), it.result())));
  }

  public void resume() {
    this.resumes = true;
  }

  public Gathered<T> await() throws InterruptedException {
    Gathered<T> gathered = awaitOutcome();
    if (!gathered.success()) {
      throw failure(gathered);
    }
    return gathered;
  }

  public GatherFailedException failure(Gathered<T> gathered) {
    if (gathered.canceled()) {
      return new GatherFailedException(gathered, "");
    }
    List<CharSequence> advice = new ArrayList<>();
    if (latest != null) {
      latest
          .gather()
          .endedBy()
          .ifPresent(it -> advice.add(Text.of("The gather was ended by ", it, ".")));
    }
    if (name.space().inJob()) {
      // The message already says what went wrong, but not how to repeat the work.
      summary(gathered).stream().skip(1).forEach(advice::add);
      Scope job = context.scope();
      Action next = Action.nextAttempt(job, gathered.status(), insideResume);
      if (gathered.result().outcome().ofGeneration()
          && !gathered.result().success()
          && !next.command().isEmpty()) {
        advice.add(
            "In Java, open the same job with sync.job(\"%s\"), and use %s."
                .formatted(job.id(), Audience.method(next)));
      }
    }
    advice.add(context.adviceOn(name.id()).strip());
    advice.removeIf(CharSequence::isEmpty);
    return InternalModel.gatherFailed(
        gathered,
        Text.join("\n", advice),
        latest == null ? Optional.empty() : latest.excuses(),
        latest == null ? Map.of() : latest.messages(),
        this::show);
  }

  /** Returns the two lines about the cause of the latest outcome, if it has one. */
  private List<Text> summary(Gathered<T> gathered) {
    Cause cause = gathered.result().cause().orElse(null);
    if (cause == null) {
      return List.of();
    }
    return Optional.ofNullable(latest)
        .flatMap(GatherOutcomes::explanation)
        .filter(it -> it.toCause().equals(cause))
        .orElseGet(() -> Explanation.of(cause, context.scope()))
        .summary();
  }

  private ShownNames names() {
    return latest == null ? ShownNames.STORED : latest.gather().names();
  }

  private Text show(Text text) {
    return names().show(text.in(context.scope()));
  }

  /** Passes a recorded result to the callback, while the waiting thread is busy running workers. */
  public void passOn(String worker, StoredPayload result) {
    stream.ifPresent(it -> it.pass(new Success(worker, Optional.of(result))));
  }

  public Gathered<T> awaitOutcome() throws InterruptedException {
    return observed(Optional.empty()).orElseThrow(this::stopped);
  }

  public CompletableFuture<Gathered<T>> awaitAsync() {
    return begin(true);
  }

  /**
   * Begins the wait.
   *
   * @param async false if the caller is going to block until the future completes
   */
  public CompletableFuture<Gathered<T>> begin(boolean async) {
    return context
        .waits()
        .async(
            name.id(),
            lead,
            () -> context.arrivals().attempt(name.id(), lead, () -> leadAsync(async)),
            Gathered::result);
  }

  public Optional<Gathered<T>> poll(Duration maxWait) throws InterruptedException {
    Optional<Gathered<T>> gathered = observed(Optional.of(InternalModel.requireTimeout(maxWait)));
    resumes |= gathered.isEmpty();
    return gathered;
  }

  private Optional<Gathered<T>> observed(Optional<Duration> maxWait) throws InterruptedException {
    return context
        .waits()
        .gathering(
            name.id(),
            lead,
            () -> context.arrivals().attempt(name.id(), lead, () -> lead(maxWait)));
  }

  private Optional<Gathered<T>> lead(Optional<Duration> maxWait) throws InterruptedException {
    if (needsNoWait()) {
      return Optional.of(ofNoWorkers());
    }
    Moment start = context.time().now();
    LeadCall call = call(maxWait.isEmpty(), false);
    Optional<Answer> answer = context.session().lead(context.handle(), name, call, maxWait);
    if (answer.isEmpty() && Thread.interrupted()) {
      throw new InterruptedException("Interrupted while waiting at \"" + name.id() + "\".");
    }
    return answer.map(it -> finish(it, start));
  }

  private CompletableFuture<Gathered<T>> leadAsync(boolean async) {
    if (needsNoWait()) {
      return CompletableFuture.completedFuture(ofNoWorkers());
    }
    Moment start = context.time().now();
    LeadCall call = call(true, async);
    return context
        .session()
        .leadAsync(
            context.handle(),
            name,
            call,
            answer -> finish(answer.orElseThrow(this::stopped), start));
  }

  private boolean needsNoWait() {
    return noWorkers && atLeast.isEmpty() && quorum.isEmpty();
  }

  private Gathered<T> ofNoWorkers() {
    Optional<Cancellation> canceled =
        name.space().inJob() ? context.job().cancellation() : Optional.empty();
    return GatherOutcomes.ofNoWorkers(
            name.id(), name.space().run(), canceled, context.time().now().wall(), Object.class)
        .as(type);
  }

  /** Checks the options before it begins a session, so that an invalid call creates no store. */
  private LeadCall call(boolean stays, boolean async) {
    GatherPlan plan = plan();
    Request request =
        new Request(
            name.id(),
            name.space().run(),
            name.space().in(context.location()),
            lead,
            Optional.of(context.session().id()),
            plan,
            resumes,
            stream.isPresent(),
            stays,
            ResumedJobs.runOf(context, name, !owner.inputs().workers().isEmpty()),
            0,
            owner.isFanOut(),
            owner.inputs(),
            async);
    return new LeadCall(
        owner.prepare(request),
        // The owner may just have changed this option.
        options.build().lossGrace(),
        owner.steps(stream.isPresent()),
        owner::publish,
        owner::begun,
        success -> stream.orElseThrow().pass(readable(success)));
  }

  private Success readable(Success success) {
    String worker = success.worker();
    return new Success(
        worker,
        success
            .result()
            .map(it ->
                context.handle().readable(context.scope(), Map.<String, Object>of(worker, it)))
            .map(it -> (StoredPayload) it.get(worker)));
  }

  private Gathered<T> finish(Answer answer, Moment start) {
    GatherOutcomes outcomes = context.gathers().explain(answer.gather());
    Moment now = context.time().now();
    SyncResult result =
        context
            .handle()
            .readable(context.scope(), outcomes.forLead(lead, withAdvice(answer), start, now));
    latest = outcomes;
    List<String> warnings = new ArrayList<>();
    new LeadWarnings(context, owner, insideResume)
        .of(answer, now.wall())
        .forEach(it -> warnings.add(show(it).toString()));
    Gathered<T> gathered = gathered(result, outcomes, warnings);
    if (gathered.failures().values().stream()
        .anyMatch(it -> it.kind() == WorkerFailure.Kind.UNREADABLE)) {
      afterLostResults(result).ifPresent(warnings::add);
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
    return InternalModel.gathered(
        result, outcomes.status(), type, warnings, order, outcomes.gather().errorDetails());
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
    context.handle().tell(lead, gathered.result());
    context.program().ifPresent(it -> it.received(name, gathered.result()));
    stream.ifPresent(it -> it.finish(gathered));
    owner.collected(gathered.result());
    return gathered;
  }

  public AgentSyncException stopped() {
    String why = context.handle().isExiting() ? ", because its process is shutting down" : "";
    return new AgentSyncException(
        "%s was stopped while it was waiting at %s%s."
            .formatted(owner.isFanOut() ? "The program" : "Agent " + lead, name.id(), why),
        new CancellationException());
  }

  /** Returns the plan, once the options have been checked. */
  public GatherPlan plan() {
    Duration timeout = options.build().timeout().orElse(context.settings().timeout());
    int count =
        size.orElseThrow(() ->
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
        && context.keepsPartial()) {
      LOG.info("The gather {} replays its failure.", context.scope().inLog(name.id()));
      return;
    }
    Cause cause = gathered.result().cause().orElse(null);
    Scope scope = context.scope();
    gathered.warnings().forEach(warning -> LOG.warn("{}", scope.withJob(warning)));
    if (cause != null && cause.urgent() && cause.kind() != CauseKind.RUN_USED_AGAIN) {
      LOG.warn(
          "{} gather {} ended with {}: {}",
          names().isProgram(scope, lead) ? "The" : whose(lead),
          scope.inLog(name.id()),
          gathered.result().outcome(),
          show(Text.join(" ", summary(gathered))));
    }
    if (!gathered.status().unexpected().isEmpty() && !workers.isEmpty()) {
      LOG.warn(
          "The gather {} has deliveries from {}, which {} did not ask for. Check the names for a typo.",
          scope.inLog(name.id()),
          show(Text.agents(gathered.status().unexpected(), Phrases::list)),
          show(Text.agent(lead)));
    }
  }

  /** Begins a sentence in the log about a wait of one of this process's agents. */
  private String whose(String agent) {
    return context
        .handle()
        .present()
        .map(it -> it.context.names())
        .orElseGet(LoggedAgents::new)
        .whose(AgentJournals.of(context.scope(), agent));
  }
}
