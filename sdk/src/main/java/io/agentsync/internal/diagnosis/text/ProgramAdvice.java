package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.AfterRestart;
import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Refusal;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Withdrew;
import io.agentsync.internal.diagnosis.reason.EndedAgent;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.AwaitingRetry;
import io.agentsync.internal.diagnosis.reason.EndedAgent.CrashLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ExitLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ResultTooLarge;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.Reason;
import io.agentsync.internal.diagnosis.reason.RunningAgent;
import io.agentsync.internal.diagnosis.reason.RunningAgent.ExecEnded;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NoHeartbeat;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Text;
import java.util.Optional;

/**
 * Words the advice for agents that run under {@code Agents.executeAll}. None of them can be
 * restarted alone, so the advice is to fix the cause and run their program again.
 */
record ProgramAdvice(CauseText text) {

  /** There is nothing to do before the next run. */
  private static final Optional<Text> NOTHING = Optional.of(Text.EMPTY);

  /** Replaces advice that would restart the agents with what to do before the next run. */
  Wording withoutRestart(Wording usual) {
    return fix().map(Advice::manual).map(usual::with).orElse(usual);
  }

  /** Turns a step into sentences, and adds the next run if that is needed. */
  Text complete(Text step) {
    // A team retries by itself.
    boolean inTeam = text.cause().afterRestart() == AfterRestart.REJOINS;
    String again = "the program again" + (text.scope().isJob() ? " with the same job ID" : "");
    if (!text.over() && hasStoppedWaiting()) {
      return Text.of("Unless its agents retry by themselves, run " + again + ".");
    } else if (fix().isPresent() || (text.over() && text.severity() == Severity.ERROR && !inTeam)) {
      // A hung agent keeps its name, so the next run would be refused.
      String stop =
          fix().isEmpty() && text.cause().reason() instanceof RunningAgent
              ? " If it is still running, stop it first."
              : "";
      String run = step.isEmpty() ? "Run " : ", then run ";
      return Text.of(step, run, again, unlessRunning(), ".", stop, caveat());
    } else if (step.isEmpty()) {
      return step;
    }
    return inTeam && text.mayBeHung()
        ? Text.format(
            "%s. If %s %s hung, stop the process and run %s.",
            step, text.agents(), text.are(), again)
        : Text.of(step, ".");
  }

  /** Any process can deregister an agent, but only its own records an interrupt. */
  private String unlessRunning() {
    return text.cause().reason() instanceof Left it && it.how() != Left.How.INTERRUPTED
        ? " unless it is still running"
        : "";
  }

  private boolean hasStoppedWaiting() {
    Reason reason = text.cause().reason();
    return reason instanceof GoneOn
        || reason instanceof Withdrew
        || (reason instanceof Latecomer it && !it.inTurn() && !it.missed().outcome().success());
  }

  private String caveat() {
    String outsiders = " If the team has agents in other programs, stop and start those too.";
    return switch (text.cause().afterRestart()) {
      case DEADLOCKS -> " Abort the wait at this phase first." + outsiders;
      case STARTS_OVER, WAITS_ALONE -> outsiders;
      case REPLAYS ->
          " In the same %s, it may repeat all completed rounds.".formatted(text.scope().noun());
      case UNKNOWN -> text.cause().firstPoint().isPresent() ? outsiders : "";
      case REJOINS -> "";
    };
  }

  /** Returns what to do before the next run; empty if the usual advice restarts no agent. */
  private Optional<Text> fix() {
    Reason reason = text.cause().reason();
    if (reason instanceof EndedAgent it) {
      return afterEnd(it);
    } else if (reason instanceof Refusal it) {
      return step("Give every agent the same %s", EarlierWaitText.disputedSetting(it));
    } else if (reason.work().lastProcess() == LastProcess.KILLED
        || reason instanceof ExecEnded
        || (reason instanceof Latecomer it && LatecomerText.followsLoss(it))) {
      return NOTHING;
    } else if (reason instanceof NoHeartbeat it && it.written().isPresent()) {
      return ifSilent();
    }
    return switch (reason.work().activity()) {
      case THREAD_ENDED -> step("Find out why the thread ended");
      case GARBAGE_COLLECTION -> step("Use a larger heap (-Xmx), or look for a memory leak");
      case DEADLOCKED ->
          step("Make sure that the threads take their locks in the same order. Stop the process");
      case UNKNOWN ->
          reason instanceof FailsRepeatedly
              ? ifIt("hanging or skipping this sync point")
              : ifSilent();
      default -> reason.work().activity().isProgress() ? ifSilent() : Optional.empty();
    };
  }

  private Optional<Text> ifSilent() {
    return text.cause().reason() instanceof NoHeartbeat ? ifIt("hanging") : Optional.empty();
  }

  private Optional<Text> ifIt(String doing) {
    return step(
        "Check whether %s %s %s. If so, stop the process", text.located(), text.are(), doing);
  }

  private Optional<Text> afterEnd(EndedAgent reason) {
    if (reason instanceof CrashLoop
        || reason instanceof ExitLoop
        || reason instanceof ResultTooLarge
        || (reason instanceof Failed it && new EndedAgentText(text).isRateLimited(it))) {
      return Optional.empty();
    } else if (reason instanceof Failed it && it.arrivedSince().isPresent()) {
      return step(
          "Unless %s %s recovered, fix the error and stop the process", text.agents(), text.have());
    } else if (reason instanceof PassedOn || reason.clue().gaveUp()) {
      return step(EndedAgentText.FIX_THE_WAIT);
    } else if (reason instanceof Failed
        || reason instanceof ArrivedFailed
        || reason instanceof AwaitingRetry
        || (reason instanceof Died it && it.error().isPresent())) {
      return step("Fix the error in %s", text.agents());
    } else if (reason instanceof Left it
        && (it.how() == Left.How.EARLY || it.how() == Left.How.AFTER_ARRIVING)) {
      return step(
          "Make sure that %s %s before returning",
          text.agents(), text.kind().arrive() + text.agree("s", ""));
    }
    return NOTHING;
  }

  private static Optional<Text> step(String words, Object... values) {
    return Optional.of(Text.format(words, values));
  }
}
