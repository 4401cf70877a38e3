package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.AfterRestart;
import io.agentsync.internal.diagnosis.reason.EndedAgent;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.AwaitingRetry;
import io.agentsync.internal.diagnosis.reason.EndedAgent.CrashLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Death;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.DiedWaiting;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ExitLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ReportedError;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ResultTooLarge;
import io.agentsync.internal.diagnosis.reason.ErrorClue;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.report.FailureOrigin;
import io.agentsync.model.text.ErrorSummary;
import io.agentsync.model.text.ExitCodes;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.RateLimits;
import io.agentsync.model.text.Text;
import java.time.Instant;
import java.util.Optional;

/** Words the reasons of an {@link EndedAgent}. */
public record EndedAgentText(CauseText text) {

  /** Introduces an error line that need not be the reason for the end of the command. */
  public static final String PRINTED = "; standard error: ";

  static final String FIX_THE_WAIT = "Fix the cause of that failed wait";

  private static final String DELIVER_A_PATH =
      "have the workers deliver a path or URL instead of the data";

  Wording of(EndedAgent reason) {
    return switch (reason) {
      case Death it -> died(it);
      case Failed it when it.arrivedSince().isPresent() -> mayHaveRecovered(it);
      case CrashLoop it -> crashLoop(it);
      case ReportedError it when isFromAWait(it) -> failed(it, "failed", fixTheWait());
      case Failed it -> ownError(it);
      case PassedOn it -> failed(it, "failed", fixTheError());
      case ArrivedFailed it ->
          failed(
              it,
              "reported status FAILED",
              text.over()
                  ? fixTheError()
                  : Text.format(
                      "Unless that was an earlier run, fix the error and restart %s", toRestart()));
      case ResultTooLarge it ->
          failed(it, "failed", "To stay within the limit, " + wayOut(it.limit()));
      case Left it -> left(it);
      case ExitLoop it -> exitLoop(it);
      case DiedWaiting it -> diedWaiting(it);
      case AwaitingRetry it -> awaitingRetry(it);
    };
  }

  private Wording crashLoop(CrashLoop reason) {
    return new Wording(
        text.headline(Text.of(keeps(), " crashing", printed(reason.last()))),
        Text.format(
            "%s %s %d times during this wait; its last process%s%s",
            text.first(),
            text.over() ? "crashed" : "has crashed",
            reason.crashes(),
            death(reason.last(), reason.restarted().isPresent()),
            restarted(reason.restarted())),
        Text.format(
            "%s the %s of %s and fix the crash",
            reason.restarted().isPresent() && !text.over()
                ? "If this restart does not help either, check"
                : "Restarting has not helped. Check",
            mayLackMemory(reason.last()) ? "log and the memory use" : "log",
            text.agents()));
  }

  /** The exception of a barrier names its own cause, which need not lie with the agent. */
  private boolean isFromAWait(EndedAgent reason) {
    FailureOrigin origin = reason.origin();
    return origin == FailureOrigin.GAVE_UP
        || (origin == FailureOrigin.FAILED_WAIT && !text.inGather());
  }

  private Text fixTheWait() {
    return Text.of(FIX_THE_WAIT, " and restart ", text.toRestart("each agent that has ended"));
  }

  /** An arrival does not clear the status, and does not prove that the error is gone. */
  private Wording mayHaveRecovered(Failed reason) {
    Text advice =
        Text.format(
            "Unless %s %s recovered, fix the error and restart %s",
            text.agents(), text.have(), text.toRestart(text.them()));
    return failed(reason, "failed", advice)
        .and(
            Text.of(
                "; ",
                text.first(),
                text.over() ? " had" : " has",
                text.say(" arrived at %s since then", reason.arrivedSince())));
  }

  private Wording ownError(Failed reason) {
    if (isRateLimited(reason)) {
      String next = text.over() ? "" : ", and run the job again when the others have finished";
      return failed(
          reason,
          "failed",
          "Several workers hit a rate limit, so " + fewerAtATime(text.cause().style()) + next);
    }
    return failed(
        reason, "failed", reason.clue().signal().map(this::afterStop).orElseGet(this::fixTheError));
  }

  /** A cause that was stored with another wait has lost its clue, but still names its workers. */
  boolean isRateLimited(Failed reason) {
    return reason.clue().rateLimited()
        || (text.inGather()
            && !text.one()
            && reason.error().filter(RateLimits::isReportedIn).isPresent());
  }

  public static String fewerAtATime(Style lead) {
    return "run fewer workers at a time (%s)"
        .formatted(lead.choose("atATime", "-P with sync-diag fanout"));
  }

  /** Says how to stay within a limit on results. */
  public static String wayOut(Limit limit) {
    return limit == Limit.ATTEMPT
        ? "split the work among several gathers, or " + DELIVER_A_PATH
        : DELIVER_A_PATH;
  }

  private Wording left(Left reason) {
    Text when = Text.of(text.when(reason.sign().at()), text.lastAction());
    Text deregistered = Text.of(text.first(), " was deregistered", when);
    return switch (reason.how()) {
      case FINISHED ->
          new Wording(
              text.headline("ended before this wait began"),
              deregistered,
              Text.format(
                  "Unless %s %s running, %s",
                  text.agents(),
                  text.are(),
                  text.concernsWholeTeam()
                      ? Text.of("restart ", toRestart())
                      : "start " + text.them()));
      case STOPPED, INTERRUPTED ->
          new Wording(
              text.headline(text.were() + " stopped before " + text.kind().arriving()),
              Text.of(text.first(), " was stopped", when),
              isTooLateToRestart()
                  ? "That happens when a process is shut down or interrupted, so there may be nothing to fix"
                  : Text.of(
                      "Restart ",
                      toRestart(),
                      reason.how() == Left.How.STOPPED ? unlessRunning() : "",
                      orResume()));
      case AFTER_ARRIVING ->
          new Wording(
              text.headline(
                  "finished after "
                      + (reason.generation() == 0
                          ? "an earlier round"
                          : "generation " + reason.generation())),
              deregistered,
              rejoins() ? Text.of("Restart ", toRestart(), unlessRunning()) : ifMeantToComeBack());
      case AFTER_WITHDRAWING ->
          new Wording(
              text.headline("gave up waiting and left"),
              deregistered,
              Text.of("Restart ", toRestart(), unlessRunning()));
      case EARLY ->
          new Wording(
              text.headline("left without " + text.kind().arriving()),
              deregistered,
              afterLeaving(unlessRunning()));
    };
  }

  /** Any process can deregister an agent, and a restart would then run a second copy. */
  private Text unlessRunning() {
    return Text.format(" unless %s %s still running", afterRestarting(), text.are());
  }

  private Text ifMeantToComeBack() {
    return Text.format(
        "If %s %s meant to come back, start %s again%s, and have the others wait with %s",
        text.agents(),
        text.are(),
        text.toRestart(text.them()),
        unlessRunning(),
        text.cause().style().choose("waitForLost", "--loss-grace off"));
  }

  /** A member of a team may be stopped at any time, as in a deployment. */
  private boolean rejoins() {
    AfterRestart next = text.cause().afterRestart();
    return next == AfterRestart.REJOINS || next == AfterRestart.WAITS_ALONE;
  }

  private Text afterLeaving(Text condition) {
    if (rejoins()) {
      return Text.of("Restart ", toRestart(), condition);
    }
    String arrives = text.kind().arrive() + text.agree("s", "");
    return isTooLateToRestart()
        ? Text.format("Make sure that %s %s before exiting", text.agents(), arrives)
        : Text.format(
            "Restart %s%s and make sure that %s %s before exiting",
            toRestart(),
            condition.isEmpty() ? "" : Text.of(condition, ","),
            afterRestarting(),
            arrives);
  }

  private Wording exitLoop(ExitLoop reason) {
    return new Wording(
        text.headline(keeps() + " exiting without " + text.kind().arriving()),
        Text.format(
            "%s %s %d times during this wait, most recently%s%s%s",
            text.first(),
            text.over() ? "started and exited" : "has started and exited",
            reason.exits(),
            text.lastSeen(),
            text.lastAction(),
            restarted(reason.restarted())),
        Text.format(
            "If %s should have arrived, restarting has not helped, so check the log for a crash or an early exit",
            text.agents()));
  }

  private Wording awaitingRetry(AwaitingRetry reason) {
    return new Wording(
        text.headline(text.have() + " failed, and the gather is waiting for a retry"),
        Text.format(
            "a failed worker has %s to start again%s",
            Phrases.time(reason.grace()),
            text.say("; the failure was: %s", Optional.of(reason.error()))),
        Text.format("Restart %s, unless a launcher is about to do so", text.agents()));
  }

  private Wording diedWaiting(DiedWaiting reason) {
    Text where = text.say(" at %s", Optional.of(text.some(reason.syncIds()).toString()));
    if (text.inGather()) {
      return new Wording(
          text.headline(Text.of("died while waiting", where)),
          "its process is no longer running, but no result is lost, and workers can still deliver",
          Text.format("Restart %s to collect the results", text.agents()));
    }
    if (!reason.lasts()) {
      return new Wording(
          text.headline(Text.of("died while waiting", where)),
          text.agree(
              "its process is no longer running, so its arrival will not count",
              "their processes are no longer running, so their arrivals will not count"),
          Text.of("Restart ", toRestart()));
    }
    return new Wording(
        text.headline(Text.of("died after arriving", where)),
        text.agree(
            "its process is no longer running, but its arrival still counts",
            "their processes are no longer running, but their arrivals still count"),
        text.cause().afterRestart() == AfterRestart.UNKNOWN && !text.renewed()
            ? Text.format("Restart %s; this wait can complete either way", text.agents())
            : Text.of("Restart ", toRestart()));
  }

  private Wording died(Death death) {
    Text advice = Text.of("Restart ", toRestart());
    String what = death.sign().point().map("died while waiting at "::concat).orElse("died");
    if (death instanceof Died it && it.orderly()) {
      what = "exited without " + text.kind().arriving();
      advice = afterLeaving(Text.EMPTY);
    } else if (death instanceof Died it && isFromAWait(it)) {
      advice = fixTheWait();
    } else if (death.sign().point().isPresent() && death.sign().process().isEmpty()) {
      // Only the process of an arrival is known to have died.
      advice =
          Text.format(
              "Unless %s %s running again, restart %s",
              text.agents(), text.are(), text.toRestart(text.them()));
    } else if (!printed(death).isEmpty() && death.leftRunning().isEmpty()) {
      advice = fixTheError();
    } else if (isTooLateToRestart()) {
      advice =
          Text.format(
              "Check the log of %s to find out why %s died",
              text.agents(), text.agree("it", "they"));
    } else if (death.leftRunning().isPresent()) {
      advice =
          Text.format(
              "Stop the processes that %s left running before you restart %s",
              text.agents(), text.toRestart(text.them()));
    } else if (mayLackMemory(death)) {
      advice = Text.format("%s and check whether %s ran out of memory", advice, afterRestarting());
    }
    return new Wording(
        text.headline(Text.of(what, printed(death))),
        Text.of(text.process(), death(death, false)),
        Text.of(advice, keepStderr(death)));
  }

  /** Returns a command's error line for the headline, unless a signal has ended the command. */
  private static Text printed(Death death) {
    return death instanceof Exited exited && !ExitCodes.isSignal(exited.code())
        ? error(
            " (%s)", exited.error(), exited.error().map(it -> ErrorSummary.of(exited.code(), it)))
        : Text.EMPTY;
  }

  private static Text error(String words, Optional<String> error, Optional<String> ownReason) {
    return error
        .filter(it -> !it.isEmpty())
        .map(it -> Text.quote(CauseFacts.error(it), ownReason.orElseGet(() -> ErrorSummary.of(it))))
        .map(it -> Text.format(words, it))
        .orElse(Text.EMPTY);
  }

  private Text clue(EndedAgent reason) {
    return Text.of(
        text.say("; thrown at %s", reason.clue().frame()),
        reason.clue().stderr() == ErrorClue.Stderr.KEPT
            ? "; the end of its standard error is stored"
            : "");
  }

  private static String keepStderr(EndedAgent reason) {
    return reason.clue().stderr() == ErrorClue.Stderr.NOT_KEPT && reason.clue().signal().isEmpty()
        ? " (use `exec --keep-stderr` to see the command's error here)"
        : "";
  }

  /** Returns what follows "the process". */
  private Text death(Death death, boolean restarted) {
    Text end = death instanceof Exited exited ? exit(exited) : vanished((Died) death, restarted);
    return Text.of(end, text.lastAction(), text.say("; %s", death.leftRunning()), clue(death));
  }

  private Text exit(Exited exited) {
    LastSign sign = exited.sign();
    String when = text.when(sign.at());
    Optional<String> uptime =
        sign.began().flatMap(start -> sign.at().map(end -> Phrases.since(start, end)));
    return Text.format(
        " ended with exit code %s%s%s%s%s",
        exited.code(),
        text.say(" (%s)", ExitCodes.signal(exited.code())),
        when.isEmpty() ? "" : "," + when,
        text.say(", after running for %s", uptime),
        printed(exited).isEmpty() ? text.say(PRINTED + "%s", exited.error()) : "");
  }

  private Text vanished(Died died, boolean restarted) {
    Text seen = died.sign().at().isPresent() ? Text.of("; last seen", text.lastSeen()) : Text.EMPTY;
    return Text.of(
        restarted
            ? " ended without recording an exit code"
            : Text.of(" is no longer running", seen),
        error("; error: %s", died.error(), Optional.empty()));
  }

  private static boolean mayLackMemory(Death death) {
    return death instanceof Exited exited && ExitCodes.mayMeanOutOfMemory(exited.code());
  }

  private Wording failed(ReportedError reason, String what, CharSequence advice) {
    Text circumstances =
        Text.of(
            text.say(" at %s", reason.sign().point()),
            text.when(reason.sign().at()),
            text.lastAction());
    Text evidence;
    if (!circumstances.isEmpty() || reason instanceof ArrivedFailed) {
      evidence = Text.of(text.first(), " ", what, circumstances, clue(reason));
    } else if (reason.clue().frame().isPresent()) {
      evidence = text.say("thrown at %s", reason.clue().frame());
    } else if (reason.clue().stderr() == ErrorClue.Stderr.KEPT) {
      evidence =
          Text.of("the end of %s standard error is stored".formatted(text.agree("its", "their")));
    } else {
      evidence =
          Text.of(
              text.agree("it", "they")
                  + (text.inGather() ? " delivered no result" : " did not arrive"));
    }
    // The payload of an arrival is stored as an ordinary fact.
    Text error =
        reason instanceof ArrivedFailed
            ? text.say(" (%s)", reason.error())
            : error(
                " (%s)",
                reason.error(),
                reason instanceof ResultTooLarge it
                    ? Optional.of(it.limit().words())
                    : reason.clue().ownReason());
    return new Wording(
        text.headline(Text.of(text.have(), " failed", error)),
        evidence,
        Text.of(advice, keepStderr(reason)));
  }

  /** The signal may have come from a shutdown, or from a time limit around {@code exec}. */
  private Text afterStop(String signal) {
    if (text.concernsWholeTeam()) {
      return Text.format(
          "%s %s stopped by %s. Restart %s", text.agents(), text.were(), signal, toRestart());
    }
    return isTooLateToRestart()
        ? Text.format(
            "%s %s stopped by %s, so there may be nothing to fix",
            text.agents(), text.were(), signal)
        : Text.of(
            Text.format("Restart %s, which %s stopped by %s", text.agents(), text.were(), signal),
            orResume());
  }

  private Text fixTheError() {
    return Text.of(
        isTooLateToRestart() ? "Fix the error in " : "Fix the error and restart ",
        toRestart(),
        orResume());
  }

  private Text toRestart() {
    return text.toRestart(text.agents());
  }

  /** Returns the agents as the subject of a clause that follows {@link #toRestart}. */
  private Text afterRestarting() {
    return text.concernsWholeTeam() ? text.agents() : Text.of(text.agree("it", "they"));
  }

  private String orResume() {
    return text.inGather() && !text.over() && text.scope().isJob()
        ? ", or resume the job after the gather has ended"
        : "";
  }

  /** After the end of its gather, a restarted worker could only deliver late. */
  private boolean isTooLateToRestart() {
    return text.inGather() && text.over();
  }

  private String keeps() {
    return text.over() ? "kept" : text.agree("keeps", "keep");
  }

  private String restarted(Optional<Instant> time) {
    return time.isPresent() ? "; it was restarted" + text.when(time, "the end") : "";
  }
}
