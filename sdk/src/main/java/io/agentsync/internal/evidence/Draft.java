package io.agentsync.internal.evidence;

import io.agentsync.internal.evidence.WaitExplainer.Answer;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.journal.Space;
import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.report.Explanation;
import io.agentsync.model.text.CauseTraits;
import io.agentsync.model.text.CauseTraits.Trait;
import java.util.List;
import java.util.stream.Stream;

/** An answer that is not confirmed yet, with the generation and the waits that it came from. */
record Draft(Question question, Generation generation, WaitEvidence waits, Answer answer) {

  Space space() {
    return answer.about().point().space();
  }

  boolean hasNews() {
    return question.end().isEmpty() && answer.explanations().stream().anyMatch(question::isNew);
  }

  boolean claimsNeverSeen() {
    return question.end().isPresent()
        ? Stream.concat(answer.ofFailure().stream(), answer.ofWorkers().values().stream())
            .anyMatch(it -> isNeverSeen(it.kind()))
        : answer.news().stream().anyMatch(it -> isNeverSeen(it.kind()));
  }

  /** Returns the draft without the causes that only a view of all sync points can support. */
  Draft withoutNeverSeen() {
    return new Draft(
        question,
        generation,
        waits,
        answer.with(
            answer.explanations().stream().filter(it -> !isNeverSeen(it.cause().kind())).toList(),
            it -> !isNeverSeen(it.kind())));
  }

  /** Returns the causes that a second read has to confirm (SP-22). */
  List<Cause> toConfirm() {
    return answer.explanations().stream()
        .filter(question::isToConfirm)
        .map(Explanation::cause)
        .toList();
  }

  private static boolean isNeverSeen(CauseKind kind) {
    return CauseTraits.of(kind).is(Trait.NEVER_SEEN);
  }
}
