package io.agentsync.internal.syncpoint.explorer;

import static io.agentsync.internal.restart.TestEvidence.at;

import io.agentsync.internal.codec.SyncRecordCodec;
import io.agentsync.internal.registry.SignsOfLife.SessionLife;
import io.agentsync.internal.restart.RestartRule;
import io.agentsync.internal.restart.TestEvidence;
import io.agentsync.internal.syncpoint.Barrier;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Deadline;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.JoinOperation;
import io.agentsync.internal.syncpoint.JoinOperation.AwaitOutcome;
import io.agentsync.internal.syncpoint.JoinOperation.FindGeneration;
import io.agentsync.internal.syncpoint.JoinRequest;
import io.agentsync.internal.syncpoint.Operation;
import io.agentsync.internal.syncpoint.Operation.Step;
import io.agentsync.internal.syncpoint.SinceAgentBegan;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord;
import io.agentsync.internal.syncpoint.SyncRecord.Abort;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Declare;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Withdraw;
import io.agentsync.model.ArrivalStatus;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One state of a sync point at which an earlier start has left arrivals, and the states that can
 * follow. A process registers, reads, judges and appends each record in separate steps, in the
 * order of {@code SyncPointWorker}. Its payload is the name of its session.
 *
 * @param callers in the order in which they register, if they are the same agent
 */
record RestartWorld(Set<Option> options, RecordSequence journal, List<Caller> callers) {

  private static final Moment FIRST_START = at(0);
  private static final Moment BEFORE_OLD_ARRIVALS = at(5);
  private static final Moment OLD_ARRIVALS = at(10);
  private static final Moment SECOND_START = at(100);
  private static final Moment NOW = at(200);

  /** The circumstances of a scenario. The last five break the rule on purpose. */
  enum Option {
    DECLARED,
    OVERDUE,
    AT_LEAST_TWO,
    /** Each new process may be killed once between two withdrawals, and is then restarted. */
    CRASH,
    /** The sessions of killed processes look alive, and expire in any order. */
    SERVER,
    /** A hold may reach its limit at any time. */
    HOLD_RUNS_OUT,
    /** New processes have waited for their names since before the old arrivals. */
    WAITED,
    /** No process registers, but each new one holds an object for every agent. */
    OBJECTS,
    NO_HOLD,
    NO_RULE,
    ABORTS,
    IGNORES_SURVIVORS,
    NEVER_RESUMES
  }

  /** The first four belong to the first start. */
  enum Role {
    KILLED_WAITING,
    KILLED_WORKING,
    /** It is waiting with an expired session, and will reconnect. */
    CUT_OFF,
    SURVIVOR,
    NEW,
    NEW_AFTER_CRASH,
    UNREGISTERED;

    boolean isNew() {
      return compareTo(NEW) >= 0;
    }
  }

  /** What a process does next. */
  sealed interface State {}

  enum Simple implements State {
    STARTING,
    READING,
    DISCONNECTED,
    /** It has been killed, but its session has not expired. */
    UNEXPIRED,
    DEAD
  }

  /** Waits until one of some sessions answers, or all have expired. */
  record Holding(Set<String> sessions) implements State {}

  /** How a process's only hold has ended. */
  enum Hold {
    NONE,
    SETTLED,
    UNPROVEN
  }

  record Judging(RecordSequence read) implements State {}

  record Appending(List<SyncRecord> records) implements State {}

  record Returned(SyncResult result, boolean warned) implements State {}

  /**
   * A process with one agent, which makes one call.
   *
   * @param suspects the arrivals to warn of if they still count; empty until it has judged
   * @param written the number of its next arrival
   */
  record Caller(
      String session,
      Role role,
      State state,
      JoinOperation call,
      Optional<List<Arrive>> suspects,
      int written,
      Hold hold) {

    String agent() {
      return call.request().agent();
    }

    String op(int offset) {
      return session + "-" + (written + offset);
    }

    Caller in(State next) {
      return new Caller(session, role, next, call, suspects, written, hold);
    }

    Caller calling(Operation<?> next) {
      return new Caller(session, role, state, (JoinOperation) next, suspects, written, hold);
    }

    Caller suspecting(List<Arrive> dead) {
      return new Caller(session, role, state, call, Optional.of(dead), written, hold);
    }

    Caller after(Hold end) {
      return new Caller(session, role, Simple.READING, call, suspects, written, end);
    }

    boolean isKilled() {
      return state == Simple.DEAD || state == Simple.UNEXPIRED;
    }

    Caller appending(List<SyncRecord> records) {
      return new Caller(
          session,
          role,
          new Appending(records),
          call,
          suspects,
          written + (records.get(0) instanceof Arrive ? 1 : 0),
          hold);
    }
  }

  static RestartWorld of(Set<Option> options) {
    return new RestartWorld(options, RecordSequence.blank(), List.of()).appended(Head.FIRST);
  }

  /** Adds a process for each agent. Agents are single letters. */
  RestartWorld plus(Role role, String agents, String team) {
    Duration timeout = Duration.ofSeconds(options.contains(Option.OVERDUE) ? 30 : 600);
    Spec spec = new Spec(Set.of(team.split("")), CompletionRule.ALL, timeout);
    RestartWorld world = this;
    if (options.contains(Option.DECLARED) && callers.isEmpty()) {
      world = appended(new Declare("declare", 1, spec, FIRST_START));
    }
    for (int i = 0; i < agents.length(); i++) {
      world = world.start(role, agents.substring(i, i + 1), spec);
    }
    return world;
  }

  private RestartWorld start(Role role, String agent, Spec spec) {
    String session = agent + (role == Role.NEW_AFTER_CRASH ? 3 : role.isNew() ? 2 : 1);
    JoinRequest request =
        new JoinRequest(
            "p",
            "store",
            agent,
            Optional.of(session),
            new SinceAgentBegan(role.isNew() ? SECOND_START : FIRST_START, 0, false),
            Optional.of(spec),
            Optional.empty(),
            options.contains(Option.AT_LEAST_TWO) ? Optional.of(2) : Optional.empty(),
            ArrivalStatus.OK,
            SyncRecordCodec.payload(agent, session),
            true);
    State state =
        switch (role) {
          case KILLED_WAITING, KILLED_WORKING ->
              options.contains(Option.SERVER) ? Simple.UNEXPIRED : Simple.DEAD;
          case CUT_OFF -> Simple.DISCONNECTED;
          case SURVIVOR, UNREGISTERED -> Simple.READING;
          case NEW, NEW_AFTER_CRASH -> Simple.STARTING;
        };
    Caller caller =
        new Caller(
            session, role, state, new FindGeneration(request), Optional.empty(), 1, Hold.NONE);
    RestartWorld world =
        new RestartWorld(
            options, journal, Stream.concat(callers.stream(), Stream.of(caller)).toList());
    return role == Role.KILLED_WAITING || role == Role.CUT_OFF
        ? world.withOldArrival(caller)
        : world;
  }

  private RestartWorld withOldArrival(Caller caller) {
    var arrival =
        (Step.Append<SyncResult>) caller.call().next(journal.fold(), OLD_ARRIVALS, caller.op(-1));
    RestartWorld world = appended(arrival.record());
    var wait =
        (Step.Wait<SyncResult>)
            arrival.then().next(world.journal.fold(), OLD_ARRIVALS, caller.op(0));
    return world.with(caller.calling(wait.then()));
  }

  /** Returns the states that can follow. A new deadline passes only if nothing else can happen. */
  List<RestartWorld> next() {
    List<RestartWorld> next = new ArrayList<>();
    for (Caller caller : callers) {
      if (caller.state() instanceof Judging judging) {
        next.add(with(judge(caller, judging.read().fold())));
      } else if (caller.state() instanceof Appending appending) {
        next.addAll(append(caller, appending.records()));
      } else if (caller.state() instanceof Holding holding) {
        endsOf(holding).forEach(end -> next.add(with(caller.after(end))));
      } else if (caller.state() == Simple.UNEXPIRED) {
        next.add(with(caller.in(Simple.DEAD)));
      } else if (caller.state() == Simple.READING && hasNews(caller)) {
        next.add(with(caller.in(new Judging(journal))));
      } else if (caller.state() == Simple.DISCONNECTED
          || (caller.state() == Simple.STARTING && isFree(caller))) {
        next.add(with(caller.in(Simple.READING)));
      } else if (caller.state() == Simple.STARTING
          && namesakes(caller).noneMatch(Caller::isKilled)) {
        // Its predecessor has reconnected first, and keeps the agent.
        next.add(
            new RestartWorld(
                options, journal, callers.stream().filter(it -> !it.equals(caller)).toList()));
      }
    }
    Generation open = journal.fold().open().orElse(null);
    if (next.isEmpty() && open != null) {
      open.deadlines()
          .forEach(it -> next.add(appended(open.endAtDeadline(it, "timer-" + open.number(), NOW))));
    }
    return next;
  }

  private List<Hold> endsOf(Holding holding) {
    List<Caller> asked =
        callers.stream().filter(it -> holding.sessions().contains(it.session())).toList();
    if (asked.stream().allMatch(RestartWorld::hasExpired)
        || asked.stream().anyMatch(it -> !it.isKilled() && !hasExpired(it))) {
      return List.of(Hold.SETTLED);
    }
    return options.contains(Option.HOLD_RUNS_OUT) ? List.of(Hold.UNPROVEN) : List.of();
  }

  private static boolean hasExpired(Caller caller) {
    return caller.state() == Simple.DEAD || caller.state() == Simple.DISCONNECTED;
  }

  private Moment registeredAt(Caller caller) {
    return caller.role() == Role.NEW_AFTER_CRASH
        ? NOW
        : caller.role().isNew() ? SECOND_START : FIRST_START;
  }

  private Moment began(Caller caller) {
    if (!caller.role().isNew()) {
      return FIRST_START;
    }
    return options.contains(Option.WAITED) ? BEFORE_OLD_ARRIVALS : SECOND_START;
  }

  private boolean isFree(Caller caller) {
    return options.contains(Option.OBJECTS) || namesakes(caller).allMatch(RestartWorld::hasExpired);
  }

  /** Returns the other processes of an agent. */
  Stream<Caller> namesakes(Caller caller) {
    return callers.stream()
        .filter(it -> it.agent().equals(caller.agent()) && !it.session().equals(caller.session()));
  }

  private boolean hasNews(Caller caller) {
    SyncPoint point = journal.fold();
    if (superseded(caller, point).isPresent()) {
      return !options.contains(Option.NEVER_RESUMES);
    }
    return !(caller.call() instanceof AwaitOutcome wait)
        || !point.generation(wait.waitsFor()).orElseThrow().open()
        || overdue(point).isPresent();
  }

  private static Optional<Arrive> superseded(Caller caller, SyncPoint point) {
    return caller.call() instanceof AwaitOutcome wait
        ? barrier(point, wait.waitsFor()).superseded(wait.arrival().op())
        : Optional.empty();
  }

  private static Barrier barrier(SyncPoint point, long number) {
    return (Barrier) point.generation(number).orElseThrow();
  }

  private static Optional<Deadline> overdue(SyncPoint point) {
    return point.open().stream()
        .flatMap(it -> it.deadlines().stream())
        .filter(it -> it.from().elapsedUntil(NOW).compareTo(it.after()) > 0)
        .findFirst();
  }

  private List<RestartWorld> append(Caller caller, List<SyncRecord> records) {
    RestartWorld world = appended(records.get(0));
    if (records.size() == 1) {
      return List.of(world.with(caller.in(Simple.READING)));
    }
    RestartWorld continued =
        world.with(caller.in(new Appending(records.subList(1, records.size()))));
    if (!options.contains(Option.CRASH) || caller.role() != Role.NEW) {
      return List.of(continued);
    }
    Spec spec = caller.call().request().view().orElseThrow();
    return List.of(
        continued,
        world.with(caller.in(Simple.DEAD)).start(Role.NEW_AFTER_CRASH, caller.agent(), spec));
  }

  private Caller judge(Caller caller, SyncPoint point) {
    if (caller.suspects().isPresent()
        || !(caller.call() instanceof FindGeneration)
        || !(point.open().orElse(null) instanceof Barrier open)
        || !applies(open, caller)) {
      return step(caller, point);
    }
    RestartRule rule = new RestartRule(point, open, began(caller), evidence(caller));
    Caller judged = caller.suspecting(rule.toWarnOf(caller.agent()));
    List<SyncRecord> records = new ArrayList<>();
    for (Arrive dead : rule.toWithdraw(List.of(caller.agent()))) {
      String op = "drop-" + dead.op();
      records.add(
          options.contains(Option.ABORTS)
              ? new Abort(op, open.number(), open.nonce(), caller.agent(), Optional.empty(), NOW)
              : Withdraw.afterRestart(open, dead, op, NOW));
    }
    if (!records.isEmpty()) {
      return judged.appending(records);
    }
    boolean mayHold =
        options.contains(Option.SERVER)
            && !options.contains(Option.NO_HOLD)
            && caller.hold() == Hold.NONE;
    return (mayHold ? rule.doubt(List.of(caller.agent())) : Optional.<RestartRule.Doubt>empty())
        .map(it -> caller.in(new Holding(it.sessions())))
        .orElseGet(() -> step(judged, point));
  }

  private boolean applies(Barrier generation, Caller caller) {
    return !options.contains(Option.NO_RULE)
        && RestartRule.mayApply(generation, caller.role().isNew() ? SECOND_START : FIRST_START);
  }

  private Caller step(Caller caller, SyncPoint point) {
    Deadline passed = overdue(point).orElse(null);
    if (passed != null) {
      return caller.appending(
          List.of(point.open().orElseThrow().endAtDeadline(passed, "overdue", NOW)));
    }
    boolean replaced =
        superseded(caller, point)
            .filter(own -> RestartRule.isReplaced(own, began(caller), evidence(caller)))
            .isPresent();
    JoinOperation call = replaced ? caller.call().givenUp() : caller.call();
    Step<SyncResult> step = call.next(point, NOW, caller.op(0));
    if (step instanceof Step.Append<SyncResult> append) {
      return caller.calling(append.then()).appending(List.of(append.record()));
    }
    if (step instanceof Step.Wait<SyncResult> wait) {
      return caller.calling(wait.then()).in(Simple.READING);
    }
    SyncResult result = ((Step.Done<SyncResult>) step).result();
    State returned =
        new Returned(result, warns(caller, point, barrier(point, result.generation())));
    // Forgetting how it got here saves states.
    return new Caller(
        caller.session(),
        caller.role(),
        returned,
        new FindGeneration(call.request()),
        Optional.empty(),
        0,
        Hold.NONE);
  }

  private boolean warns(Caller caller, SyncPoint point, Barrier met) {
    if (caller.hold() == Hold.UNPROVEN
        && met.claims().stream().anyMatch(it -> it.at().equals(OLD_ARRIVALS))) {
      return true;
    }
    return applies(met, caller)
        && caller
            .suspects()
            .orElseGet(
                () ->
                    new RestartRule(point, met, began(caller), evidence(caller))
                        .toWarnOf(caller.agent()))
            .stream()
            .anyMatch(met::counts);
  }

  private TestEvidence evidence(Caller own) {
    TestEvidence evidence = new TestEvidence(own.session());
    for (Caller it : callers) {
      boolean dead =
          hasExpired(it)
              || (it.role() == Role.SURVIVOR && options.contains(Option.IGNORES_SURVIVORS));
      evidence.session(it.session(), began(it), dead ? SessionLife.DEAD : SessionLife.ALIVE);
      if (options.contains(Option.WAITED) && it.role().isNew()) {
        evidence.refuse(it.session());
      }
      if (options.contains(Option.OBJECTS)) {
        evidence.createObject(it.agent());
      } else if (it.role() != Role.UNREGISTERED && it.state() != Simple.STARTING) {
        evidence.register(it.agent(), it.session(), registeredAt(it));
      }
      if (it.role() == Role.CUT_OFF
          && !dead
          && namesakes(it).allMatch(next -> next.state() == Simple.STARTING)) {
        evidence.reconnect(it.session(), it.session() + "again");
        evidence.register(it.agent(), it.session() + "again", NOW);
      }
    }
    return evidence;
  }

  /** Racing processes write the same withdrawal or timeout. Keeping only one saves most states. */
  private RestartWorld appended(SyncRecord record) {
    return journal.holds(Ops.of(record))
        ? this
        : new RestartWorld(options, journal.with(record, record), callers);
  }

  private RestartWorld with(Caller changed) {
    return new RestartWorld(
        options,
        journal,
        callers.stream().map(it -> it.session().equals(changed.session()) ? changed : it).toList());
  }
}
