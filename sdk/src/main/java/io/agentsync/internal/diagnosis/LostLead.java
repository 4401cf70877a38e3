package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ReportedError;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RootCause;
import io.agentsync.internal.diagnosis.text.CauseText;
import io.agentsync.internal.syncpoint.Gather;
import io.agentsync.model.Cause;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Advice;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides whether an uncollected gather has lost its lead, and so counts as failed (G-15). */
public record LostLead(String id, Scope scope, Gather gather) {

  /**
   * Returns the failure, if there is one.
   *
   * @param died the waiting leads whose processes are dead
   * @param failures the agents that have failed in the gather's run, without the workers of gathers
   *     that have not failed
   */
  public Optional<Explanation> explain(Set<String> died, List<RootCause> failures, Instant now) {
    Set<String> leads = gather.waiting();
    List<RootCause> causes = new ArrayList<>(failures);
    causes.removeIf(it -> !counts(it));
    if (!leads.isEmpty()) {
      causes.removeIf(it -> !leads.containsAll(it.agents()));
      Set<String> others = new TreeSet<>(leads);
      causes.forEach(it -> others.removeAll(it.agents()));
      // The diagnosis of an open wait reports the agents that have died there.
      if (gather.open() || !died.containsAll(others)) {
        return Optional.empty();
      }
      if (!others.isEmpty()) {
        causes.add(RootCause.of(Died.silently(LastSign.NONE), others));
      }
    }
    return causes.stream()
        .min(
            Comparator.comparing((RootCause it) -> it.reason() instanceof PassedOn)
                .thenComparing(this::time))
        .map(it -> explanation(it, now));
  }

  private boolean counts(RootCause failure) {
    boolean beforeReopening =
        gather.number() > Gather.NUMBER
            && gather.waiting().isEmpty()
            && time(failure).isBefore(gather.openedAt().wall());
    // A lead that is stopped with Ctrl-C also ends with an exit code.
    return !beforeReopening && (!gather.abandoned() || failure.reason() instanceof ReportedError);
  }

  private Instant time(RootCause failure) {
    return failure.reason().sign().at().orElse(gather.changedAt().wall());
  }

  private Explanation explanation(RootCause root, Instant now) {
    CauseText text = new CauseText(root, Severity.ERROR, scope, now, CauseText.Occasion.OPEN_WAIT);
    Instant since = Collections.max(List.of(time(root), gather.changedAt().wall()));
    Cause cause =
        new Cause(
            root.kind(),
            Severity.ERROR,
            scope.run(),
            root.agents(),
            Set.of(),
            Set.of(id),
            id,
            Optional.of(since),
            true,
            "%s: %s was not collected".formatted(text.message(), id),
            text.evidence(),
            List.of(),
            List.of());
    String advice =
        "%s The gather holds %s, which a lead can still collect."
            .formatted(text.advice().text(), Phrases.count(gather.succeeded().size(), "result"));
    return Explanation.of(
            cause, scope, List.of(Advice.manual(advice)), root.identity(Severity.ERROR) + id)
        .withGist(root.reason().gist());
  }
}
