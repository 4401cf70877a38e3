package io.agentsync.internal.job;

import io.agentsync.internal.command.CommandBatch;
import io.agentsync.internal.command.ResultReview;
import io.agentsync.internal.delivery.DelayedWrites;
import io.agentsync.internal.naming.WorkerNames;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.Gathered;
import io.agentsync.model.InternalModel;
import io.agentsync.model.ResultType;
import io.agentsync.model.StoreException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Runs a batch of the tool's commands as a fan-out. */
public final class BatchRun {

  private BatchRun() {}

  public static Gathered<Object> await(
      JobFanOuts job, CommandBatch batch, CommandBatch.Worker worker) throws InterruptedException {
    CommandBatch.Plan plan = batch.plan();
    // Without inputs, there is nothing to prepare or report, and no second copy to keep out.
    boolean empty = plan.inputs().isEmpty();
    FanOutRunner<Object> runner =
        new FanOutRunner<>(
            job,
            empty
                ? new FanOutKind.Inputs(job.context.scope().id(), true)
                : new FanOutKind.Commands(batch, plan, job.steps.completed(plan.id())),
            plan.id(),
            plan.inputs().stream().map(CommandBatch.Input::key).toList(),
            ResultType.of(Object.class),
            (me, index) -> worker.run(me.name, index));
    runner.namedBy(plan.inputs().stream().map(CommandBatch.Input::displayName).toList());
    runner.atATime(plan.atATime());
    runner.eachWithin(InternalModel.requireTimeout(plan.timeout()));
    plan.atLeast().ifPresent(results -> runner.addOption(it -> it.atLeast(results)));
    batch.onResult().ifPresent(runner::onResult);
    if (empty) {
      return runner.awaitOutcome();
    }
    // A failing store ends the lead's wait at its deadline, but the results that the workers are
    // still trying to deliver would end with this process.
    DelayedWrites delays = batch.delayedWrites();
    while (true) {
      try {
        return ResumedRun.<Supplier<Gathered<Object>>, RuntimeException>ofBatch(
                job, plan.id(), batch, me -> run(runner, job.context, plan.id(), batch.review()))
            .call()
            .get();
      } catch (StoreException e) {
        if (!delays.any() || !delays.awaitNone(1, TimeUnit.DAYS)) {
          throw e;
        }
      }
    }
  }

  /** A refusal is thrown only later, because the batch's own agent has not failed. */
  private static Supplier<Gathered<Object>> run(
      FanOutRunner<Object> runner, ScopeContext context, String id, ResultReview review)
      throws InterruptedException {
    StageGate gate = new StageGate(context, id, review);
    ResultReview.Stop stop = runner.pass(gate).stop().orElse(null);
    if (stop != null) {
      return refusing(stop);
    }
    Gathered<Object> gathered = runner.awaitOutcome();
    if (gathered.success()) {
      ResultReview atEnd = review.atEnd().orElse(null);
      stop =
          atEnd == null ? null : runner.pass(new StageGate(context, id, atEnd)).stop().orElse(null);
      if (stop != null) {
        return refusing(stop);
      }
      gate.recordCall(WorkerNames.ofLead(id), true);
    }
    return () -> gathered;
  }

  private static Supplier<Gathered<Object>> refusing(ResultReview.Stop stop) {
    return () -> {
      throw stop.refusal();
    };
  }
}
