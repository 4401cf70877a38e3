package io.agentsync.model.report;

import io.agentsync.model.Cause;
import io.agentsync.model.CauseKind;
import io.agentsync.model.Remedy;
import io.agentsync.model.Severity;
import io.agentsync.model.text.Phrases;
import java.util.Comparator;
import java.util.List;

/**
 * Adapts causes to coding agents, which may be at work without having checked in. A model that was
 * told to start an unknown agent would propose to continue without a colleague that is merely busy.
 */
public final class CheckIns {

  private CheckIns() {}

  /** Returns a diagnosis for a team in which checking in is optional. */
  public static WaitDiagnosis optional(WaitDiagnosis found) {
    return found.withExplanations(optional(found.explanations()));
  }

  /** Returns the causes for such a team, the urgent ones first. */
  public static List<Explanation> optional(List<Explanation> found) {
    return found.stream()
        .map(CheckIns::reworded)
        .sorted(Comparator.comparing(it -> !it.cause().urgent()))
        .toList();
  }

  /** Returns one cause for such a team. */
  public static Cause optional(Cause cause) {
    return isUnknown(cause) ? notCheckedIn(cause) : cause;
  }

  private static Explanation reworded(Explanation found) {
    if (!isUnknown(found.cause())) {
      return found;
    }
    Cause cause = notCheckedIn(found.cause());
    Advice advice = new Advice(cause.remedies().get(0).advice(), new Action.Manual());
    return Explanation.of(cause, found.scope(), List.of(advice), found.key());
  }

  private static boolean isUnknown(Cause cause) {
    return cause.kind() == CauseKind.NEVER_STARTED;
  }

  private static Cause notCheckedIn(Cause cause) {
    String names = Phrases.and(cause.agents());
    boolean one = cause.agents().size() == 1;
    String advice =
        cause.over()
            ? "Check whether %s %s running with this store, then retry."
            : "Keep waiting. Only your user can tell whether %s %s running with this store.";
    return new Cause(
        cause.kind(),
        cause.over() ? cause.severity() : Severity.INFO,
        cause.run(),
        cause.agents(),
        cause.blocked(),
        cause.syncIds(),
        cause.syncId(),
        cause.since(),
        cause.over(),
        "%s %s not checked in and may be at work"
            .formatted(names, cause.over() ? "had" : one ? "has" : "have"),
        cause.evidence(),
        cause.waits(),
        List.of(new Remedy(advice.formatted(names, one ? "is" : "are"), List.of())));
  }
}
