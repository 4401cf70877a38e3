package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;

/** Words the hint that agents may be queued in a thread pool. */
final class ThreadPoolText {

  private ThreadPoolText() {}

  /** Adds the hint to the usual text, if the cause has one. */
  static Wording addTo(Wording usual, CauseText text) {
    if (text.cause().pool().isEmpty()) {
      return usual;
    }
    String named = text.say("the pool %s", text.cause().pool());
    String pool = named.isEmpty() ? "a pool" : named;
    if (text.cause().reason() instanceof Latecomer reason) {
      // No timeout would have been long enough.
      return new Wording(
          usual.message(),
          "%s; %s started only then, in the same process, and may have been queued for a thread of %s"
              .formatted(usual.evidence(), text.some(reason.late()), pool),
          "Give every agent a thread of its own");
    }
    String evidence =
        "%s; the waiting agents %s threads of %s, so %s may %s queued behind them"
            .formatted(
                usual.evidence(),
                text.over() ? "occupied" : "occupy",
                pool,
                text.agents(),
                text.over() ? "have been" : "be");
    String step =
        "If %s %s in that pool, give the pool a thread for every agent"
            .formatted(text.agents(), text.agree("runs", "run"));
    return new Wording(
        usual.message(),
        evidence,
        text.cause().reason() instanceof Unstarted
            ? new Advice(
                step + "; otherwise, start %s with this store".formatted(text.them()),
                new Action.CheckStore())
            : Advice.manual(step));
  }
}
