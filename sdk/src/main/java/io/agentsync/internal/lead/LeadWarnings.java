package io.agentsync.internal.lead;

import io.agentsync.internal.diagnosis.text.GatherWarnings;
import io.agentsync.internal.synchronizer.ScopeContext;
import io.agentsync.internal.syncpoint.GatherSnapshot;
import io.agentsync.internal.syncpoint.LeadOperation.Answer;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncState;
import io.agentsync.model.text.LoggerNames;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the warnings that a lead gets with the outcome of its gather (G-12).
 *
 * @param resumed whether the lead is inside {@code SyncJob.resume}, where a replay is normal
 */
record LeadWarnings(ScopeContext context, GatherOwner owner, boolean resumed) {

  private static final Logger LOG = LoggerFactory.getLogger(LoggerNames.GATHERING);

  /** Returns the warnings, the most important first. */
  List<Text> of(Answer answer, Instant now) {
    if (answer.mismatch().isPresent()) {
      return List.of();
    }
    GatherSnapshot gather = answer.gather();
    List<Text> warnings = new ArrayList<>();
    earlierOutcome(answer, now).map(Text::of).ifPresent(warnings::add);
    warnings.addAll(GatherWarnings.ofResults(gather, context.scope(), now));
    if (context.scope().isJob()) {
      GatherWarnings.ofStoppedWorkers(gather)
          .ifPresent(
              it -> warnings.add(it.followedBy(context.gathers().explain(gather).howToRepeat())));
      // A fan-out stops its own workers, and a late lead would name processes that may be gone.
      if (!answer.late() && !owner.isFanOut()) {
        GatherWarnings.ofRunningWorkers(gather).ifPresent(warnings::add);
      }
    }
    owner.warning(gather).map(Text::of).ifPresent(warnings::add);
    return warnings;
  }

  private Optional<String> earlierOutcome(Answer answer, Instant now) {
    GatherSnapshot gather = answer.gather();
    Scope scope = context.scope();
    if (scope.isJob()
        && GatherWarnings.isReplay(answer, scope)
        && gather.status().point().state() == SyncState.COMPLETED) {
      boolean followsInputs = owner.followsInputs();
      Set<String> changed = followsInputs ? Set.of() : changedSince(gather);
      if (!changed.isEmpty()) {
        return Optional.of(GatherWarnings.ofOutdatedReplay(gather, changed, now));
      }
      if (followsInputs || resumed) {
        LOG.info("The gather {} replays its stored results.", scope.inLog(id(gather)));
        return Optional.empty();
      }
    }
    return GatherWarnings.ofEarlierOutcome(answer, scope, now);
  }

  private Set<String> changedSince(GatherSnapshot gather) {
    try {
      return context.job().changedSince(id(gather), gather.due());
    } catch (StoreException e) {
      // The lead has its results, and must not lose them over a warning.
      LOG.warn(
          "It is unknown whether the results of {} are outdated: {}",
          context.scope().inLog(id(gather)),
          e.getMessage());
      return Set.of();
    }
  }

  private static String id(GatherSnapshot gather) {
    return gather.status().point().syncId();
  }
}
