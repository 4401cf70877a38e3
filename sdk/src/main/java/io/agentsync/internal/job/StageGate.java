package io.agentsync.internal.job;

import io.agentsync.internal.agent.Deliveries;
import io.agentsync.internal.agent.JoinedAgent;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.command.ResultReview.Adoption;
import io.agentsync.internal.command.ResultReview.Decision;
import io.agentsync.internal.command.ResultReview.Proceed;
import io.agentsync.internal.command.ResultReview.Stop;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.follow.ResultValues;
import io.agentsync.internal.lead.GatherLead;
import io.agentsync.internal.lead.GatherOwner;
import io.agentsync.internal.naming.StoredNames;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.rerun.StoredOrigins;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.internal.syncpoint.GatherPlan;
import io.agentsync.internal.syncpoint.InputUpdate;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.OriginOperations;
import io.agentsync.internal.syncpoint.OriginRecord.Revise.How;
import io.agentsync.internal.syncpoint.StoredFailure;
import io.agentsync.journal.JournalName;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Names;
import io.agentsync.model.ResultType;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.Origin;
import io.agentsync.model.report.StageCall;
import io.agentsync.model.text.FreeText;
import io.agentsync.model.text.StoredPayload;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Stands between a stage and its stored results (JOB-16). It shows them to a {@link ResultReview},
 * and changes the gather so that only the results that have passed count. The stage then runs as
 * usual, and so repeats whatever has no result.
 *
 * <p>A stop is recorded as an ordinary failure of the workers whose results are held back, which is
 * how every report and every lead learns of it.
 */
public final class StageGate {

  /** The exit code with which the tool refuses a stage. */
  private static final int REFUSED = 2;

  private static final String STOPPED_BEFORE =
      "an earlier call of this stage in the same run has stopped. Follow the advice that it has printed, and run the job again under resume";

  /**
   * What the gate has found and done.
   *
   * @param workers the worker for each input; empty for a new gather
   * @param finished whether every input has a result that is reused
   */
  public record Passage(List<String> workers, boolean finished, Optional<Stop> stop) {

    private static final Passage OPEN = new Passage(List.of(), false, Optional.empty());
  }

  private final ScopeContext context;
  private final String id;
  private final JournalName gather;
  private final ResultReview review;

  public StageGate(ScopeContext context, String id, ResultReview review) {
    this.context = context;
    this.id = id;
    this.gather = context.gathers().journal(id);
    this.review = review;
  }

  /**
   * Prepares a step or a batch, and records a stop.
   *
   * @param shown the display name of each input in its stored form, or none
   */
  public Passage passInputs(List<StoredNames.Input> inputs, List<String> shown)
      throws InterruptedException {
    Passage passage =
        pass(true, it -> StageRecords.ofInputs(id, it, inputs, review), Optional.empty());
    if (passage.stop().isPresent()) {
      failStage(passage.workers(), shown, passage.stop().get());
    }
    return passage;
  }

  /** Prepares a step or a fan-out in Java, whose review never stops it. */
  void passWorkers(List<String> workers) throws InterruptedException {
    pass(
        true,
        it -> StageRecords.of(StoredOrigins.ofWorkers(it, workers, Optional.empty())),
        Optional.empty());
  }

  /** Prepares a worker of {@code exec}, and records a stop. */
  public Passage passWorker(String worker, String role, List<String> command)
      throws InterruptedException {
    Optional<Long> run = review.call().map(StageCall::run);
    Passage passage =
        pass(
            false,
            it -> StageRecords.of(StoredOrigins.ofWorker(it, worker, run)),
            Optional.of(WorkerNames.ofCommand(context.scope().id(), worker, command)));
    if (passage.stop().isPresent()) {
      failAgent(worker, role, Optional.of(id), passage.stop().get().failure());
    }
    return passage;
  }

  /**
   * Records that this run has received the result of a worker, or a lead all of its results.
   *
   * @return false if a call with another environment was first
   */
  public boolean recordCall(String agent, boolean ofLead) {
    StageCall call = review.call().orElse(null);
    return call == null
        || context.session().run(gather, OriginOperations.ofCall(agent, ofLead, call));
  }

  /** The command is present if the names of the workers do not already stand for it. */
  private Passage pass(
      boolean leads, Function<Gather, StageRecords> reader, Optional<String> command)
      throws InterruptedException {
    while (true) {
      StageRecords records = context.gathers().reader().follow(gather, leads, reader).orElse(null);
      if (records != null && records.found().stoppedBefore()) {
        failAgent(WorkerNames.ofStop(id), "lead", Optional.empty(), STOPPED_BEFORE);
      }
      if (records == null || records.isEmpty()) {
        return Passage.OPEN;
      }
      StoredOrigins found = records.found();
      Decision decision = records.judgedBy(review, context, command);
      if (Thread.interrupted()) {
        // The review may not have read its files to the end.
        throw new InterruptedException("Interrupted while checking the results of " + id + ".");
      }
      Map<How, List<String>> revisions = revisions(found, decision, command);
      Optional<Stop> stop = decision instanceof Stop it ? Optional.of(it) : Optional.empty();
      Map<Integer, Adoption> adopted = decision instanceof Proceed it ? it.adopted() : Map.of();
      boolean changes = !revisions.isEmpty() || !adopted.isEmpty();
      if (changes && (context.job().cancellation().isPresent() || (!leads && isWorking(found)))) {
        // The stage is refused for that reason.
        return Passage.OPEN;
      }
      if (changes && !found.open()) {
        context.job().reopening().reopenToRevise(id, found.attempt());
      } else if (write(found, decision, revisions)) {
        adopt(records, adopted);
        boolean finished =
            decision instanceof Proceed proceed
                && found.results().size() - proceed.repeated().size() == found.workers().size();
        return new Passage(found.workers(), finished, stop);
      }
    }
  }

  /** Keeping a result for a worker that is running in another process would discard its work. */
  private boolean isWorking(StoredOrigins found) {
    return !context.job().reopening().running(id, Set.copyOf(found.workers())).isEmpty();
  }

  private static Map<How, List<String>> revisions(
      StoredOrigins found, Decision decision, Optional<String> command) {
    Map<How, List<String>> revisions = new EnumMap<>(How.class);
    found
        .results()
        .forEach((input, result) ->
            revisionOf(input, result, decision, command)
                .ifPresent(how ->
                    revisions
                        .computeIfAbsent(how, any -> new ArrayList<>())
                        .addAll(result.names())));
    return revisions;
  }

  private static Optional<How> revisionOf(
      int input, StoredOrigins.Result result, Decision decision, Optional<String> command) {
    return switch (decision) {
      case Stop stop -> stop.doubted().contains(input) ? Optional.of(How.HOLD) : Optional.empty();
      // Also if the cause of an earlier stop has gone away, as after an edit that was undone.
      case Proceed proceed when !proceed.repeated().contains(input) ->
          result.held() ? Optional.of(How.KEEP) : Optional.empty();
      case Proceed _ when !result.isOfOtherThan(command) -> Optional.of(How.DROP);
      // If the new command fails, the script may fall back on the one that has made this result.
      case Proceed _ -> result.held() ? Optional.empty() : Optional.of(How.HOLD);
    };
  }

  /** Returns false if the attempt has ended first. */
  private boolean write(StoredOrigins found, Decision decision, Map<How, List<String>> revisions) {
    for (Map.Entry<How, List<String>> some : revisions.entrySet()) {
      for (Operation<Boolean> revision :
          OriginOperations.ofRevision(found.attempt(), some.getKey(), some.getValue())) {
        if (!context.session().run(gather, revision)) {
          return false;
        }
      }
    }
    if (decision instanceof Proceed proceed && !proceed.accepted().isEmpty()) {
      List<Operation<Boolean>> origins = new ArrayList<>();
      found
          .results()
          .forEach((input, result) -> {
            Origin accepted = proceed.accepted().getOrDefault(input, Origin.NONE);
            result.names().forEach(it -> origins.addAll(OriginOperations.ofOrigin(it, accepted)));
          });
      context.session().runAll(gather, origins);
    }
    return true;
  }

  /** Delivers the results of a batch's previous command for the workers of its present one. */
  private void adopt(StageRecords records, Map<Integer, Adoption> adopted)
      throws InterruptedException {
    if (adopted.isEmpty()) {
      return;
    }
    List<String> workers = records.found().workers();
    GatherPlan plan =
        new GatherPlan(
            Names.sorted(workers), workers.size(), Optional.empty(), context.settings().timeout());
    context.job().resuming().prepareForLead(id, plan);
    ResultValues values = new ResultValues(context.store(), context.scope());
    for (Map.Entry<Integer, Adoption> each : adopted.entrySet()) {
      Adoption it = each.getValue();
      StoredPayload value = Objects.requireNonNull(records.formerValues().get(it.worker()));
      courier(workers.get(each.getKey()))
          .deliver(new Courier.Made(values.onDemand(it.worker(), value), it.origin()));
      if (Thread.interrupted()) {
        throw new InterruptedException("Interrupted while keeping the results of " + id + ".");
      }
    }
  }

  /** Leads an attempt in which every worker without a result has failed. */
  private void failStage(List<String> workers, List<String> shown, Stop stop)
      throws InterruptedException {
    Map<String, String> names = new HashMap<>();
    for (int at = 0; at < shown.size(); at++) {
      if (!shown.get(at).isBlank()) {
        names.put(workers.get(at), shown.get(at));
      }
    }
    GatherLead<Object> lead =
        new GatherLead<>(
            context,
            id,
            WorkerNames.ofLead(id),
            ResultType.of(Object.class),
            new StoppedStage(shown.isEmpty() ? InputUpdate.NONE : InputUpdate.of(workers, names)));
    lead.from(workers);
    context.job().resuming().prepareForLead(id, lead.plan());
    Set<String> succeeded =
        context.gathers().reader().read(gather, it -> Set.copyOf(it.succeeded())).orElse(Set.of());
    List<Courier> doubted = new ArrayList<>();
    List<Courier> others = new ArrayList<>();
    for (int at = 0; at < workers.size(); at++) {
      if (!succeeded.contains(workers.get(at))) {
        (stop.doubted().contains(at) ? doubted : others).add(courier(workers.get(at)));
      }
    }
    Courier.failAll(doubted, StoredFailure.ofStop(failure(stop)));
    Courier.failAll(
        others,
        StoredFailure.ofStop(
            FanOutWorker.notStarted("other results of the stage may be outdated")));
    lead.awaitOutcome();
  }

  /**
   * Makes the job fail where no failed attempt does: before a lead, or after other inputs (JOB-9).
   */
  private void failAgent(String agent, String role, Optional<String> worksOn, String reason)
      throws InterruptedException {
    String stored = FreeText.reason(reason);
    try {
      JoinedAgent.join(context, agent, role, Set.of(), worksOn)
          .<Boolean, CommandFailure>runAndClose(me -> {
            worksOn.ifPresent(any ->
                courier(agent)
                    .fail(StoredFailure.ofStop(WorkerFailure.reported(stored)), ErrorDetail.NONE));
            throw new CommandFailure(
                WorkerFailure.exited(REFUSED, stored),
                ErrorDetail.ofStderr(stored, Optional.of(stored)),
                Optional.empty());
          });
    } catch (CommandFailure | AgentConflictException recorded) {
      // After a conflict, another call of the stage is recording the same.
    }
  }

  private static WorkerFailure failure(Stop stop) {
    return WorkerFailure.reported(FreeText.reason(stop.failure()));
  }

  private Courier courier(String worker) {
    return new Deliveries(context).courier(id, worker);
  }

  private record StoppedStage(InputUpdate inputs) implements GatherOwner {

    @Override
    public void begun(CompletableFuture<?> wait) {}

    @Override
    public boolean isFanOut() {
      return true;
    }
  }
}
