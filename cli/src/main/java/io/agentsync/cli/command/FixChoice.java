package io.agentsync.cli.command;

import io.agentsync.model.report.Action;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.WaitKind;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the cause that {@code diagnose --fix} repairs.
 *
 * <p>The option does nothing if no cause needs attention, or if the missing agent may only need a
 * response from a person. It does not drop a running agent for being slow or stuck, and it extends
 * a deadline that is near only if the agent is making progress. It never aborts a generation to
 * change its team, and it gives up a worker's result only if no cause has another repair. In a
 * deadlock, it can only guess: it chooses the most frequently used sync point, and a gather last.
 */
final class FixChoice {

  private FixChoice() {}

  /** Returns the first cause that has a fix. Fixes that give up a worker's result come last. */
  static Optional<Explanation> among(List<Explanation> causes) {
    List<Explanation> fixable = causes.stream().filter(cause -> cause.fix().isPresent()).toList();
    return fixable.stream()
        .filter(cause -> !givesUpAResult(cause.fix().orElseThrow().action()))
        .findFirst()
        .or(() -> fixable.stream().findFirst());
  }

  private static boolean givesUpAResult(Action action) {
    return action instanceof Action.Repair repair
        && repair.target().kind() == WaitKind.GATHER
        && !(repair instanceof Action.Extend);
  }
}
