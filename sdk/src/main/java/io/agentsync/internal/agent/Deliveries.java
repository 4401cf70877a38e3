package io.agentsync.internal.agent;

import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.synchronizer.ResumedJobs;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.Delivery;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Scope;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the results of Java workers to the gathers of one scope, and logs what happens to them. */
public record Deliveries(ScopeContext context) {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.GATHERS);

  /** Delivers a result, and warns if it does not count. */
  public Delivery deliverOrWarn(String gatherId, String worker, @Nullable Object result) {
    return WorkerBlock.logged(
        explicit(gatherId, worker).deliver(result, context.resultWriter()),
        worker,
        context.scope());
  }

  /** Returns a courier for what the application hands in with a call of its own. */
  public Courier explicit(String gatherId, String worker) {
    return context.gathers().explicit(courier(gatherId, worker));
  }

  public Courier courier(String gatherId, String worker) {
    return courier(gatherId, worker, worker);
  }

  /** Returns a courier whose notes go to the log, where the worker is called {@code label}. */
  public Courier courier(String gatherId, String worker, String label) {
    Scope scope = context.scope();
    return context
        .gathers()
        .courier(gatherId, worker, note -> LOG.warn("{}", scope.withJob(note)))
        .inNotes(label, note -> LOG.info("{}", scope.withJob(note)))
        .expectingReplay(ResumedJobs.expectsReplays(context));
  }

  public void logFailure(String gatherId, String worker, Throwable thrown) {
    context.failures().failed(context.scope().inLog('"' + gatherId + '"'), worker, thrown);
  }
}
