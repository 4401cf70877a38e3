package io.agentsync;

import io.agentsync.admin.Reports;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Finds the causes that listeners are notified of. A synchronizer without a run covers the whole
 * store. One with a run covers that run, and each run in which one of its views is waiting.
 */
final class PolledRuns {

  private final Scope own;

  /** The number of waits by run. A run stays for one more poll, which finds why a wait failed. */
  private final Map<Scope, Integer> waits = new ConcurrentHashMap<>();

  PolledRuns(Scope own) {
    this.own = own;
  }

  /** Returns an observer that has a scope polled while a view is waiting there. */
  WaitObserver observerOf(Scope scope) {
    return (syncId, agent, run) -> {
      if (own.run().isEmpty() || run.isEmpty() || scope.equals(own)) {
        return (result, failure) -> {};
      }
      waits.merge(scope, 1, Integer::sum);
      return (result, failure) -> waits.merge(scope, -1, Integer::sum);
    };
  }

  /** Returns what reads the current causes from the store. */
  Supplier<List<Explanation>> causes(ScopeContext context) {
    Reports own = new Reports(context);
    return () -> causes(context, own);
  }

  private List<Explanation> causes(ScopeContext context, Reports own) {
    List<Explanation> causes = new ArrayList<>(own.survey().all().causes());
    for (Scope run : List.copyOf(waits.keySet())) {
      waits.remove(run, 0);
      causes.addAll(new Reports(context.in(run)).survey().all().causes());
    }
    return causes;
  }
}
