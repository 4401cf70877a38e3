package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EarlierWait.QuorumMismatch;
import io.agentsync.internal.diagnosis.reason.EarlierWait.RunReused;
import io.agentsync.internal.diagnosis.reason.EarlierWait.TeamMismatch;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Withdrew;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ArrivedFailed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.AwaitingRetry;
import io.agentsync.internal.diagnosis.reason.EndedAgent.CrashLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Died;
import io.agentsync.internal.diagnosis.reason.EndedAgent.DiedWaiting;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ExitLoop;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Exited;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Failed;
import io.agentsync.internal.diagnosis.reason.EndedAgent.Left;
import io.agentsync.internal.diagnosis.reason.EndedAgent.PassedOn;
import io.agentsync.internal.diagnosis.reason.EndedAgent.ResultTooLarge;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.RunningAgent.CatchingUp;
import io.agentsync.internal.diagnosis.reason.RunningAgent.ExecEnded;
import io.agentsync.internal.diagnosis.reason.RunningAgent.FailsRepeatedly;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NeedsPerson;
import io.agentsync.internal.diagnosis.reason.RunningAgent.NoHeartbeat;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Stuck;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Suspended;
import io.agentsync.internal.diagnosis.reason.RunningAgent.TimeoutTooShort;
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
import io.agentsync.internal.diagnosis.reason.WaitProblem.Aborted;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Canceled;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Damaged;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Deadlock;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Incomplete;
import io.agentsync.internal.diagnosis.reason.WaitProblem.OutOfStep;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Outage;
import io.agentsync.internal.diagnosis.reason.WaitProblem.Paused;
import io.agentsync.internal.diagnosis.reason.WaitProblem.RepeatedPhase;
import io.agentsync.internal.syncpoint.CauseFacts;
import io.agentsync.internal.syncpoint.CauseFacts.Fact;
import io.agentsync.internal.syncpoint.ResultLimits.Limit;
import io.agentsync.model.SyncOutcome;
import java.time.Duration;
import java.util.Optional;

/** Adds the facts of a reason to a cause that has none yet. */
record FactWriter(CauseFacts bare)
    implements EndedAgent.Visitor<CauseFacts>,
        RunningAgent.Visitor<CauseFacts>,
        UnknownAgent.Visitor<CauseFacts>,
        EarlierWait.Visitor<CauseFacts>,
        WaitProblem.Visitor<CauseFacts> {

  @Override
  public CauseFacts visit(Exited it) {
    return clue(it)
        .withError(it.error())
        .with(Fact.EXIT, it.code())
        .with(Fact.OBSERVED, it.leftRunning());
  }

  @Override
  public CauseFacts visit(Died it) {
    return clue(it).withError(it.error()).with(Fact.OBSERVED, it.leftRunning());
  }

  @Override
  public CauseFacts visit(CrashLoop it) {
    return it.last()
        .accept(this)
        .with(Fact.CRASHES, it.crashes())
        .with(Fact.RESTARTED, it.restarted());
  }

  @Override
  public CauseFacts visit(Failed it) {
    return withLimit(clue(it).withError(it.error()), Optional.empty());
  }

  @Override
  public CauseFacts visit(PassedOn it) {
    return clue(it).withError(it.error());
  }

  @Override
  public CauseFacts visit(ArrivedFailed it) {
    return sign(it).with(Fact.TEXT, it.error()).with(Fact.GENERATION, it.generation());
  }

  @Override
  public CauseFacts visit(ResultTooLarge it) {
    return withLimit(bare.withError(it.error()), Optional.of(it.limit()));
  }

  private static CauseFacts withLimit(CauseFacts failure, Optional<Limit> limit) {
    return failure.with(Fact.LIMIT, Limit.write(limit, failure.get(Fact.TEXT).orElse("")));
  }

  @Override
  public CauseFacts visit(Left it) {
    return switch (it.how()) {
      case EARLY -> sign(it);
      case STOPPED -> sign(it).with(Fact.STOPPED, true);
      case FINISHED -> sign(it).with(Fact.FINISHED, true);
    };
  }

  @Override
  public CauseFacts visit(ExitLoop it) {
    return sign(it).with(Fact.EXITS, it.exits()).with(Fact.RESTARTED, it.restarted());
  }

  @Override
  public CauseFacts visit(DiedWaiting it) {
    return bare.with(Fact.POINT, it.syncIds().joined());
  }

  @Override
  public CauseFacts visit(AwaitingRetry it) {
    return bare.with(Fact.TEXT, it.error()).with(Fact.RETRY, it.grace().toMillis());
  }

  @Override
  public CauseFacts visit(Busy it) {
    return work(it);
  }

  @Override
  public CauseFacts visit(CatchingUp it) {
    return work(it).with(Fact.COUNT, it.rounds());
  }

  @Override
  public CauseFacts visit(Stuck it) {
    return work(it).with(Fact.ALARM, StoredReasons.word(it.alarm()));
  }

  @Override
  public CauseFacts visit(NoHeartbeat it) {
    return work(it);
  }

  @Override
  public CauseFacts visit(ExecEnded it) {
    return sign(it).with(Fact.ORPHANED, true);
  }

  @Override
  public CauseFacts visit(Suspended it) {
    return sign(it);
  }

  @Override
  public CauseFacts visit(NeedsPerson it) {
    return sign(it).with(Fact.TEXT, it.request());
  }

  @Override
  public CauseFacts visit(FailsRepeatedly it) {
    return work(it).with(Fact.COUNT, it.generations());
  }

  @Override
  public CauseFacts visit(TimeoutTooShort it) {
    return work(it)
        .with(Fact.POINT, it.syncId())
        .with(Fact.USUAL, it.usual().toMillis())
        .with(Fact.TIMEOUT, it.timeout().toMillis());
  }

  @Override
  public CauseFacts visit(NeverSeen it) {
    return bare.with(Fact.NAMES, unlessEmpty(it.strangers()));
  }

  @Override
  public CauseFacts visit(NotStartedAgain it) {
    return sign(it).with(Fact.RUN, it.run()).with(Fact.NAMES, unlessEmpty(it.strangers()));
  }

  @Override
  public CauseFacts visit(Queued it) {
    return it.worker().accept(this).with(Fact.COUNT, it.running());
  }

  @Override
  public CauseFacts visit(AwaitingThread it) {
    CauseFacts queued = bare.with(Fact.QUEUED, true);
    return it.ahead() > 0 ? queued.with(Fact.COUNT, it.ahead()) : queued;
  }

  @Override
  public CauseFacts visit(NameInUse it) {
    // Older versions need the name for the text of DUPLICATE_AGENT.
    Optional<String> name = bare.agents().stream().findFirst().filter(any -> !it.otherRun());
    return sign(it).with(Fact.NAME, name).with(Fact.RUN, it.run());
  }

  @Override
  public CauseFacts visit(OtherRun it) {
    return bare.with(Fact.POINT, it.syncId())
        .with(Fact.RUN, it.scope().run())
        .with(Fact.JOB, it.scope().job())
        .with(Fact.SINCE, it.at());
  }

  @Override
  public CauseFacts visit(MisspeltAgent it) {
    return bare.with(Fact.NAME, it.seen());
  }

  @Override
  public CauseFacts visit(SpellingOfWaiter it) {
    return bare.with(Fact.NAME, it.waiter());
  }

  @Override
  public CauseFacts visit(AwaitsOwnResult it) {
    return bare;
  }

  @Override
  public CauseFacts visit(MisspeltSyncPoint it) {
    return bare.with(Fact.POINT, it.one())
        .with(Fact.NAME, it.other())
        .with(Fact.TEAM, it.team().joined());
  }

  @Override
  public CauseFacts visit(MisspeltGather it) {
    return bare.with(Fact.POINT, it.awaited()).with(Fact.NAME, it.used());
  }

  @Override
  public CauseFacts visit(DuplicateAgent it) {
    return bare.with(Fact.NAME, it.name()).with(Fact.PROCESS, unlessEmpty(it.processes()));
  }

  @Override
  public CauseFacts visit(UnnamedWorkers it) {
    return bare.with(Fact.COUNT, it.count());
  }

  @Override
  public CauseFacts visit(TeamMismatch it) {
    CauseFacts teams =
        bare.with(Fact.NAMES, it.expected().joined()).with(Fact.TEAM, it.team().joined());
    return new FactReader(teams).refusal().equals(it)
        ? teams
        : teams.with(Fact.EXTRA, it.extra().joined()).with(Fact.OMITTED, it.omitted().joined());
  }

  @Override
  public CauseFacts visit(QuorumMismatch it) {
    CauseFacts teams =
        bare.with(Fact.NAMES, it.team().joined()).with(Fact.TEAM, it.team().joined());
    return new FactReader(teams).refusal().equals(it)
        ? teams
        : teams.with(Fact.EXTRA, "").with(Fact.OMITTED, "");
  }

  @Override
  public CauseFacts visit(Withdrew it) {
    return bare.with(Fact.POINT, it.syncId())
        .with(Fact.GENERATION, it.generation())
        .with(Fact.OUTCOME, SyncOutcome.WITHDRAWN)
        .with(Fact.SINCE, it.at());
  }

  @Override
  public CauseFacts visit(GoneOn it) {
    return bare.with(Fact.POINT, it.syncId())
        .with(Fact.GENERATION, it.generation())
        .with(Fact.OUTCOME, it.outcome())
        .with(Fact.SINCE, it.ended())
        .with(Fact.NAMES, it.awaited().map(NameList::joined));
  }

  @Override
  public CauseFacts visit(Latecomer it) {
    CauseFacts late =
        visit(it.missed()).with(Fact.LATE, it.late().joined()).with(Fact.BEGAN, it.arrived());
    return it.inTurn() ? late.with(Fact.SERIAL, true) : late;
  }

  @Override
  public CauseFacts visit(RunReused it) {
    return bare.with(Fact.POINT, it.syncId()).with(Fact.SINCE, it.completed());
  }

  @Override
  public CauseFacts visit(Deadlock it) {
    return bare;
  }

  @Override
  public CauseFacts visit(OutOfStep it) {
    return bare.with(Fact.POINT, it.syncId()).with(Fact.NAMES, unlessEmpty(it.restarted()));
  }

  @Override
  public CauseFacts visit(RepeatedPhase it) {
    return bare.with(Fact.PHASE, it.phase());
  }

  @Override
  public CauseFacts visit(Aborted it) {
    return bare.with(Fact.NAME, it.actor()).with(Fact.TEXT, it.note());
  }

  @Override
  public CauseFacts visit(Canceled it) {
    return bare.with(Fact.CANCELED, true).with(Fact.NAME, it.actor()).with(Fact.TEXT, it.note());
  }

  @Override
  public CauseFacts visit(Damaged it) {
    return bare.with(Fact.POINT, it.syncId()).with(Fact.TEXT, it.problem());
  }

  @Override
  public CauseFacts visit(Paused it) {
    return bare.with(Fact.PAUSED, it.length().toMillis()).with(Fact.NAMES, it.missing().joined());
  }

  @Override
  public CauseFacts visit(Outage it) {
    return bare.with(Fact.OUTAGE, it.length().toMillis()).with(Fact.NAMES, it.calling().joined());
  }

  @Override
  public CauseFacts visit(Incomplete it) {
    return bare;
  }

  private CauseFacts clue(EndedAgent reason) {
    ErrorClue clue = reason.clue();
    CauseFacts facts = sign(reason).with(Fact.FRAME, clue.frame());
    return clue.stderr() == ErrorClue.Stderr.NONE
        ? facts
        : facts.with(Fact.STDERR, StoredReasons.word(clue.stderr()));
  }

  private CauseFacts sign(Reason reason) {
    LastSign sign = reason.sign();
    return sign.stall()
        .map(it -> bare.withDescription(Fact.STALL, it))
        .orElse(bare)
        .with(Fact.PROCESS, sign.process())
        .with(Fact.BEGAN, sign.began())
        .with(Fact.SINCE, sign.at())
        .with(Fact.POINT, sign.point())
        .with(Fact.ACTION, sign.action());
  }

  private CauseFacts work(Reason reason) {
    Work work = reason.work();
    CauseFacts facts =
        sign(reason)
            .with(
                Fact.ACTIVITY,
                Optional.of(work.activity())
                    .filter(it -> it != Activity.UNKNOWN)
                    .map(StoredReasons::word))
            .with(
                Fact.SESSION,
                Optional.of(work.lastProcess())
                    .filter(it -> it != LastProcess.UNKNOWN)
                    .map(StoredReasons::word))
            .with(Fact.PROGRESS, work.progress())
            .with(Fact.STEP, work.stepBegan())
            .with(Fact.EXPECTED, work.expected().map(Duration::toMillis))
            .with(Fact.LONGEST, work.longest().map(Duration::toMillis))
            .withError(work.error())
            .with(Fact.REJECTED, work.rejected())
            .with(Fact.USUAL, work.sample().flatMap(Work.Sample::usual).map(Duration::toMillis));
    return work.sample()
        .map(it -> facts.withDescription(Fact.OBSERVED, it.description()))
        .orElse(facts);
  }

  private static Optional<String> unlessEmpty(NameList names) {
    return names.isEmpty() ? Optional.empty() : Optional.of(names.joined());
  }
}
