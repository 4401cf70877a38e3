package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.Work;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Text;

/** Adds what has become of the process in which an unregistered agent last arrived. */
final class LastProcessText {

  private static final String FOR_A_SCRIPT = ". For a script, that is normal, so ";

  private LastProcessText() {}

  static Wording addTo(Wording usual, CauseText text) {
    Work work = text.cause().reason().work();
    Text process = Text.of(usual.evidence(), "; the process of that arrival", text.pid());
    return switch (work.lastProcess()) {
      case UNKNOWN -> usual;
      case RUNNING ->
          new Wording(
              usual.message(),
              Text.of(process, " ", text.isOrWas(), " still running"),
              usual.advice());
      case GONE ->
          new Wording(
              usual.message(),
              Text.of(process, " ", text.isOrWas(), " no longer there"),
              afterExit(usual.advice(), work, text));
      case KILLED ->
          new Wording(
              text.headline("may have been killed"),
              Text.of(
                  process, " ", text.isOrWas(), " no longer running, and did not exit normally"),
              Text.format(
                  "Unless %s %s continued in another process, restart %s",
                  text.agents(), text.have(), text.toRestart(text.them())));
    };
  }

  /** The store cannot tell a script between two calls from a program that has ended. */
  private static Advice afterExit(Advice usual, Work work, CauseText text) {
    Text ifJava =
        Text.format(
            text.agree(
                "If %s is a Java agent, it has exited: check its output, and run it with execute(), which would record an error",
                "If %s are Java agents, they have exited: check their output, and run them with execute(), which would record an error"),
            text.agents());
    if (!work.activity().isProgress() || usual.text().isEmpty()) {
      return Advice.manual(
          Text.of(ifJava, FOR_A_SCRIPT, "run it under the exec subcommand to see more"));
    }
    return new Advice(
        text.cause().reason() instanceof Busy
            ? Text.of(ifJava, FOR_A_SCRIPT, text.over() ? "use a longer timeout" : "wait for it")
            : Text.of(ifJava, ". ", usual.text()),
        usual.action());
  }
}
