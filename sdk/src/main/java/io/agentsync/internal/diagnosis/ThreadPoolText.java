package io.agentsync.internal.diagnosis;

import io.agentsync.internal.diagnosis.CauseText.Wording;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.model.CauseKind;

/** Words the hints of {@link ThreadPoolRules}. */
final class ThreadPoolText {

  private ThreadPoolText() {}

  /** Adds to the usual text that the missing agents may be queued. */
  static Wording queued(CauseText text, Wording usual) {
    String evidence =
        "%s; the waiting agents %s threads of %s, so %s may %s queued behind them"
            .formatted(
                usual.evidence(),
                text.over() ? "occupied" : "occupy",
                pool(text),
                text.agents(),
                text.over() ? "have been" : "be");
    String advice =
        "If %s in that pool, give the pool a thread for every agent"
                .formatted(text.agents() + text.agree(" runs", " run"))
            + (text.cause().kind() == CauseKind.NEVER_STARTED
                ? "; otherwise, start %s with this store".formatted(text.them())
                : "");
    return new Wording(usual.message(), evidence, advice);
  }

  /** Words a late arrival for which no timeout would have been long enough. */
  static Wording latecomers(CauseText text, String late, String message, String evidence) {
    return new Wording(
        message,
        "%s; %s started only then, in the same process, and may have been queued for a thread of %s"
            .formatted(evidence, late, pool(text)),
        "Give every agent a thread of its own");
  }

  private static String pool(CauseText text) {
    String named = text.say("the pool %s", Fact.POOL);
    return named.isEmpty() ? "a pool" : named;
  }
}
