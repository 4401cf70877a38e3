package io.agentsync.cli.command;

import io.agentsync.model.report.Action;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.WaitKind;
import java.util.List;
import java.util.Optional;

/** Chooses the cause that {@code diagnose --fix} repairs. */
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
