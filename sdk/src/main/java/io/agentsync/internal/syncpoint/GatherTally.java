package io.agentsync.internal.syncpoint;

import static io.agentsync.model.WorkerFailure.Kind.FAILED;
import static io.agentsync.model.WorkerFailure.Kind.LOST;

import io.agentsync.model.SyncOutcome;

/** Decides from the workers of a gather whether it is over, and how it has ended (G-4, JOB-3). */
record GatherTally(GatherPlan plan, Workers workers) {

  /** Returns whether there is nothing left to wait for. */
  boolean isFinal() {
    return hasQuorum()
        || (plan.endRules().failFast() && isHopeless())
        || (workers.allAccountedFor() && workers.retriable().isEmpty());
  }

  /** Returns whether the workers that may still succeed are too few. */
  boolean isHopeless() {
    int possible = workers.successes() + workers.openPlaces() + workers.retriable().size();
    // Excuses alone fail only a quorum.
    return possible < plan.needed() && (workers.anyGivenUp() || plan.endRules().quorum());
  }

  SyncOutcome outcome() {
    boolean failed = !workers.placed(it -> it.is(FAILED)).isEmpty();
    boolean lost = !workers.placed(it -> it.is(LOST)).isEmpty();
    if (plan.endRules().quorum() ? hasEnough() : !failed && !lost) {
      return SyncOutcome.COMPLETED;
    }
    if (hasEnough()) {
      return SyncOutcome.FORCED;
    }
    return lost && !failed ? SyncOutcome.AGENT_LOST : SyncOutcome.ABORTED;
  }

  SyncOutcome outcomeAtDeadline() {
    return hasEnough() ? SyncOutcome.FORCED : SyncOutcome.TIMED_OUT;
  }

  boolean hasQuorum() {
    return plan.endRules().quorum() && hasEnough();
  }

  private boolean hasEnough() {
    return workers.successes() >= plan.needed();
  }

  /** Says how many workers have succeeded, followed by {@code when} and the number needed. */
  String words(String when) {
    String needed = plan.endRules().quorum() ? "; the quorum was " : "; the minimum was ";
    return "%d of %d %s succeeded%s%s"
        .formatted(
            workers.successes(),
            plan.size(),
            plan.size() == 1 ? "worker" : "workers",
            when,
            plan.atLeast().map(it -> needed + it).orElse(""));
  }
}
