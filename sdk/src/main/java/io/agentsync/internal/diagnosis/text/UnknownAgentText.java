package io.agentsync.internal.diagnosis.text;

import io.agentsync.internal.diagnosis.reason.UnknownAgent;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.AwaitingThread;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.AwaitsOwnResult;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.DuplicateAgent;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltAgent;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltGather;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.MisspeltSyncPoint;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.NameInUse;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.NeverSeen;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.NotStartedAgain;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.OtherRun;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Queued;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.SpellingOfWaiter;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.UnnamedWorkers;
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Optional;

/** Words the reasons of an {@link UnknownAgent}. */
record UnknownAgentText(CauseText text) {

  Wording of(UnknownAgent reason) {
    return switch (reason) {
      case NeverSeen it -> neverSeen(it);
      case NotStartedAgain it -> notStartedAgain(it);
      case Queued it -> queued(it);
      case AwaitingThread it -> awaitingThread(it);
      case NameInUse it -> nameInUse(it);
      case OtherRun it -> otherRun(it);
      case MisspeltAgent it -> misspeltAgent(it);
      case SpellingOfWaiter it -> spellingOfWaiter(it);
      case AwaitsOwnResult _ -> awaitsOwnResult();
      case MisspeltSyncPoint it -> misspeltSyncPoint(it);
      case MisspeltGather it -> misspeltGather(it);
      case DuplicateAgent it -> duplicateAgent(it);
      case UnnamedWorkers it -> unnamedWorkers(it);
    };
  }

  private Wording neverSeen(NeverSeen reason) {
    if (text.cause().createdByWaiter()) {
      return createdByWaiter(reason);
    }
    // An agent may work for a long time before it first uses a sync point, or use another store.
    String here = "in this " + (text.scope().run().isPresent() ? text.scope().noun() : "store");
    String open = " not been seen " + (text.severity() == Severity.INFO ? "yet" : here);
    return new Wording(
        text.headline(text.over() ? text.were() + " never seen " + here : text.have() + open),
        howAgentsAreSeen(reason),
        start());
  }

  /** The process may create all agents, and run only some of them. */
  private Wording createdByWaiter(NeverSeen reason) {
    String missing =
        text.over() && !text.givenUp()
            ? "did not " + text.kind().arrive()
            : "%s not %s".formatted(text.givenUp() ? "had" : text.have(), text.kind().arrived());
    return new Wording(
        text.headline(text.wereCreatedByWaiter() + ", but " + missing),
        Text.of("nothing else is known, because ", howAgentsAreSeen(reason)),
        Text.format(
            "If %s %s in that process, check whether %s started, and look for a hang in a thread dump. Otherwise, start %s with this store",
            text.agents(),
            text.agree("runs", "run"),
            text.agree("it was", "they were"),
            text.them()));
  }

  private Text howAgentsAreSeen(NeverSeen reason) {
    return Text.of(
        "agents are not seen until they register or " + text.kind().arrive(), strangers(reason));
  }

  private Wording notStartedAgain(NotStartedAgain reason) {
    return new Wording(
        Text.of(notSeen(), text.cause().gather().map(" at "::concat).orElse("")),
        Text.format(
            "%s was last seen%s%s%s%s",
            text.first(),
            text.when(reason.sign().at()),
            text.say(", after working on %s", reason.sign().point()),
            text.say(" in run %s", reason.run()),
            strangers(reason)),
        start());
  }

  private Wording queued(Queued reason) {
    boolean one = reason.running() == 1;
    return new Wording(
        of(reason.worker()).message(),
        "%s %s still running"
            .formatted(
                Phrases.count(reason.running(), "other worker"),
                one ? text.isOrWas() : text.over() ? "were" : "are"),
        Text.format(
            "Check the running %s first. If %s %s not queued, make sure that %s started",
            one ? "worker" : "workers",
            text.agents(),
            text.are(),
            text.agree("it is", "they are")));
  }

  private Wording awaitingThread(AwaitingThread reason) {
    if (reason.ahead() > 0) {
      return new Wording(
          text.headline(text.be() + " queued"),
          "the fan-out %s running other workers first".formatted(text.isOrWas()),
          text.over() ? "Check the workers that were running" : "Wait for the running workers");
    }
    return new Wording(
        text.headline(text.be() + " queued"),
        "the executor of the fan-out %s not given %s a thread"
            .formatted(text.over() ? "had" : "has", text.them()),
        "Check what is occupying the executor, or give it more threads");
  }

  private Wording nameInUse(NameInUse reason) {
    String job =
        reason.otherRun() ? text.place(Scope.ofRun(reason.run())) : "for a gather that has ended";
    return new Wording(
        text.headline("%s still registered %s".formatted(text.be(), job)),
        Text.format(
            "a process%s took the name%s%s, and no other process can register under it until that one ends",
            text.pid(),
            text.when(reason.sign().began()),
            text.say(" to work on %s", reason.sign().point())),
        Text.format(
            "If that process is left over from an earlier job, stop it%s. If jobs overlap, give each its own job ID (AGENT_SYNC_JOB), so that they can use the same agent names",
            text.over() ? "" : Text.format(" and start %s again", text.agents())));
  }

  private Wording otherRun(OtherRun reason) {
    String where =
        "%s %s%s".formatted(reason.syncId(), text.place(reason.scope()), text.when(reason.at()));
    Text evidence =
        text.inGather()
            ? Text.format("%s used %s, but the lead %s ", text.first(), where, text.isOrWas())
            : Text.format(
                "%s arrived at %s, but the waiting agents %s ",
                text.first(), where, text.over() ? "were" : "are");
    String here = CauseText.place(text.scope(), reason.scope());
    Optional<String> job = text.scope().job().or(reason.scope()::job);
    if (job.isPresent()) {
      return new Wording(
          text.headline("%s %s instead of %s".formatted(seen(), text.place(reason.scope()), here)),
          Text.of(evidence, here),
          Text.format(
              "If these agents belong together, give them the same job (AGENT_SYNC_JOB=%s) and no run%s",
              job.get(), andDeliverAgain()));
    }
    return new Wording(
        text.headline(seen() + " in a different run"),
        Text.of(evidence, here),
        Text.of(
            "If these agents belong together, give them the same run (AGENT_SYNC_RUN)",
            andDeliverAgain()));
  }

  private Wording misspeltAgent(MisspeltAgent reason) {
    Text seen = Text.agent(reason.seen());
    Text message = notSeen();
    if (reason.refused()) {
      return new Wording(
          message,
          Text.format("%s was refused, and its own list names %s too", seen, text.firstName()),
          Text.format("If %s is a typo, restart that agent as %s", seen, text.firstName()));
    }
    if (text.inGather()) {
      return new Wording(
          message,
          Text.format(
              "the lead asked for %s, which has not started, but a worker named %s has been seen",
              text.firstName(), seen),
          text.spent()
              ? "Make sure that the lead and the worker use the same name"
              : Text.format("If so, have %s deliver under the name %s", seen, text.firstName()));
    }
    return new Wording(
        message,
        Text.format("no agent named %s has been seen, but %s has", text.firstName(), seen),
        text.one()
            ? Text.format(
                "If so, use the same name in every agent, either %s or %s", text.agents(), seen)
            : Text.format("If so, use the same name for %s in every agent", seen));
  }

  private Wording spellingOfWaiter(SpellingOfWaiter reason) {
    return new Wording(
        notSeen(),
        Text.of(Text.agent(reason.waiter()), " has arrived"),
        "If they are one agent, use the same spelling everywhere");
  }

  private Wording awaitsOwnResult() {
    return new Wording(
        text.headline(
            "%s waiting for %s own result".formatted(text.be(), text.agree("its", "their"))),
        Text.of(
            text.first(),
            " is both a lead and a worker",
            text.say(" of %s", text.cause().gather())),
        Text.format(
            "Make sure that %s %s before gathering",
            text.agents(), text.agree("delivers", "deliver")));
  }

  private Wording misspeltSyncPoint(MisspeltSyncPoint reason) {
    return new Wording(
        "the team %s split between %s and %s"
            .formatted(text.isOrWas(), reason.one(), reason.other()),
        Text.format("both require the same team {%s}", text.all(reason.team())),
        "If they are one sync point, use the same spelling in every agent");
  }

  private Wording misspeltGather(MisspeltGather reason) {
    return new Wording(
        text.headline("used %s but not %s".formatted(reason.used(), reason.awaited())),
        reason.used() + " has no lead",
        Text.of(
            "If they are one gather, use the same ID in the lead and the workers",
            andDeliverAgain()));
  }

  private Wording duplicateAgent(DuplicateAgent reason) {
    boolean itsOwnCopy = text.cause().agents().contains(reason.name());
    return new Wording(
        Text.of(
            "more than one process arrived as ",
            Text.agent(reason.name()),
            itsOwnCopy ? "" : Text.format(", while %s never arrived", text.agents())),
        Text.format(
            "several processes%s share that name, and only the last payload counts",
            text.say(" (%s)", Optional.of(reason.processes().joined()))),
        "Make sure that each process has its own agent name, or each job its own job ID");
  }

  private Wording unnamedWorkers(UnnamedWorkers reason) {
    long count = reason.count();
    String workers = count == 0 ? "some workers" : Phrases.count(count, "more worker");
    String message =
        switch (reason.timing()) {
          case IN_TIME -> workers + (count == 1 ? " has" : " have") + " not delivered yet";
          case NEAR -> workers + " may miss the deadline";
          case PASSED -> workers + " did not deliver in time";
        };
    return new Wording(
        message,
        "the lead gave only the number of workers, so nothing is known about a worker until it starts or delivers",
        "Check that enough workers %s started, each under its own name and with this store, %s and ID"
            .formatted(text.over() ? "were" : "have been", text.scope().noun()));
  }

  private String seen() {
    return text.over() ? text.were() + " seen" : text.have() + " been seen";
  }

  private Text notSeen() {
    return text.headline(
        text.over() ? text.were() + " never seen" : text.have() + " not been seen");
  }

  private Text strangers(Unstarted reason) {
    return text.say("; the lead did not ask for %s", text.some(reason.strangers()));
  }

  /** The agent may be running already, and only be late or use another store. */
  private Advice start() {
    String noun = text.scope().noun();
    Text step =
        text.over() && text.inGather()
            ? Text.of("started with this store and the lead's " + noun)
            : Text.of(
                "running with this store", text.say(" in " + noun + " %s", text.scope().run()));
    return new Advice(
        Text.format("Make sure that %s %s %s", text.agents(), text.are(), step),
        new Action.CheckStore());
  }

  private Text andDeliverAgain() {
    return text.inGather() && !text.over()
        ? Text.format(", and have %s deliver again", text.agents())
        : Text.EMPTY;
  }
}
