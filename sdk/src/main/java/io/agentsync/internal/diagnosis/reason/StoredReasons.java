package io.agentsync.internal.diagnosis.reason;

import io.agentsync.internal.diagnosis.reason.EarlierWait.GoneOn;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Latecomer;
import io.agentsync.internal.diagnosis.reason.EarlierWait.QuorumMismatch;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Refusal;
import io.agentsync.internal.diagnosis.reason.EarlierWait.RunReused;
import io.agentsync.internal.diagnosis.reason.EarlierWait.TeamMismatch;
import io.agentsync.internal.diagnosis.reason.EarlierWait.Withdrew;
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
import io.agentsync.internal.diagnosis.reason.EndedAgent.ResultTooLarge;
import io.agentsync.internal.diagnosis.reason.RootCause.ForeignWaits;
import io.agentsync.internal.diagnosis.reason.RunningAgent.Busy;
import io.agentsync.internal.diagnosis.reason.RunningAgent.CatchingUp;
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
import io.agentsync.internal.diagnosis.reason.UnknownAgent.Unstarted;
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
import io.agentsync.internal.syncpoint.SyncRecord.Lost;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.text.Scope;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts causes to and from the form in which journals keep them (SP-21).
 *
 * <p>The format has a fixed set of kinds, so several reasons share one, and differ in the facts
 * that they have. A few things are stored only as text. This is the only class that may know any of
 * that.
 */
public final class StoredReasons {

  private static final String EXIT_CODE = "exit code ";
  private static final Pattern NUMBER = Pattern.compile("\\d{1,15}");
  private static final Pattern PROCESS = Pattern.compile("pid (\\d{1,15}) on (.*)");

  private StoredReasons() {}

  /** Returns as much of a cause as fits into a record. */
  public static CauseFacts write(RootCause cause) {
    FactWriter out =
        new FactWriter(new CauseFacts(cause.kind(), cause.agents(), Map.of(), cause.waits()));
    CauseFacts facts =
        cause
            .reason()
            .accept(new Reason.Visitors<>(out, out, out, out, out))
            .with(Fact.MORE, Optional.of(cause.more()).filter(more -> more > 0))
            .with(Fact.GATHER, cause.gather())
            .with(Fact.POOL, cause.pool())
            .with(
                Fact.RESTART,
                Optional.of(cause.afterRestart())
                    .filter(it -> it != AfterRestart.UNKNOWN)
                    .map(StoredReasons::word))
            .with(Fact.FOREIGN, cause.foreign().map(ForeignWaits::count))
            .with(Fact.RUN, cause.foreign().flatMap(ForeignWaits::run));
    return cause
        .others()
        .map(note -> note.shortened(it -> CauseFacts.description(it, CauseFacts.FACT_BYTES)))
        .map(
            note ->
                facts
                    .withDescription(Fact.OTHERS, note.toString())
                    .with(Fact.MARKS, MarkedText.marksOf(note)))
        .orElse(facts)
        .shortened();
  }

  /** Reads a cause. Any fact may be missing or invalid, because other programs write causes too. */
  public static RootCause read(CauseFacts facts) {
    FactReader in = new FactReader(facts);
    return new RootCause(
        in.reasonOrIncomplete(),
        facts.agents(),
        in.number(Fact.MORE).orElse(0L),
        facts.waits(),
        facts.get(Fact.GATHER),
        facts.get(Fact.POOL),
        in.number(Fact.FOREIGN).map(count -> new ForeignWaits(count, facts.get(Fact.RUN))),
        facts.get(Fact.OTHERS).map(it -> MarkedText.read(it, facts.get(Fact.MARKS))),
        in.constant(Fact.RESTART, AfterRestart.values()).orElse(AfterRestart.UNKNOWN));
  }

  /** Returns the cause for the {@code abort} record of a wait whose job is canceled (JOB-5). */
  public static CauseFacts ofCancellation(String actor, Optional<String> note) {
    return write(RootCause.of(new Canceled(actor, note), Set.of()));
  }

  /** Returns whether a stored cause is the cancellation of a job. */
  public static boolean isCancellation(CauseFacts facts) {
    return read(facts).reason() instanceof Canceled;
  }

  /** Returns the last action of an agent whose command has failed. */
  public static String exitAction(int code) {
    return EXIT_CODE + code;
  }

  /** Reads the exit code that {@code exec} records as the last action of a failed agent. */
  public static Optional<Long> exitCode(String action) {
    return action.startsWith(EXIT_CODE)
        ? parseNumber(action.substring(EXIT_CODE.length()))
        : Optional.empty();
  }

  /** Returns the reason for the failure that a worker has delivered. */
  public static Reason ofDelivery(String failure, Optional<Limit> limit, ErrorClue clue) {
    return limit.isPresent()
        ? new ResultTooLarge(limit.get(), failure)
        : new Failed(Optional.of(failure), LastSign.NONE, clue);
  }

  /** Reads the reason from the proof of a worker's loss, for which no evidence was stored. */
  public static Reason ofLoss(String proof) {
    if (proof.startsWith(Lost.THREW)) {
      return new Failed(Optional.of(proof), LastSign.NONE);
    }
    return proof.contains("was deregistered")
        ? new Left(LastSign.NONE)
        : Died.silently(LastSign.NONE);
  }

  /** Returns whether the proofs in a {@code lost} record say themselves that an agent was lost. */
  public static boolean namesLossOf(String agent, String proofs) {
    return proofs.contains(agent + " was lost: ");
  }

  /** Reads one agent's reason from the proofs in a {@code lost} record that has no cause. */
  public static Reason ofLoss(String agent, String proofs) {
    Matcher own =
        Pattern.compile("(?:^|; )" + Pattern.quote(agent) + " was lost: ([^;]*)").matcher(proofs);
    return ofLoss(own.find() ? own.group(1) : proofs);
  }

  /** Reads the ID of a suspended process from the label by which the registry knows it. */
  public static Suspended suspended(LastSign sign) {
    return new Suspended(
        sign,
        sign.process()
            .map(PROCESS::matcher)
            .filter(Matcher::matches)
            .map(it -> new Suspended.Pid(Long.parseLong(it.group(1)), it.group(2))));
  }

  private static Optional<Long> parseNumber(String text) {
    return Optional.of(text).filter(NUMBER.asMatchPredicate()).map(Long::parseLong);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** Adds the facts of a reason to a cause that has none yet. */
  private record FactWriter(CauseFacts bare)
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
      return work(it).with(Fact.ALARM, word(it.alarm()));
    }

    @Override
    public CauseFacts visit(NoHeartbeat it) {
      return work(it);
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
      return visit(it.missed()).with(Fact.LATE, it.late().joined()).with(Fact.BEGAN, it.arrived());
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
          : facts.with(Fact.STDERR, word(clue.stderr()));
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

  /** Recognizes a reason by its kind and its facts. */
  private record FactReader(CauseFacts facts) {

    Reason reasonOrIncomplete() {
      try {
        return reason();
      } catch (NoSuchElementException missingFact) {
        return new Incomplete(facts.kind());
      }
    }

    private Reason reason() {
      return switch (facts.kind()) {
        case DIED ->
            has(Fact.CRASHES)
                ? new CrashLoop(count(Fact.CRASHES), death(), time(Fact.RESTARTED))
                : death();
        case FAILED -> failure();
        case LEFT ->
            has(Fact.EXITS)
                ? new ExitLoop(count(Fact.EXITS), sign(), time(Fact.RESTARTED))
                : new Left(sign(), departure());
        case DIED_WAITING -> new DiedWaiting(names(Fact.POINT));
        case BUSY ->
            has(Fact.QUEUED)
                ? new AwaitingThread(has(Fact.COUNT) ? count(Fact.COUNT) : 0)
                : late(Timing.IN_TIME);
        case DEADLINE_NEAR -> late(Timing.NEAR);
        case DEADLINE_PASSED ->
            has(Fact.OUTAGE)
                ? new Outage(length(Fact.OUTAGE).orElseThrow(), names(Fact.NAMES))
                : late(Timing.PASSED);
        case SILENT ->
            constant(Fact.ALARM, Alarm.values())
                .<Reason>map(alarm -> new Stuck(alarm, work()))
                .orElseGet(() -> new NoHeartbeat(work()));
        case STOPPED ->
            has(Fact.PAUSED)
                ? new Paused(length(Fact.PAUSED).orElseThrow(), names(Fact.NAMES))
                : suspended(sign());
        case NEEDS_PERSON -> new NeedsPerson(facts.get(Fact.TEXT), sign());
        case FAILS_REPEATEDLY -> new FailsRepeatedly(count(Fact.COUNT), work());
        case TIMEOUT_TOO_SHORT ->
            new TimeoutTooShort(
                text(Fact.POINT),
                length(Fact.USUAL).orElseThrow(),
                length(Fact.TIMEOUT).orElseThrow(),
                work().withSign(sign().withPoint(Optional.empty())));
        case NEVER_STARTED -> unstarted();
        case OTHER_RUN ->
            has(Fact.BEGAN)
                ? new NameInUse(sign(), facts.get(Fact.RUN), true)
                : new OtherRun(text(Fact.POINT), scope(), time(Fact.SINCE));
        case MISSPELT_AGENT -> new MisspeltAgent(text(Fact.NAME));
        case WAITS_FOR_ITSELF ->
            has(Fact.GATHER) && !has(Fact.NAME)
                ? new AwaitsOwnResult()
                : new SpellingOfWaiter(text(Fact.NAME));
        case MISSPELT_SYNC_POINT ->
            has(Fact.GATHER) && !has(Fact.TEAM)
                ? new MisspeltGather(text(Fact.POINT), text(Fact.NAME))
                : new MisspeltSyncPoint(text(Fact.POINT), text(Fact.NAME), split(text(Fact.TEAM)));
        case DUPLICATE_AGENT ->
            has(Fact.BEGAN)
                ? new NameInUse(sign(), facts.get(Fact.RUN), false)
                : new DuplicateAgent(text(Fact.NAME), names(Fact.PROCESS));
        case DIFFERENT_SETS -> refusal();
        case GONE_ON -> earlierWait();
        case RUN_USED_AGAIN -> new RunReused(text(Fact.POINT), time(Fact.SINCE));
        case DEADLOCK -> deadlock();
        case ABORTED ->
            has(Fact.CANCELED)
                ? new Canceled(text(Fact.NAME), facts.get(Fact.TEXT))
                : new Aborted(facts.get(Fact.NAME), facts.get(Fact.TEXT));
        case DAMAGED -> new Damaged(text(Fact.POINT), text(Fact.TEXT));
      };
    }

    private Reason deadlock() {
      if (has(Fact.PHASE)) {
        return new RepeatedPhase(text(Fact.PHASE));
      }
      return has(Fact.POINT) ? new OutOfStep(names(Fact.NAMES), text(Fact.POINT)) : new Deadlock();
    }

    private Left.How departure() {
      if (has(Fact.STOPPED)) {
        return Left.How.STOPPED;
      }
      return has(Fact.FINISHED) ? Left.How.FINISHED : Left.How.EARLY;
    }

    private Death death() {
      Optional<String> leftRunning = facts.get(Fact.OBSERVED);
      return number(Fact.EXIT).isPresent()
          ? new Exited(count(Fact.EXIT), sign(), leftRunning, facts.get(Fact.TEXT), clue())
          : new Died(facts.get(Fact.TEXT), sign(), leftRunning, clue());
    }

    private Reason failure() {
      Optional<String> error = facts.get(Fact.TEXT);
      if (has(Fact.RETRY)) {
        return new AwaitingRetry(text(Fact.TEXT), length(Fact.RETRY).orElseThrow());
      }
      if (has(Fact.GENERATION)) {
        return new ArrivedFailed(count(Fact.GENERATION), error, sign());
      }
      if (has(Fact.POINT)) {
        return new PassedOn(error, sign());
      }
      return error.isPresent() && sign().equals(LastSign.NONE)
          ? ofDelivery(error.get(), Limit.read(facts.get(Fact.LIMIT), error.get()), clue())
          : new Failed(error, sign(), clue());
    }

    private ErrorClue clue() {
      return new ErrorClue(
          facts.get(Fact.FRAME),
          constant(Fact.STDERR, ErrorClue.Stderr.values()).orElse(ErrorClue.Stderr.NONE));
    }

    private Reason late(Timing timing) {
      if (facts.agents().isEmpty() && has(Fact.GATHER)) {
        return new UnnamedWorkers(timing, number(Fact.COUNT).orElse(0L));
      }
      return number(Fact.COUNT).isPresent()
          ? new CatchingUp(timing, count(Fact.COUNT), work())
          : new Busy(timing, work());
    }

    private Reason unstarted() {
      Unstarted agent =
          has(Fact.SINCE)
              ? new NotStartedAgain(sign(), facts.get(Fact.RUN), names(Fact.NAMES))
              : new NeverSeen(names(Fact.NAMES));
      return has(Fact.COUNT) ? new Queued(agent, count(Fact.COUNT)) : agent;
    }

    /** The difference is stored only if the two teams do not show it. */
    Refusal refusal() {
      NameList expected = split(text(Fact.NAMES));
      NameList team = split(text(Fact.TEAM));
      if (!expected.cut() && !team.cut()) {
        return Refusal.of(expected, team);
      }
      NameList extra = names(Fact.EXTRA);
      NameList omitted = names(Fact.OMITTED);
      return has(Fact.EXTRA) && extra.isEmpty() && omitted.isEmpty()
          ? new QuorumMismatch(team)
          : new TeamMismatch(expected, team, extra, omitted);
    }

    private Reason earlierWait() {
      SyncOutcome outcome = constant(Fact.OUTCOME, SyncOutcome.values()).orElseThrow();
      if (outcome == SyncOutcome.WITHDRAWN) {
        return new Withdrew(text(Fact.POINT), count(Fact.GENERATION), time(Fact.SINCE));
      }
      GoneOn gone =
          new GoneOn(
              text(Fact.POINT),
              count(Fact.GENERATION),
              outcome,
              time(Fact.SINCE),
              facts.get(Fact.NAMES).map(FactReader::split));
      return has(Fact.LATE) ? new Latecomer(gone, names(Fact.LATE), time(Fact.BEGAN)) : gone;
    }

    private Scope scope() {
      return facts.get(Fact.JOB).map(Scope::ofJob).orElse(Scope.ofRun(facts.get(Fact.RUN)));
    }

    private LastSign sign() {
      return new LastSign(
          facts.get(Fact.PROCESS),
          time(Fact.BEGAN),
          time(Fact.SINCE),
          facts.get(Fact.POINT),
          facts.get(Fact.ACTION),
          facts.get(Fact.STALL));
    }

    private Work work() {
      return new Work(
          sign(),
          constant(Fact.ACTIVITY, Activity.values()).orElse(Activity.UNKNOWN),
          time(Fact.PROGRESS),
          time(Fact.STEP),
          length(Fact.EXPECTED),
          length(Fact.LONGEST),
          facts.get(Fact.REJECTED),
          facts
              .get(Fact.OBSERVED)
              .map(seen -> new Work.Sample(seen, List.of(seen), length(Fact.USUAL))),
          facts.get(Fact.TEXT));
    }

    private boolean has(Fact fact) {
      return facts.get(fact).isPresent();
    }

    private String text(Fact fact) {
      return facts.get(fact).orElseThrow();
    }

    private long count(Fact fact) {
      return number(fact).orElseThrow();
    }

    Optional<Long> number(Fact fact) {
      return facts.get(fact).flatMap(StoredReasons::parseNumber);
    }

    private Optional<Duration> length(Fact fact) {
      return number(fact).map(Duration::ofMillis);
    }

    private Optional<Instant> time(Fact fact) {
      try {
        return facts.get(fact).map(Instant::parse);
      } catch (DateTimeParseException e) {
        return Optional.empty();
      }
    }

    /** A later version may store a constant that is unknown here. */
    private <E extends Enum<E>> Optional<E> constant(Fact fact, E[] all) {
      String stored = facts.get(fact).orElse("");
      return Stream.of(all).filter(it -> it.name().equalsIgnoreCase(stored)).findFirst();
    }

    private NameList names(Fact fact) {
      return split(facts.get(fact).orElse(""));
    }

    /** A list that was too long ends in the middle of a name, or with "and 3 more". */
    private static NameList split(String stored) {
      List<String> names = stored.isEmpty() ? List.of() : List.of(stored.split(", | and ", -1));
      return stored.endsWith("...") || stored.matches(".* and \\d+ more")
          ? new NameList(names.subList(0, names.size() - 1), true)
          : NameList.of(names);
    }
  }
}
