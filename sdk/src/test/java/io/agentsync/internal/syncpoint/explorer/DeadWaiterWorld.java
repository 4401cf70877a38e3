package io.agentsync.internal.syncpoint.explorer;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.syncpoint.Caller;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.JoinOperation.AwaitOutcome;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Membership;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.RepairOperation;
import io.agentsync.internal.syncpoint.SinceAgentBegan;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Appending;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Checking;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Holding;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Killed;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Returned;
import io.agentsync.internal.syncpoint.explorer.DeadWaiterProcess.Simple;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Domain;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncRepair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One state of a sync point whose processes can be killed, and the states that can follow (SP-26,
 * SP-5). A read, a check of the waiting processes, each append and a kill are separate steps.
 * {@link DeadWaiterTurn} has the decisions.
 *
 * <p>Time passes only at a kill, and when nothing but a deadline is left to happen.
 *
 * @param now in milliseconds
 * @param mayKill whether the one kill of a scenario has yet to happen
 */
record DeadWaiterWorld(
    Set<Option> options,
    RecordSequence journal,
    List<DeadWaiterProcess> processes,
    long now,
    boolean mayKill) {

  private static final long OLD_ARRIVALS = 10_000;
  private static final long SECOND_START = 100_000;
  private static final long NOW = 200_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Optional<Domain> BOOT = Optional.of(new Domain("boot", Optional.empty()));

  /** The circumstances of a scenario. */
  enum Option {
    /** A killed process looks alive until its session expires, which happens in any order. */
    SERVER,
    /** The timeout of a call that is waiting for a sign of life may pass at any time. */
    HOLD_TIMES_OUT,
    DECLARED,
    /** The deadline of the first start has passed. */
    OVERDUE,
    QUORUM_OF_TWO,
    AT_LEAST_TWO,
    /** Any one process may be killed between two steps, and is restarted. */
    KILL_ONE,
    /** The same, without a restart. */
    KILL_FOR_GOOD,
    /** All processes may be killed between two steps, and are restarted. */
    KILL_ALL,
    /** Two seconds pass after that kill, instead of a millisecond. */
    SLOW,

    // The others break the rule on purpose.
    NO_WITHDRAWAL,
    IGNORES_OWN_START,
    NO_HOLD,
    ABORTS,
    NEVER_RESUMES,
    TRUSTS_SUCCESS,
    TRUSTS_LATE_SUCCESS
  }

  /** The first five belong to the first start, and have the suffix 1. */
  enum Role {
    KILLED_WAITING,
    WAITING,
    CUT_OFF,
    /** It has used {@code arrive}, and ended. */
    ARRIVED,
    /** It has yet to call. */
    WORKING,
    NEW,
    /** A new process that uses {@code arrive}. */
    NEW_ARRIVING
  }

  static DeadWaiterWorld of(Set<Option> options) {
    return new DeadWaiterWorld(options, RecordSequence.blank(), List.of(), NOW, true)
        .appended(Head.FIRST);
  }

  static Moment at(long millis) {
    return new Moment(Instant.ofEpochMilli(millis), BOOT, millis * 1_000_000);
  }

  boolean has(Option option) {
    return options.contains(option);
  }

  /** Adds a process for each agent. Agents are single letters. */
  DeadWaiterWorld plus(Role role, String agents, String team) {
    Spec spec =
        new Spec(
            Set.of(team.split("")),
            has(Option.QUORUM_OF_TWO) ? new CompletionRule.Quorum(2) : CompletionRule.ALL,
            has(Option.OVERDUE) ? Duration.ofSeconds(30) : TIMEOUT);
    DeadWaiterWorld world = this;
    if (has(Option.DECLARED) && processes.isEmpty()) {
      world = appended(new Declare("declare", 1, spec, at(0)));
    }
    boolean lasts = role == Role.ARRIVED || role == Role.NEW_ARRIVING;
    long began = role.compareTo(Role.NEW) >= 0 ? SECOND_START : 0;
    for (int i = 0; i < agents.length(); i++) {
      DeadWaiterProcess process = world.newProcess(agents.substring(i, i + 1), began, spec, lasts);
      world = world.plus(process);
      world = role.compareTo(Role.WORKING) < 0 ? world.withOldArrival(process, role) : world;
    }
    return world;
  }

  DeadWaiterWorld plusOperator(SyncRepair repair) {
    return plus(
        new DeadWaiterProcess(
            "operator", SECOND_START, RepairOperation.of("p", "store", repair, "operator")));
  }

  private DeadWaiterWorld plus(DeadWaiterProcess process) {
    List<DeadWaiterProcess> more = Stream.concat(processes.stream(), Stream.of(process)).toList();
    return new DeadWaiterWorld(options, journal, more, now, mayKill);
  }

  private DeadWaiterProcess newProcess(String agent, long began, Spec spec, boolean lasts) {
    int number = began == 0 ? 1 : began == SECOND_START ? 2 : 3;
    while (find(agent + number).isPresent()) {
      number++;
    }
    String name = agent + number;
    JoinRequest request =
        new JoinRequest(
            "p",
            "store",
            agent,
            lasts ? Optional.empty() : Optional.of(name),
            new SinceAgentBegan(at(began), 0, false),
            Optional.of(spec),
            Optional.empty(),
            has(Option.AT_LEAST_TWO) ? Optional.of(2) : Optional.empty(),
            ArrivalStatus.OK,
            SyncRecordCodec.payload(agent, name),
            !lasts,
            Membership.NONE,
            Caller.UNKNOWN);
    return new DeadWaiterProcess(name, began, new FindGeneration(request));
  }

  private DeadWaiterWorld withOldArrival(DeadWaiterProcess process, Role role) {
    Moment then = at(OLD_ARRIVALS);
    var arrival = (Step.Append<?>) process.call().next(journal.fold(), then, process.nextOp());
    DeadWaiterWorld world = appended(arrival.record());
    var wait = (Step.Wait<?>) arrival.then().next(world.journal.fold(), then, "unused");
    DeadWaiterProcess waiting =
        process.havingWritten().knowing(DeadWaiterTurn.HAS_ARRIVED).calling(wait.then());
    return world.with(
        switch (role) {
          case KILLED_WAITING -> waiting.ended(new Killed(OLD_ARRIVALS, !has(Option.SERVER)));
          case ARRIVED -> waiting.ended(new Killed(OLD_ARRIVALS, true));
          case CUT_OFF -> waiting.in(Simple.CUT_OFF);
          default -> waiting;
        });
  }

  /** Returns the states that can follow. */
  List<DeadWaiterWorld> next() {
    List<DeadWaiterWorld> next = steps();
    if (next.isEmpty() && processes.stream().anyMatch(DeadWaiterProcess::isRunning)) {
      DeadWaiterInvariants.atRest(this);
      DeadWaiterWorld later =
          new DeadWaiterWorld(options, journal, processes, now + TIMEOUT.toMillis() + 1, mayKill);
      DeadWaiterInvariants.require(DeadWaiterInvariants.WAITS_END, !later.steps().isEmpty(), this);
      next.add(later);
    }
    if (mayKill) {
      List<DeadWaiterProcess> running =
          processes.stream().filter(it -> it.isRunning() && it.agent().isPresent()).toList();
      if (has(Option.KILL_ALL) && !running.isEmpty()) {
        next.add(killed(running, true));
      } else if (has(Option.KILL_ONE) || has(Option.KILL_FOR_GOOD)) {
        running.forEach(it -> next.add(killed(List.of(it), has(Option.KILL_ONE))));
      }
    }
    return next;
  }

  private DeadWaiterWorld killed(List<DeadWaiterProcess> victims, boolean restarted) {
    long later = now + (has(Option.SLOW) ? 2000 : 1);
    DeadWaiterWorld world = new DeadWaiterWorld(options, journal, processes, later, false);
    for (DeadWaiterProcess victim : victims) {
      JoinRequest request = ((JoinOperation) victim.first()).request();
      // The session of a process that has written nothing does not matter.
      boolean expired = !has(Option.SERVER) || victim.written() == 0 || victim.looksDead();
      world = world.with(victim.ended(new Killed(now, expired)));
      if (restarted) {
        Spec spec = request.view().orElseThrow();
        world = world.plus(newProcess(request.agent(), later, spec, request.session().isEmpty()));
      }
    }
    return world;
  }

  private List<DeadWaiterWorld> steps() {
    List<DeadWaiterWorld> next = new ArrayList<>();
    for (DeadWaiterProcess process : processes) {
      if (process.state() instanceof Checking checking) {
        next.add(with(new DeadWaiterTurn(this, process, checking).take()));
      } else if (process.state() instanceof Appending appending) {
        next.add(append(process, appending));
      } else if (process.state() instanceof Holding holding) {
        endsOf(process, holding).forEach(it -> next.add(with(it)));
      } else if (process.state() instanceof Killed killed && !killed.expired()) {
        next.add(with(process.in(new Killed(killed.at(), true))));
      } else if (process.state() == Simple.CUT_OFF) {
        next.add(with(process.in(Simple.READING)));
      } else if (process.state() == Simple.READING && hasNews(process)) {
        Set<String> dead = DeadWaiterInvariants.overdueForWithdrawal(this, process);
        next.add(with(process.in(new Checking(journal, now, dead))));
      }
    }
    return next;
  }

  private List<DeadWaiterProcess> endsOf(DeadWaiterProcess process, Holding holding) {
    DeadWaiterProcess awake = process.in(Simple.READING);
    if (!journal.equals(holding.read())
        || holding.asked().stream().anyMatch(it -> named(it).looksDead())) {
      return List.of(awake);
    }
    Generation open = journal.fold().open().orElseThrow();
    List<DeadWaiterProcess> ends = new ArrayList<>();
    for (String asked : holding.asked()) {
      if (named(asked).isRunning()) {
        ends.add(awake.knowing(DeadWaiterTurn.answerOf(asked, open)));
      }
    }
    if (holding.forNamesake()) {
      ends.add(awake.knowing(DeadWaiterTurn.HAS_WAITED_FOR_NAMESAKE));
    } else if (has(Option.HOLD_TIMES_OUT) && process.agent().isPresent()) {
      ends.add(process.ended(new Returned("HELD", Optional.empty(), false)));
    }
    return ends;
  }

  private boolean hasNews(DeadWaiterProcess process) {
    if (!(process.call() instanceof AwaitOutcome wait)) {
      return true;
    }
    Generation own = journal.fold().generation(wait.waitsFor()).orElseThrow();
    return !own.open()
        || passedDeadline(own, now).isPresent()
        || (!own.counts(wait.arrival()) && !has(Option.NEVER_RESUMES));
  }

  static Optional<Deadline> passedDeadline(Generation open, long time) {
    return open.deadlines().stream()
        .filter(it -> it.from().elapsedUntil(at(time)).compareTo(it.after()) > 0)
        .findFirst();
  }

  private DeadWaiterWorld append(DeadWaiterProcess process, Appending appending) {
    List<SyncRecord> records = appending.records();
    List<SyncRecord> rest = records.subList(1, records.size());
    DeadWaiterWorld world =
        (isRedundant(records.get(0)) ? this : appended(records.get(0)))
            .with(
                process.in(
                    rest.isEmpty()
                        ? Simple.READING
                        : new Appending(rest, appending.overdueForWithdrawal())));
    DeadWaiterInvariants.afterAppend(this, world, appending.overdueForWithdrawal());
    return world;
  }

  /** Racing processes write the same withdrawal or timeout. Keeping only one saves most states. */
  private boolean isRedundant(SyncRecord record) {
    if (record instanceof Withdraw withdraw && withdraw.isOfDead()) {
      return journal.holds(withdraw.op());
    }
    return record instanceof SyncRecord.Timeout timeout
        && !journal.fold().generation(timeout.generation()).orElseThrow().open();
  }

  private DeadWaiterWorld appended(SyncRecord record) {
    return new DeadWaiterWorld(options, journal.with(record, record), processes, now, mayKill);
  }

  private DeadWaiterWorld with(DeadWaiterProcess changed) {
    List<DeadWaiterProcess> all =
        processes.stream().map(it -> it.name().equals(changed.name()) ? changed : it).toList();
    return new DeadWaiterWorld(options, journal, all, now, mayKill);
  }

  private Optional<DeadWaiterProcess> find(String name) {
    return processes.stream().filter(it -> it.name().equals(name)).findAny();
  }

  DeadWaiterProcess named(String name) {
    return find(name).orElseThrow();
  }

  DeadWaiterProcess writerOf(Arrive arrival) {
    return named(arrival.op().substring(0, arrival.op().indexOf('-')));
  }

  @Override
  public String toString() {
    return options + " " + processes + journal;
  }
}
