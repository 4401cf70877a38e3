package io.agentsync.cli.render;

import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.util.Optional;

/**
 * The parts of a {@link RepairText} that differ for a gather, where the leads wait instead of the
 * agents that have arrived, and every end keeps the results.
 *
 * @param before the gather before the repair
 */
record GatherRepairText(GatherStatus before, SyncStatus after, Scope scope) {

  private static final int MOST_NAMES = 6;

  /** Returns what the end of the gather means to its leads, and for its results. */
  String consequence() {
    int results = before.succeeded().size();
    String kept =
        results == 0
            ? "no worker has delivered a result"
            : Phrases.count(results, "result") + (results == 1 ? " is kept" : " are kept");
    String leads =
        before.leads().isEmpty()
            ? "no lead is waiting"
            : "the wait of %s %s"
                .formatted(
                    Phrases.first(before.leads(), MOST_NAMES),
                    after.outcome().orElseThrow().success() ? "succeeds" : "fails");
    return ": %s, and %s%s. %s."
        .formatted(
            leads,
            kept,
            after.missing().isEmpty()
                ? ""
                : "; missing: " + Phrases.first(after.missing(), MOST_NAMES),
            scope.isJob()
                ? "To give the other workers a new attempt, use `reopen %s`"
                    .formatted(after.syncId())
                : "The ID cannot be used again" + (after.run().isPresent() ? " in this run" : ""));
  }

  /** Returns which workers the open gather is still waiting for. */
  String rest() {
    return "; still missing: " + GatherPhrases.missing(before, after, MOST_NAMES);
  }

  /** Returns why a repair had no effect on the open gather, if the reason is specific to it. */
  Optional<String> refusal(SyncRepair repair, String name) {
    if (repair instanceof SyncRepair.Excuse excuse && !after.excused().contains(excuse.agent())) {
      WorkerFailure failure = before.failures().get(excuse.agent());
      String what =
          failure == null
              ? "has already delivered to"
              : failure.kind() == WorkerFailure.Kind.LOST
                  ? "is already counted as lost in"
                  : "has already failed in";
      return Optional.of(
          "%s %s %s, so no lead is waiting for it".formatted(excuse.agent(), what, name));
    }
    return repair instanceof SyncRepair.Extend && before.expected().isEmpty()
        ? Optional.of(
            name + " has no deadline yet. The timeout starts when its lead starts to wait.")
        : Optional.empty();
  }
}
