package io.agentsync.cli.diagnosis;

import io.agentsync.cli.diagnosis.GiveUp.Way;
import io.agentsync.cli.diagnosis.PlayedAgent.Call;
import io.agentsync.cli.diagnosis.PlayedAgent.Client;
import io.agentsync.cli.diagnosis.PlayedAgent.End;
import io.agentsync.cli.diagnosis.PlayedAgent.Lane;
import io.agentsync.cli.diagnosis.RandomProgram.Act;
import io.agentsync.cli.diagnosis.RandomProgram.Cut;
import io.agentsync.cli.diagnosis.RandomProgram.Excuse;
import io.agentsync.cli.diagnosis.RandomProgram.Fault;
import io.agentsync.cli.diagnosis.RandomProgram.Step;
import io.agentsync.cli.diagnosis.RandomProgram.Style;
import io.agentsync.cli.testing.QuickStore;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.diagnosis.RootCauses;
import io.agentsync.internal.evidence.Diagnoser;
import io.agentsync.internal.evidence.Registries;
import io.agentsync.internal.evidence.RelatedSyncPoints;
import io.agentsync.internal.evidence.Subject;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.ActivitySample.ExecutingThread;
import io.agentsync.internal.registry.WaitsFor;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Space;
import io.agentsync.model.Durability;
import io.agentsync.model.ManualTime;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.AgentThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Plays the runs of a {@link RandomProgram} in one store, one step at a time and in a random order,
 * and has {@link ClaimCheck} judge the diagnosis after each step. After each run, {@link
 * OutcomeCheck} judges the {@link Ledger}, and {@link FailureCheck}, {@link GivingUpCheck} and
 * {@link ChargeCheck} what the user is shown.
 */
final class ProgramPlayer implements AutoCloseable {

  private static final Space POINTS = SyncSpaces.syncPoints(Scope.NONE);
  private static final List<Duration> BETWEEN_RUNS =
      List.of(Duration.ofSeconds(2), Duration.ofMinutes(2), Duration.ofHours(1));

  /** Longer than an agent may take to start, and than a wait takes to lose one. */
  private static final Duration PAUSE = Duration.ofSeconds(40);

  static final Duration STEP = Duration.ofMillis(100);

  /** Long enough that every waiting process checks for a cause. */
  private static final Duration UNTIL_CHECK = Duration.ofSeconds(4);

  /** Something that the test does while agents give up, or are excused. */
  private interface Stage {
    void run() throws Exception;
  }

  private final Path directory;
  private final Random random;

  /** Draws the reports of activities, so that they do not change the program of a seed. */
  private final Random reports;

  private final boolean chains;
  private final ManualTime time = new ManualTime();
  private final JournalStore store;
  private final Ledger ledger = new Ledger(time);
  private final Map<String, OutcomeCheck> outcomes = new HashMap<>();

  private final AtomicReference<Moment> heartbeatTime = new AtomicReference<>(time.now());

  /**
   * Sends all heartbeats, because {@link SwitchedEngine} drops the ones from an agent's session.
   */
  private final Client heartbeats;

  /** It reuses the thread of an agent that has ended. */
  private final ExecutorService pool;

  private final ExecutorService oneThread;

  /** The executions of all runs so far, the oldest first. */
  private final List<PlayedAgent> played = new ArrayList<>();

  private final Set<PlayedAgent> dieInNextWait = new HashSet<>();
  private final List<String> log = new ArrayList<>();
  private List<PlayedAgent> agents = List.of();
  private PlayedGroup group = new PlayedGroup(List.of());

  private LiveCauses live = new LiveCauses(List.of());

  /** The first deadline of a waiting call, as of the last check. */
  private Instant nextDeadline = Instant.MAX;

  private boolean allHealthy = true;
  private boolean hasTimedOut;

  /**
   * @param chains whether the Java agents chain their work to their waits
   */
  ProgramPlayer(Path directory, Random random, Random reports, boolean chains) throws IOException {
    this.chains = chains;
    ThreadFactory threads = AgentThreads.of(String.valueOf(directory.getFileName())).factory();
    this.pool = Executors.newCachedThreadPool(threads);
    this.oneThread = Executors.newSingleThreadExecutor(threads);
    QuickStore.create(directory);
    this.directory = directory;
    this.random = random;
    this.reports = reports;
    this.store = Engines.open(directory.toString(), Durability.PROCESS);
    this.heartbeats = new Client(directory, heartbeatTime::get);
  }

  /** Returns what has happened so far. */
  String log() {
    return String.join("; ", log);
  }

  /** Returns what each execution has got at its barriers. */
  List<String> outcomes() {
    return played.stream().map(it -> it.name + " " + it.end + " " + it.results().toList()).toList();
  }

  void play(RandomProgram program) throws Exception {
    log.add(
        "%nRUN with %s of %s, one process: %s, chained: %s"
            .formatted(program.fault(), program.culprit(), program.oneProcess(), chains));
    // An excuse can put the agents out of step, and so counts as a fault of its own.
    boolean firstFault = allHealthy && program.excuse().isEmpty();
    allHealthy = firstFault && program.fault() == Fault.NONE;
    hasTimedOut = false;
    ledger.beginStart();
    agents = cast(program);
    group = new PlayedGroup(agents);
    agents.forEach(it -> it.chains = chains && program.fault() != Fault.ONE_THREAD);
    played.addAll(agents);
    live = new LiveCauses(agents);
    GiveUp giveUp = program.giveUp().orElse(null);
    Deque<Stage> stages = new ArrayDeque<>();
    if (giveUp != null) {
      log.add(giveUp.toString());
      for (PlayedAgent agent : agents) {
        agent.polls = giveUp.way() == Way.GET_TIMEOUT;
      }
    }
    Excuse excuse = program.excuse().orElse(null);
    int stepsToPause = random.nextInt(12);
    while (!agents.stream().allMatch(it -> it.finished)) {
      List<Runnable> moves = moves(program.fault());
      Optional<Cut> cut = program.cut();
      if (!nextDeadline.isAfter(ledger.now().plus(STEP))) {
        // A step would race with that deadline.
        pass(STEP);
      } else if (!stages.isEmpty()) {
        stages.remove().run();
      } else if (giveUp != null
          && agents.stream().anyMatch(ProgramPlayer::isWaiting)
          && (moves.isEmpty() || stepsTaken() >= giveUp.afterSteps())) {
        stages.addAll(stagesOf(giveUp, program, firstFault));
        giveUp = null;
      } else if (excuse != null
          && !waitingCalls().isEmpty()
          && (moves.isEmpty() || stepsTaken() >= excuse.afterSteps())) {
        Duration delay = excuse.delay();
        stages.add(() -> pass(delay));
        stages.add(this::checkCharges);
        stages.add(this::excuseAnAgent);
        excuse = null;
      } else if (cut.isPresent() && (moves.isEmpty() || stepsTaken() >= cut.get().afterSteps())) {
        step(() -> cutShort(cut.get().kind()));
      } else if (moves.isEmpty()) {
        pass(PAUSE);
        passNextDeadline();
      } else if (stepsToPause-- == 0) {
        pass(PAUSE);
      } else {
        step(RandomProgram.pick(moves, random));
      }
    }
    until(this::isSettled);
    for (String syncId : ledger.syncIds()) {
      outcomes.computeIfAbsent(syncId, id -> new OutcomeCheck(id, ledger, played)).checkStart();
    }
    if (firstFault && program.cut().filter(it -> it.kind() != Cut.Kind.STOP).isEmpty()) {
      new FailureCheck(program, agents, ledger, Tool.on(directory).by(time)).check();
    }
    checkGivingUp(program, firstFault);
    checkCharges();
    Duration pause = RandomProgram.pick(BETWEEN_RUNS, random);
    log.add(pause.toSeconds() + "s pass");
    time.advance(pause);
  }

  private void checkGivingUp(RandomProgram program, boolean firstFault) {
    if (agents.stream().anyMatch(it -> it.gaveUpAt.isBefore(Instant.MAX))) {
      new GivingUpCheck(program, agents, ledger, live, Tool.on(directory).by(time))
          .check(read(), firstFault);
    }
  }

  /** Like the diagnosis, the charges count only if no wait has ended while they were read. */
  private void checkCharges() throws Exception {
    until(() -> {
      List<Call> waiting = waitingCalls();
      List<String> faults =
          new ChargeCheck(ledger, played)
              .faultsOf(Tool.on(directory).by(time).run("stats", "-o", "json").json());
      if (!isSettled() || !waiting.equals(waitingCalls())) {
        return false;
      } else if (!faults.isEmpty()) {
        throw new AssertionError(String.join("\n", faults));
      }
      return true;
    });
  }

  private List<SyncStatus> openWaits() {
    List<Call> waiting = waitingCalls();
    return read().stream()
        .filter(it -> waiting.stream().anyMatch(call -> isAt(call, it)))
        .map(Subject::status)
        .filter(SyncStatus::open)
        .toList();
  }

  private void excuseAnAgent() throws Exception {
    List<SyncStatus> waits = openWaits();
    if (waits.isEmpty()) {
      return;
    }
    SyncStatus wait = RandomProgram.pick(waits, random);
    String agent = RandomProgram.pick(List.copyOf(wait.missing()), random);
    step(() -> {
      Tool.Ran ran = Tool.on(directory).by(time).run("excuse", wait.syncId(), agent);
      if (ran.code() == 0) {
        log.add(agent + " is excused at " + wait.syncId());
        ledger.excuse(wait.syncId(), agent);
        agents.forEach(it -> it.excused |= it.name.equals(agent));
      } else if (openWaits().stream().anyMatch(it -> it.syncId().equals(wait.syncId()))) {
        // The only reason to refuse is that the wait has lost an agent in the meantime.
        throw new AssertionError(ran);
      }
    });
  }

  private List<Stage> stagesOf(GiveUp how, RandomProgram program, boolean firstFault) {
    List<Stage> stages = new ArrayList<>(keepWaiting(how.patience()));
    if (how.lateStep()) {
      stages.add(() -> takeLateStep(program.fault()));
    }
    stages.add(() -> step(() -> giveUp(firstToGiveUp(how), how.way())));
    if (how.othersAfter().isPresent()) {
      stages.addAll(keepWaiting(how.othersAfter().get()));
      stages.add(() -> step(() -> giveUp(those(ProgramPlayer::hasAnyWait), how.way())));
      stages.add(() -> {
        // The agents that were missing are still hanging.
        if (waitingCalls().isEmpty()) {
          checkGivingUp(program, firstFault);
        }
        step(() -> giveUp(those(any -> true), Way.SIGNAL));
      });
    }
    return stages;
  }

  private List<Stage> keepWaiting(Duration pause) {
    if (pause.compareTo(UNTIL_CHECK) < 0) {
      return pause.isZero() ? List.of() : List.of(() -> pass(pause));
    } else if (pause.compareTo(UNTIL_CHECK.multipliedBy(2)) < 0) {
      return List.of(() -> letAllCheck(pause));
    }
    return List.of(() -> pass(pause.minus(UNTIL_CHECK)), () -> letAllCheck(UNTIL_CHECK));
  }

  /** Lets time pass, and waits until each waiting process has checked for its cause. */
  private void letAllCheck(Duration pause) throws Exception {
    List<Call> waiting = waitingCalls();
    awaitCauses();
    pass(pause);
    awaitCauses();
    // A check may have come before or after the end of another wait.
    if (waiting.equals(waitingCalls())) {
      live.checkedByAll(ledger.now());
    }
  }

  private void awaitCauses() throws Exception {
    for (Client client : waitingCalls().stream().map(Call::client).distinct().toList()) {
      Optional<PlayedSession> session = PlayedSession.of(client);
      if (session.isPresent()) {
        session.get().awaitCauses();
      }
    }
  }

  private void takeLateStep(Fault fault) throws Exception {
    List<Runnable> moves = moves(fault);
    if (!moves.isEmpty()) {
      live.forgetLastCheck();
      step(RandomProgram.pick(moves, random));
    }
  }

  private List<PlayedAgent> firstToGiveUp(GiveUp how) {
    return switch (how.first()) {
      case ALL -> those(any -> true);
      case ALL_WAITING -> those(ProgramPlayer::isWaiting);
      case ONE_WAITING -> oneOf(those(ProgramPlayer::isWaiting));
      case ONE_MISSING -> oneOf(those(it -> it.started && !isWaiting(it)));
    };
  }

  private List<PlayedAgent> oneOf(List<PlayedAgent> some) {
    return some.isEmpty() ? some : List.of(RandomProgram.pick(some, random));
  }

  private List<PlayedAgent> those(Predicate<PlayedAgent> wanted) {
    return agents.stream().filter(it -> !it.finished).filter(wanted).toList();
  }

  private static boolean isWaiting(PlayedAgent agent) {
    return agent.main.call != null;
  }

  private static boolean hasAnyWait(PlayedAgent agent) {
    return isWaiting(agent) || agent.background.call != null;
  }

  /** Lets agents give up together. An agent that cannot do so in the wanted way is stopped. */
  private void giveUp(List<PlayedAgent> chosen, Way wanted) {
    allHealthy = false;
    agents.forEach(it -> it.dawdled |= !it.finished && !it.main.busy);
    Map<PlayedAgent, Way> ways = new LinkedHashMap<>();
    // The end of one agent under executeAll races with whatever another one does.
    PlayedAgent ofGroup =
        chosen.stream().filter(it -> it.isInGroup() && it.hasFuture()).findFirst().orElse(null);
    for (PlayedAgent agent : chosen) {
      Way way = agent.script.style().isJava() ? wanted : Way.SIGNAL;
      if (way.needsAFuture() && agent.isInGroup() && ofGroup != null) {
        ways.put(ofGroup, way);
      } else if (way.needsAFuture() && agent.hasFuture()) {
        ways.put(agent, way);
      } else if (way.endsTheProcess()) {
        those(it -> it.process() == agent.process()).forEach(it -> ways.put(it, way));
      } else {
        those(it -> it == agent || (it.isInGroup() && agent.isInGroup()))
            .forEach(it -> ways.put(it, Way.INTERRUPT));
      }
    }
    ways.keySet().forEach(dieInNextWait::remove);
    ways.keySet().stream().filter(it -> !it.started).forEach(it -> it.finished = true);
    ways.keySet().removeIf(it -> !it.started);
    List<PlayedAgent> asleep =
        ways.keySet().stream()
            .filter(it -> ways.get(it) == Way.INTERRUPT || !isWaiting(it))
            .toList();
    ways.forEach((agent, way) -> {
      log.add(agent.name + " gives up by " + way);
      agent.doom(way);
    });
    ways.forEach(PlayedAgent::giveUp);
    asleep.stream().filter(it -> !it.isInGroup()).forEach(PlayedAgent::interrupt);
    if (asleep.stream().anyMatch(PlayedAgent::isInGroup)) {
      group.interrupt();
    }
  }

  private List<PlayedAgent> cast(RandomProgram program) {
    Client shared = newProcess();
    List<PlayedAgent> team = new ArrayList<>();
    program
        .scripts()
        .forEach((name, script) -> {
          boolean shares =
              script.style() == Style.EXECUTE_ALL
                  || (program.oneProcess() && script.style().isJava());
          team.add(
              new PlayedAgent(
                  name, script, shares ? shared : newProcess(), this::newProcess, ledger));
        });
    return team;
  }

  private int stepsTaken() {
    return agents.stream().filter(it -> it.started).mapToInt(it -> 1 + it.calls.size()).sum();
  }

  private void step(Runnable move) throws Exception {
    for (PlayedAgent agent : agents) {
      if (reports.nextInt(6) == 0) {
        agent.report("[task %d of %s]".formatted(log.size(), agent.name));
      }
    }
    ledger.advance(STEP);
    move.run();
    settleAndCheck();
  }

  private Client newProcess() {
    return new Client(directory, time);
  }

  private List<Runnable> moves(Fault fault) {
    boolean inTurn = fault == Fault.ONE_THREAD;
    List<Runnable> moves = new ArrayList<>();
    for (PlayedAgent agent : agents) {
      if (dieInNextWait.contains(agent) && agent.main.call != null) {
        return List.of(fault == Fault.ALL_KILLED ? this::killAll : () -> kill(agent));
      }
      for (Lane lane : agent.finished ? List.<Lane>of() : agent.lanes()) {
        if (!lane.busy && !lane.steps.isEmpty() && isAllowed(lane.steps.element(), agent, inTurn)) {
          moves.add(() -> take(agent, lane, inTurn));
        }
      }
    }
    return moves;
  }

  private boolean isAllowed(Step step, PlayedAgent agent, boolean inTurn) {
    if (step == Act.START) {
      return !inTurn || agents.stream().noneMatch(it -> it.started && !it.finished);
    } else if (step == Act.RETURN) {
      return !agent.background.busy && agent.background.steps.isEmpty();
    }
    return step != Act.AWAIT_A_TIMEOUT || hasTimedOut;
  }

  private void take(PlayedAgent agent, Lane lane, boolean inTurn) {
    Step step = lane.steps.element();
    log.add("%s (%s) %s".formatted(agent.name, agent.script.style(), step));
    if (step == Act.START && agent.isInGroup()) {
      group.start();
    } else if (step == Act.START) {
      agent.start(inTurn ? oneThread : pool);
    } else if (step == Act.DIE) {
      kill(agent);
    } else if (step == Act.DIE_IN_NEXT_WAIT || step == Act.AWAIT_A_TIMEOUT) {
      if (lane.steps.remove() == Act.DIE_IN_NEXT_WAIT) {
        dieInNextWait.add(agent);
      }
    } else {
      lane.allowStep();
    }
  }

  private void kill(PlayedAgent agent) {
    end(agents.stream().filter(it -> it.process() == agent.process()).toList(), any -> End.KILLED);
  }

  private void killAll() {
    cutShort(Cut.Kind.KILL);
  }

  private void cutShort(Cut.Kind kind) {
    allHealthy = false;
    end(
        agents,
        any ->
            switch (kind) {
              case KILL -> End.KILLED;
              case STOP -> End.STOPPED;
              case MIXED ->
                  RandomProgram.pick(List.of(End.KILLED, End.STOPPED, End.FAILED), random);
            });
  }

  /** Ends the agents together, so that none of them can react to the end of another. */
  private void end(List<PlayedAgent> victims, Function<Client, End> how) {
    victims.forEach(dieInNextWait::remove);
    victims.stream().filter(it -> !it.started).forEach(it -> it.finished = true);
    List<PlayedAgent> running = victims.stream().filter(it -> !it.finished).toList();
    Map<Client, End> ends = new HashMap<>();
    for (PlayedAgent agent : running) {
      End end = ends.computeIfAbsent(agent.process(), how);
      log.add(agent.name + " is " + end);
      agent.doom(end);
    }
    Predicate<PlayedAgent> throughCaller =
        it -> it.isInGroup() && ends.get(it.process()) == End.STOPPED;
    running.stream().filter(throughCaller.negate()).forEach(PlayedAgent::interrupt);
    if (running.stream().anyMatch(throughCaller)) {
      group.interrupt();
    }
  }

  private void passNextDeadline() throws Exception {
    if (nextDeadline.isBefore(Instant.MAX)) {
      pass(Duration.between(ledger.now(), nextDeadline).plusMillis(1));
    }
    hasTimedOut = true;
  }

  private static Instant firstDeadline(List<Call> waiting, List<Subject> points) {
    return points.stream()
        .filter(it -> waiting.stream().anyMatch(call -> isAt(call, it)))
        .flatMap(it -> it.status().deadline().stream())
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private static boolean isAt(Call call, Subject point) {
    return call.syncId().equals(point.name().id());
  }

  private void pass(Duration pause) throws Exception {
    log.add(pause.toSeconds() + "s pass");
    if (!nextDeadline.isAfter(ledger.now().plus(pause))) {
      agents.forEach(it -> it.dawdled |= !it.finished && !it.main.busy);
    }
    sendHeartbeatsAfter(pause);
    ledger.advance(pause);
    settleAndCheck();
  }

  /** Comes before the clock moves, or a waiting process could find an agent silent in between. */
  private void sendHeartbeatsAfter(Duration pause) {
    Moment now = time.now();
    heartbeatTime.set(
        new Moment(now.wall().plus(pause), now.domain(), now.nanos() + pause.toNanos()));
    for (PlayedAgent agent : agents) {
      if (!agent.finished && agent.isRegisteredAt(ledger.now().plus(pause))) {
        heartbeats.synchronizer().registry().heartbeat(agent.name);
      }
    }
  }

  /** A waiting process may lose an agent at any time, so a check counts only if nothing moved. */
  private void settleAndCheck() throws Exception {
    until(() -> {
      if (!isSettled()) {
        return false;
      }
      List<Call> waiting = waitingCalls();
      agents.stream().filter(PlayedAgent::isSampled).forEach(this::sample);
      List<Subject> points = read();
      nextDeadline = firstDeadline(waiting, points);
      List<String> faults = check(points);
      if (!isSettled() || !waiting.equals(waitingCalls())) {
        return false;
      } else if (!faults.isEmpty()) {
        throw new AssertionError(String.join("\n", faults));
      }
      return true;
    });
  }

  /** Writes what the sampler would, which runs only in real time. */
  private void sample(PlayedAgent agent) {
    if (agent.main.call == null && agent.background.call == null) {
      return;
    }
    ExecutingThread place =
        agent.isSeenWorking() ? ExecutingThread.ELSEWHERE : ExecutingThread.IN_WAIT;
    ActivitySample sample =
        new ActivitySample(
            time.now(),
            false,
            0,
            Duration.ZERO,
            Optional.empty(),
            Optional.empty(),
            false,
            false,
            false,
            place,
            WaitsFor.NOBODY);
    agent
        .process()
        .synchronizer()
        .registry()
        .getAgent(agent.name)
        .ifPresent(it ->
            new ActivityLog(store, time)
                .write(AgentJournals.of(agent.name), it.registeredAt(), sample));
  }

  private List<String> check(List<Subject> points) {
    StoreView view = StoreView.of(store);
    Diagnoser diagnoser =
        new Diagnoser(points, new Registries(view, time).in(POINTS), id -> List.of(), time.now());
    RootCauses diagnosis = diagnoser.ofOpenWaits();
    live.add(ledger.now(), diagnosis.rated());
    return new ClaimCheck(played, agents, points, allHealthy).faultsOf(diagnosis);
  }

  /**
   * Returns whether each thread is between two steps, has ended, or waits in an open generation.
   */
  private boolean isSettled() throws InterruptedException {
    Map<Call, PlayedAgent> waiting = new HashMap<>();
    for (PlayedAgent agent : agents) {
      if (agent.unexpected != null) {
        throw new AssertionError(agent.name + " has ended unexpectedly", agent.unexpected);
      } else if (agent.isDoomed() || !agent.blocks.isSettled()) {
        return false;
      }
      for (Lane lane : agent.lanes()) {
        Call call = lane.call;
        if (lane.busy) {
          if (call == null || call.client().killed.get()) {
            return false;
          }
          waiting.put(call, agent);
        }
      }
    }
    if (!areOpen(waiting) || !group.isSettled() || !areWithdrawalsStored()) {
      return false;
    }
    for (PlayedAgent agent : agents) {
      if (agents.stream()
          .filter(it -> it.process() == agent.process())
          .allMatch(it -> it.finished)) {
        agent.process().end();
      }
    }
    return true;
  }

  /** A caller that gives up may continue before its arrival has been withdrawn. */
  private boolean areWithdrawalsStored() {
    for (PlayedAgent agent : agents) {
      for (Call call : List.copyOf(agent.leaving)) {
        if (!call.client().killed.get() && read().stream().anyMatch(it -> holds(it, agent, call))) {
          return false;
        }
        agent.leaving.remove(call);
      }
    }
    return true;
  }

  private boolean areOpen(Map<Call, PlayedAgent> waiting) throws InterruptedException {
    for (Client client : waiting.keySet().stream().map(Call::client).distinct().toList()) {
      if (!SwitchedEngine.poll(client.location)) {
        return false;
      }
    }
    List<Subject> points = waiting.isEmpty() ? List.of() : read();
    return waiting.entrySet().stream().allMatch(it -> isOpen(it.getValue(), it.getKey(), points));
  }

  private boolean isOpen(PlayedAgent agent, Call call, List<Subject> points) {
    return points.stream()
        .filter(it -> it.status().deadline().filter(time.now().wall()::isBefore).isPresent())
        .anyMatch(it -> holds(it, agent, call));
  }

  /** Returns whether the open generation of a sync point has the arrival of a call. */
  private static boolean holds(Subject point, PlayedAgent agent, Call call) {
    return isAt(call, point)
        && point.newest().filter(Generation::open).stream()
            .flatMap(it -> it.claims().stream())
            .filter(it -> it.agent().equals(agent.name))
            .flatMap(it -> it.session().stream())
            .anyMatch(SwitchedEngine.sessionOf(call.client().location)::equals);
  }

  private List<Call> waitingCalls() {
    List<Call> calls = new ArrayList<>();
    for (PlayedAgent agent : agents) {
      for (Lane lane : agent.lanes()) {
        Call call = lane.call;
        if (call != null) {
          calls.add(call);
        }
      }
    }
    return calls;
  }

  private List<Subject> read() {
    return RelatedSyncPoints.ofOneSpace(StoreView.of(store), time).in(POINTS);
  }

  private static void until(Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("the agents do not come to rest");
      }
      Thread.sleep(1);
    }
  }

  @Override
  public void close() throws Exception {
    killAll();
    until(() -> agents.stream().allMatch(it -> it.finished));
    agents.forEach(it -> it.process().end());
    heartbeats.end();
    pool.shutdown();
    oneThread.shutdown();
    store.close();
  }
}
