package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Text;

/** Words the hint that agents may be queued in a thread pool. */
final class ThreadPoolText {

  private ThreadPoolText() {}

  /** Adds the hint to the usual text, if the cause has one. */
  static Wording addTo(Wording usual, CauseText text) {
    if (text.cause().pool().isEmpty()) {
      return usual;
    }
    Text named = text.say("the pool %s", text.cause().pool());
    Text pool = named.isEmpty() ? Text.of("a pool") : named;
    if (text.cause().reason() instanceof Latecomer reason) {
      // No timeout would have been long enough.
      return new Wording(
          usual.message(),
          Text.format(
              "%s; %s started only then, in the same process, and may have been queued for a thread of %s",
              usual.evidence(), text.some(reason.late()), pool),
          "Give every agent a thread of its own");
    }
    Text evidence =
        Text.format(
            "%s; the waiting agents %s threads of %s, so %s may %s queued behind them",
            usual.evidence(),
            text.over() ? "occupied" : "occupy",
            pool,
            text.agents(),
            text.over() ? "have been" : "be");
    Text step =
        Text.format(
            "If %s %s in that pool, give the pool a thread for every agent",
            text.agents(), text.agree("runs", "run"));
    return new Wording(
        usual.message(),
        evidence,
        text.cause().reason() instanceof Unstarted
            ? new Advice(
                Text.of(step, "; otherwise, start %s with this store".formatted(text.them())),
                new Action.CheckStore())
            : Advice.manual(step));
  }
}
