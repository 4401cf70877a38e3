package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.rules.EndedAgentRules;
import io.agentsync.internal.diagnosis.rules.FailedBlockRules;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.registry.Biography;
import io.agentsync.internal.registry.Ending;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.Severity;
import io.agentsync.model.SyncState;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether an uncollected gather has lost its lead, and so counts as failed (G-15).
 *
 * @param gathers all gathers of its run or job
 * @param agents the agents of that run or job
 * @param died the waiting leads whose processes are dead
 */
public record LostLead(
    Gather gather, List<Gather> gathers, List<Biography> agents, Set<String> died) {

  /** Returns whether a gather needs a lead, and has not failed for a reason of its own. */
  public static boolean isPossibleIn(Gather gather) {
    return !gather.queries().collected()
        && (gather.state() != SyncState.ERROR || gather.queries().abandoned());
  }

  /** Only an exception shows that a lead has left because of an error (G-14). */
  private static boolean hasThrown(Ending ending) {
    return ending instanceof Ending.PassedOn
        || (ending instanceof Ending.Failed failed && failed.isException());
  }

  /** Returns the failure because of which no lead collects the gather, if there is one. */
  public Optional<RootCause> cause() {
    Set<String> leads = gather.waiting();
    // The diagnosis of an open wait reports the agents that have died there.
    if (gather.open() && !leads.isEmpty()) {
      return Optional.empty();
    }
    List<RootCause> causes = new ArrayList<>();
    for (Biography agent : agents) {
      if (leads.isEmpty() || leads.contains(agent.name())) {
        failureOf(agent)
            .filter(any -> counts(agent))
            .map(it -> it.togetherIf(name -> agent.latest().last().isExecutedTogether()))
            .ifPresent(causes::add);
      }
    }
    Set<String> others = new TreeSet<>(leads);
    causes.forEach(it -> others.removeAll(it.agents()));
    if (!died.containsAll(others)) {
      return Optional.empty();
    }
    if (!others.isEmpty()) {
      causes.add(RootCause.of(Died.silently(LastSign.NONE), others));
    }
    return causes.stream()
        .min(
            Comparator.comparing((RootCause it) -> it.reason() instanceof PassedOn)
                .thenComparing(this::time));
  }

  private boolean counts(Biography agent) {
    boolean beforeReopening =
        gather.number() > Gather.NUMBER
            && gather.waiting().isEmpty()
            && agent.lastSign().isBefore(gather.openedAt().wall());
    return !beforeReopening
        && (!gather.queries().abandoned() || hasThrown(agent.ending()))
        && !gather.queries().hasWorker(agent.name())
        // A gather that has not failed decides for itself whether it can do without a worker.
        && gathers.stream()
            .noneMatch(it -> it.state() != SyncState.ERROR && it.queries().hasWorker(agent.name()));
  }

  private static Optional<RootCause> failureOf(Biography agent) {
    String name = agent.name();
    return switch (agent.ending()) {
      case Ending.PassedOn it ->
          Optional.of(FailedBlockRules.cause(name, it.thrown(), it.at(), Optional.empty()));
      case Ending.Failed it ->
          Optional.of(
              it.thrown()
                  .map(thrown -> FailedBlockRules.cause(name, thrown, it.at(), Optional.empty()))
                  .orElseGet(() ->
                      RootCause.of(
                          EndedAgentRules.reported(it, LastSign.NONE.withTime(it.at())),
                          Set.of(name))));
      case Ending.Died _ -> {
        LastSign sign =
            agent.info().map(LastSign::of).orElse(LastSign.NONE.withTime(agent.lastSign()));
        yield Optional.of(RootCause.of(Died.silently(sign), Set.of(name)));
      }
      case Ending.Running _,
          Ending.Finished _,
          Ending.Stopped _,
          Ending.Exited _,
          Ending.Removed _,
          Ending.Replaced _ ->
          Optional.empty();
    };
  }

  private Instant time(RootCause failure) {
    return failure.reason().sign().at().orElse(gather.changedAt().wall());
  }

  /** Returns the {@link #cause} in words. */
  public Optional<Explanation> explain(String id, Scope scope, Instant now) {
    return cause().map(root -> explanation(root, id, scope, now));
  }

  private Explanation explanation(RootCause root, String id, Scope scope, Instant now) {
    CauseText text = new CauseText(root, Severity.ERROR, scope, now, CauseText.Occasion.OPEN_WAIT);
    Instant since = Collections.max(List.of(time(root), gather.changedAt().wall()));
    Text advice =
        Text.format(
            "%s The gather holds %s, which a lead can still collect.",
            text.advice().text(), Phrases.count(gather.succeeded().size(), "result"));
    return text.explain(id)
        .message(Text.format("%s: %s was not collected", text.message(), id))
        .ended(Optional.of(since))
        .advice(List.of(Advice.manual(advice)))
        .key(root.identity(Severity.ERROR) + id)
        .stoppedAt(Optional.empty())
        .build();
  }
}
