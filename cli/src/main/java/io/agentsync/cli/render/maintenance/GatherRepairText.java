package io.agentsync.cli.render.maintenance;

import io.agentsync.cli.render.GatherPhrases;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.SyncRepair;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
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
  Text consequence() {
    int results = before.succeeded().size();
    String kept =
        results == 0
            ? "no worker has delivered a result"
            : Phrases.count(results, "result") + (results == 1 ? " is kept" : " are kept");
    Text leads =
        before.leads().isEmpty()
            ? Text.of("no lead is waiting")
            : Text.format(
                "the wait of %s %s",
                Text.firstAgents(before.leads(), MOST_NAMES),
                after.outcome().orElseThrow().success() ? "succeeds" : "fails");
    return Text.format(
        ": %s, and %s%s. %s.",
        leads,
        kept,
        after.missing().isEmpty()
            ? ""
            : Text.of("; missing: ", Text.firstAgents(after.missing(), MOST_NAMES)),
        scope.isJob()
            ? "To give the other workers a new attempt, use `reopen %s`".formatted(after.syncId())
            : "The ID cannot be used again" + (after.run().isPresent() ? " in this run" : ""));
  }

  /** Returns which workers the open gather is still waiting for. */
  Text rest() {
    return Text.of("; still missing: ", GatherPhrases.missing(before, after, MOST_NAMES));
  }

  /** Returns why a repair had no effect on the open gather, if the reason is specific to it. */
  Optional<Text> refusal(SyncRepair repair, String name) {
    if (repair instanceof SyncRepair.Excuse excuse && !after.excused().contains(excuse.agent())) {
      WorkerFailure failure = before.failures().get(excuse.agent());
      String what =
          failure == null
              ? "has already delivered to"
              : failure.kind() == WorkerFailure.Kind.LOST
                  ? "is already counted as lost in"
                  : "has already failed in";
      return Optional.of(
          Text.format(
              "%s %s %s, so no lead is waiting for it", Text.agent(excuse.agent()), what, name));
    }
    return repair instanceof SyncRepair.Extend && before.expected().isEmpty()
        ? Optional.of(
            Text.of(name, " has no deadline yet. The timeout starts when its lead starts to wait."))
        : Optional.empty();
  }
}
