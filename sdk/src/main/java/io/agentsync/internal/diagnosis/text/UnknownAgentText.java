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
import io.agentsync.model.NearNames;
import io.agentsync.model.Severity;
import io.agentsync.model.report.Action;
import io.agentsync.model.report.Advice;
import io.agentsync.model.text.Phrases;
import io.agentsync.model.text.Scope;
import io.agentsync.model.text.Text;
import java.util.Optional;

/** Words the reasons of an {@link UnknownAgent}. */
record UnknownAgentText(CauseText text) implements UnknownAgent.Visitor<Wording> {

  private static final String SAME_SPELLING = "Use the same spelling in every agent";

  @Override
  public Wording visit(NeverSeen reason) {
    // An agent may work for a long time before it first uses a sync point, or use another store.
    String open =
        text.severity() == Severity.INFO ? " not been seen yet" : " not been seen in this store";
    return new Wording(
        text.headline(text.over() ? text.were() + " never seen in this store" : text.have() + open),
        Text.of(
            "agents are not seen until they register or " + text.kind().arrive(),
            strangers(reason),
            similarWaiter()),
        start());
  }

  /** The first agent to arrive adds itself to the team, so its own typo is not refused. */
  private Text similarWaiter() {
    String missing = text.cause().agents().stream().findFirst().orElse("");
    Text similar =
        text.cause().waits().stream()
            .filter(it -> !text.inGather() && it.missing().contains(missing))
            .flatMap(it -> it.arrived().stream())
            .filter(it -> NearNames.sameSpelling(missing, it))
            .findFirst()
            .map(Text::agent)
            .orElse(Text.EMPTY);
    return text.say("; %s has arrived, and its name may be a typo", similar);
  }

  @Override
  public Wording visit(NotStartedAgain reason) {
    return new Wording(
        notStarted(),
        Text.format(
            "%s was last seen%s%s%s%s",
            text.first(),
            text.when(reason.sign().at()),
            text.say(", after working on %s", reason.sign().point()),
            text.say(" in run %s", reason.run()),
            strangers(reason)),
        start());
  }

  @Override
  public Wording visit(Queued reason) {
    boolean one = reason.running() == 1;
    String ahead =
        one
            ? "worker that " + text.isOrWas()
            : reason.running() + " workers that " + (text.over() ? "were" : "are");
    return new Wording(
        reason.worker().accept(this).message(),
        "%s may be queued behind the %s still running".formatted(text.agree("it", "they"), ahead),
        Text.format(
            "Check the running %s first. If %s %s not queued, make sure that %s started",
            one ? "worker" : "workers",
            text.agents(),
            text.are(),
            text.agree("it is", "they are")));
  }

  @Override
  public Wording visit(AwaitingThread reason) {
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

  @Override
  public Wording visit(NameInUse reason) {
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

  @Override
  public Wording visit(OtherRun reason) {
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
          text.headline(
              "%s %s instead of %s".formatted(text.be(), text.place(reason.scope()), here)),
          Text.of(evidence, here),
          Text.format(
              "Give every agent the same job (AGENT_SYNC_JOB or --job %s) and no run%s",
              job.get(), andDeliverAgain()));
    }
    return new Wording(
        text.headline(text.be() + " in a different run"),
        Text.of(evidence, here),
        Text.of("Give every agent the same run (AGENT_SYNC_RUN or --run)", andDeliverAgain()));
  }

  @Override
  public Wording visit(MisspeltAgent reason) {
    Text seen = Text.agent(reason.seen());
    Text message =
        text.headline(Text.of(text.agree("may be a typo for ", "may be typos for "), seen));
    if (text.inGather()) {
      return new Wording(
          message,
          Text.format(
              "the lead asked for %s, which has not started, but a worker named %s has been seen",
              text.firstName(), seen),
          text.spent()
              ? "Use the same name in the lead and the worker"
              : Text.format("Have %s deliver under the name %s", seen, text.firstName()));
    }
    return new Wording(
        message,
        Text.format("no agent named %s has been seen, but %s has", text.firstName(), seen),
        text.one()
            ? Text.format("Use the same name in every agent, either %s or %s", text.agents(), seen)
            : Text.format("Use the same name for %s in every agent", seen));
  }

  @Override
  public Wording visit(SpellingOfWaiter reason) {
    return new Wording(
        text.one()
            ? Text.format(
                "%s and %s look like two spellings of one agent",
                Text.agent(reason.waiter()), text.firstName())
            : text.headline(Text.of("look like other spellings of ", Text.agent(reason.waiter()))),
        Text.format(
            "%s has arrived, but no agent named %s has been seen",
            Text.agent(reason.waiter()), text.firstName()),
        SAME_SPELLING);
  }

  @Override
  public Wording visit(AwaitsOwnResult reason) {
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

  @Override
  public Wording visit(MisspeltSyncPoint reason) {
    return new Wording(
        "%s and %s look like two spellings of one sync point"
            .formatted(reason.one(), reason.other()),
        Text.format("both require the same team {%s}", text.all(reason.team())),
        SAME_SPELLING);
  }

  @Override
  public Wording visit(MisspeltGather reason) {
    return new Wording(
        "%s and %s look like two spellings of one gather"
            .formatted(reason.awaited(), reason.used()),
        Text.format("%s used %s, which has no lead", text.agents(), reason.used()),
        Text.of("Use the same ID in the lead and the workers", andDeliverAgain()));
  }

  @Override
  public Wording visit(DuplicateAgent reason) {
    boolean itsOwnCopy = text.cause().agents().contains(reason.name());
    return new Wording(
        Text.of(
            "more than one process arrived as ",
            Text.agent(reason.name()),
            itsOwnCopy ? "" : Text.format(", while %s never arrived", text.agents())),
        Text.format(
            "several processes%s share that name, and only the last payload counts",
            text.say(" (%s)", Optional.of(reason.processes().joined()))),
        "Give each process its own agent name, or each job its own job ID");
  }

  @Override
  public Wording visit(UnnamedWorkers reason) {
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

  private Text notStarted() {
    return text.headline(
        Text.of(
            text.over() ? "never" : text.have() + " not",
            " started",
            text.say(" on %s", text.cause().gather())));
  }

  private Text strangers(Unstarted reason) {
    return text.say(
        "; the lead did not ask for %s, which may be a typo", text.some(reason.strangers()));
  }

  private Advice start() {
    Text scope = text.say(" in " + text.scope().noun() + " %s", text.scope().run());
    Text step = Text.format("Start %s with this store%s", text.agents(), scope);
    if (text.over() && text.inGather()) {
      step =
          Text.format(
              "Make sure that %s %s started with this store and the lead's %s",
              text.agents(), text.are(), text.scope().noun());
    } else if (text.over()) {
      // The agent may be running already, and only have been late.
      step =
          Text.format(
              "Make sure that %s %s running with this store%s", text.agents(), text.are(), scope);
    }
    return new Advice(step, new Action.CheckStore());
  }

  private Text andDeliverAgain() {
    return text.inGather() && !text.over()
        ? Text.format(", and have %s deliver again", text.agents())
        : Text.EMPTY;
  }
}
