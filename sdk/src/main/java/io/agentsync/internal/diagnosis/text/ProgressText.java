package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.Activity;
import io.agentsync.internal.diagnosis.reason.LastProcess;
import io.agentsync.internal.diagnosis.reason.LastSign;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
import io.agentsync.internal.diagnosis.reason.Style;
import io.agentsync.internal.diagnosis.reason.Work;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.model.CauseKind;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Words what a running agent is doing, and what to do about it, for any reason. */
record ProgressText(CauseText text, Work work) {

  static ProgressText of(CauseText text) {
    return new ProgressText(text, text.cause().reason().work());
  }

  /** Returns the agent's progress, its current step and its samples, or else when it was seen. */
  Text evidence() {
    return Text.of(progress(), details());
  }

  private Text progress() {
    Activity activity = work.activity();
    boolean neverProgressed = work.progress().equals(work.sign().began());
    if (work.progress().isEmpty()
        || activity == Activity.DETACHED
        || (activity == Activity.UNKNOWN && neverProgressed)) {
      return lastSign();
    }
    Text agent = text.firstLocated();
    String pause = Phrases.since(work.progress().get(), text.now());
    if (activity == Activity.WORKING) {
      return Text.format("%s %s still working", agent, text.isOrWas());
    }
    String has = text.over() ? "had" : "has";
    if (activity == Activity.UNMEASURED) {
      return Text.format("%s %s been in this step for %s", agent, has, pause);
    } else if (activity == Activity.STALLED) {
      return Text.format(
          "%s %s reported no progress for %s, since its last call to progress()",
          agent, has, pause);
    } else if (activity.isStandstill()) {
      return Text.format("%s %s made no progress for %s", agent, has, pause);
    } else if (activity.outlook() == Activity.Outlook.SLOW_OR_HUNG || activity == Activity.LOCK) {
      return Text.format("%s %s shown no progress for %s", agent, has, pause);
    }
    // The agent may well have been working in silence since.
    return Text.format(
        "%s last showed progress %s %s",
        agent, pause, text.over() ? "before " + text.reference() : "ago");
  }

  private Text lastSign() {
    LastSign sign = work.sign();
    if (sign.point().isPresent()) {
      return Text.format(
          "%s is not registered and was last seen at %s%s%s",
          text.first(), sign.point().get(), text.when(sign.at()), lastProcess());
    }
    if (sign.at().isEmpty()) {
      return text.cause().kind() == CauseKind.DEADLINE_PASSED
          ? Text.of("nothing else is known about ", text.again())
          : Text.format(
              "there %s no record of %s in the registry or at any other sync point",
              text.isOrWas(), text.again());
    }
    if (text.when(sign.began()).isEmpty()) {
      return Text.of(text.firstLocated(), " was last seen", text.lastSeen());
    }
    String end = text.givenUp() ? "that check" : "the end";
    String seen = text.when(sign.at(), end);
    return Text.format(
        "%s started%s and was last seen%s",
        text.firstLocated(), text.when(sign.began()), seen.isEmpty() ? " at " + end : seen);
  }

  private Text lastProcess() {
    String process = "; the process of that arrival" + text.pid();
    return Text.of(
        switch (work.lastProcess()) {
          case UNKNOWN -> "";
          case RUNNING -> process + " " + text.isOrWas() + " still running";
          case ENDED -> process + (text.over() ? " had" : " has") + " ended";
          case KILLED ->
              process + " " + text.isOrWas() + " no longer running, and did not exit normally";
        });
  }

  /** Returns the clauses that follow one about the agent, each after a semicolon. */
  Text details() {
    return Text.of(
        text.say(
            "; its " + (text.inGather() ? "delivery" : "arrival") + " was rejected at %s",
            work.rejected()),
        work.sample()
            .map(it ->
                Text.of(
                    "; ",
                    Text.quote(CauseFacts.description(it.description(), CauseFacts.FACT_BYTES))))
            .orElse(Text.EMPTY),
        step(),
        comparison(),
        work.error()
            .map(
                it -> Text.of("; last error on standard error: ", Text.quote(CauseFacts.error(it))))
            .orElse(Text.EMPTY),
        text.earlierAction());
  }

  private String step() {
    Instant began = work.stepBegan().orElse(null);
    if (began == null || (work.sign().actionIsOver() && work.expected().isEmpty())) {
      return "";
    }
    String taken =
        "; its current step %s taken %s"
            .formatted(text.over() ? "had" : "has", Phrases.since(began, text.now()));
    if (work.expected().isPresent()) {
      return taken + " (expected: " + Phrases.time(work.expected().get()) + ")";
    }
    // Otherwise, the length of the pause has already said how long the step has taken.
    boolean beforeThePause =
        Duration.between(began, work.progress().orElse(text.now())).compareTo(Work.RECENT) > 0;
    return work.sample().isPresent() && beforeThePause ? taken : "";
  }

  private Text comparison() {
    if (work.expected().isPresent()) {
      return Text.EMPTY;
    }
    if (work.longest().isPresent() && work.activity() != Activity.WORKING) {
      return Text.of("; its longest earlier step took " + Phrases.time(work.longest().get()));
    }
    return text.cause().reason() instanceof TimeoutTooShort
        ? Text.EMPTY
        : text.say(
            "; the sync point usually takes %s",
            work.sample().flatMap(Work.Sample::usual).map(Phrases::time));
  }

  /**
   * Returns the next step.
   *
   * @param moreTime the advice to give if there is a sign of progress, and only then
   */
  Advice advice(Advice moreTime) {
    if (work.lastProcess() == LastProcess.KILLED) {
      return Advice.manual(
          Text.format(
              "Unless %s %s continued in another process, restart %s",
              text.agents(), text.have(), text.toRestart(text.them())));
    } else if (work.lastProcess() == LastProcess.ENDED
        && work.activity().isProgress()
        && text.over()) {
      return Wording.longerTimeout(
          Text.format(
              "Check whether %s %s still running. If so, use a longer timeout",
              text.agents(), text.were()));
    }
    if (work.error().isPresent()
        && work.activity().outlook() != Activity.Outlook.BLOCKED
        && work.activity() != Activity.OBSERVING) {
      return Advice.manual(
          Text.format(
              "Check whether that error is holding up %s (the end of standard error is stored)",
              text.agents()));
    }
    Text step = Text.of(nextStep(moreTime.text()));
    return work.activity().isProgress() ? new Advice(step, moreTime.action()) : Advice.manual(step);
  }

  private CharSequence nextStep(Text moreTime) {
    Text agents = text.agents();
    return switch (work.activity()) {
      // CPU time and output do not prove that the work is useful.
      case WORKING ->
          text.over() ? Text.of("Check that this is not an endless loop. ", moreTime) : moreTime;
      case ADVANCING -> moreTime;
      case UNKNOWN -> Text.of(ifBlockedInOwnWait(), howToGetEvidence());
      case UNMEASURED ->
          Text.format(
              "To find out whether %s %s working or hung, have %s call progress()",
              agents, text.are(), text.them());
      case DETACHED ->
          Text.format(
              "Restarting %s while that process runs would do the work twice. Check on the process",
              agents);
      case STALLED ->
          Text.format(
              "If %s still reading a stream, the stream has stalled. Check the service at its other end",
              Text.of(agents, " ", text.be()));
      case NETWORK ->
          Text.format("Check whether the service that %s called is slow or hung", agents);
      case SLEEP ->
          Text.format(
              "Check whether %s %s sleeping on purpose or in an endless retry loop",
              agents, text.are());
      case WAITING -> Text.format("Check what is holding up %s", text.again());
      case SYNC_POINT ->
          "Find out where that thread is waiting. If it runs several agents, give each agent its own thread, as Agents.executeAll does";
      // A sample has no arguments, so it does not show which generation is being observed.
      case OBSERVING ->
          Text.format(
              "If %s %s observing a generation that needs %s own %s, %s is waiting for itself: pass the generation whose outcome it wants, or have it %s first. Otherwise, check the sync point that it is observing",
              agents,
              text.are(),
              text.agree("its", "their"),
              text.inGather() ? "delivery" : "arrival",
              text.agree("it", "each"),
              text.kind().arrive());
      case STAGES ->
          "Check the stages that follow the wait, such as thenApply. A thread dump shows them in the threads agent-sync-stages";
      case THREAD_ENDED ->
          Text.of(
              "Unless another thread has taken over, find out why the thread ended and restart ",
              text.toRestart(agents));
      case GARBAGE_COLLECTION ->
          Text.format("Restart %s with a larger heap (-Xmx), or look for a memory leak", agents);
      case LOCK -> "Find out which thread holds the lock, and why it is not released";
      case DEADLOCKED ->
          Text.of(
              "Make sure that the threads take their locks in the same order and restart ",
              text.toRestart(agents));
      case STANDARD_INPUT ->
          Text.format(
              "Give %s the input. If none is meant to come, start %s with < /dev/null",
              agents, text.them());
      case PIPE -> "Check the process at the other end of the pipe";
      case FILE_LOCK -> "Have the process that holds the lock release it, or stop that process";
      case REJECTED ->
          Text.format(
              "Correct the rejected call and have %s %s again", agents, text.kind().arrive());
    };
  }

  /** A chain begins with a wait of the agents themselves if they may be blocked in it. */
  private Text ifBlockedInOwnWait() {
    List<CauseFacts.Wait> chain = text.cause().waits();
    CauseFacts.Wait own = chain.size() < 2 ? null : chain.get(0);
    if (own == null
        || own.missing().isEmpty()
        || !text.cause().agents().containsAll(own.arrived())) {
      return Text.EMPTY;
    }
    boolean inCycle =
        own.missing().stream()
            .allMatch(it -> chain.stream().anyMatch(wait -> wait.arrived().contains(it)));
    return Text.format(
        "If the wait at %s %s holding up %s, "
            + (inCycle ? "check the order of the waits, also in %s. " : "check %s first. "),
        own.syncId(),
        text.isOrWas(),
        Text.agents(own.arrived()),
        Text.agents(own.missing()));
  }

  private Text howToGetEvidence() {
    Style style = text.cause().style();
    boolean registered = work.progress().isPresent() || work.sign().began().isPresent();
    String how =
        registered
            ? "have %s report each step with "
                + style.choose("Agent.doing or reportDoing", "the status subcommand and --action")
            : "run %s with " + style.choose("execute() or as an Agent", "the exec subcommand");
    return Text.format(
        "To find out whether %s %s %s, %s",
        text.agents(),
        text.are(),
        registered || work.lastProcess() == LastProcess.RUNNING ? "working or hung" : "running",
        how.formatted(text.them()));
  }
}
