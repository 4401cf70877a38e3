package io.agentsync.cli.diagnosis;

import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizedAgent;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.diagnosis.GiveUp.Way;
import io.agentsync.cli.diagnosis.Ledger.Entry;
import io.agentsync.cli.diagnosis.Ledger.Result;
import io.agentsync.cli.diagnosis.RandomProgram.Act;
import io.agentsync.cli.diagnosis.RandomProgram.Meet;
import io.agentsync.cli.diagnosis.RandomProgram.Script;
import io.agentsync.cli.diagnosis.RandomProgram.Step;
import io.agentsync.cli.diagnosis.RandomProgram.Style;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.thread.Threads;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.testing.AgentThreads;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of an agent of a {@link RandomProgram}. It takes each step when the test says so,
 * through the real library or tool, and knows the truth about itself.
 */
final class PlayedAgent {

  /** How an execution has ended. A failure counts from the exception, and so during the cleanup. */
  enum End {
    NONE,
    RETURNED,
    FAILED,
    /** It was interrupted or, under {@code executeAll}, has only passed on a failed wait. */
    STOPPED,
    KILLED
  }

  /** A process, played by a session of its own. Once it is killed, it writes nothing. */
  static final class Client {
    final AtomicBoolean killed = new AtomicBoolean();
    final String location;
    private final TimeSource time;
    private @Nullable AgentSynchronizer synchronizer;
    volatile boolean ended;

    Client(Path store, TimeSource time) {
      this.location = SwitchedEngine.location(store, killed::get, () -> false);
      this.time = time;
    }

    synchronized AgentSynchronizer synchronizer() {
      if (synchronizer == null) {
        synchronizer =
            AgentSynchronizer.builder()
                .environment(Map.of())
                .store(location)
                .durability(Durability.PROCESS)
                .sampling(false)
                .time(time)
                .build();
      }
      return synchronizer;
    }

    void kill() {
      killed.set(true);
      SwitchedEngine.markKilled(location);
    }

    synchronized void end() {
      if (synchronizer != null) {
        synchronizer.close();
      }
      ended = true;
    }
  }

  /** An arrival, with the process and the thread that have made it. */
  record Call(Meet barrier, Client client, Thread thread) {
    String syncId() {
      return barrier.syncId();
    }
  }

  /** One thread of the agent. */
  static final class Lane {
    private final Semaphore turn = new Semaphore(0);
    final Deque<Step> steps = new ArrayDeque<>();
    private volatile @Nullable Thread thread;
    volatile boolean busy;
    volatile @Nullable Call call;
    private volatile @Nullable CompletableFuture<SyncResult> future;

    /** Ends the current step, and returns the next one when the test allows it. */
    private Step next() throws InterruptedException {
      thread = Thread.currentThread();
      busy = false;
      turn.acquire();
      return steps.remove();
    }

    void allowStep() {
      busy = true;
      turn.release();
    }
  }

  /** The agent's own error. */
  private static final class Thrown extends Exception {
    private static final long serialVersionUID = 1;
  }

  /** The agent has canceled its own wait. */
  private static final class Canceled extends Exception {
    private static final long serialVersionUID = 1;
  }

  final String name;
  final Script script;

  /** The number of the program's start, which is the payload of each arrival. */
  final int start;

  final Lane main = new Lane();
  final Lane background = new Lane();
  final List<Entry> entries = new CopyOnWriteArrayList<>();
  final BlockLedger blocks = new BlockLedger();
  final List<Call> calls = new CopyOnWriteArrayList<>();
  final List<WaitError> errors = new CopyOnWriteArrayList<>();

  /** The calls that have returned, until the player has seen that their arrivals are gone. */
  final List<Call> leaving = new CopyOnWriteArrayList<>();

  /** When the agent has reported each of its activities. */
  final Map<String, Instant> activities = new ConcurrentHashMap<>();

  volatile boolean threwItself;
  volatile End end = End.NONE;
  volatile boolean started;
  volatile boolean finished;
  volatile boolean cleaningUp;
  volatile Instant startedAt = Instant.MAX;
  volatile Instant endedAt = Instant.MAX;

  /**
   * Whether a wait was overdue or given up while the agent was between two steps, or had not
   * started.
   */
  boolean dawdled;

  /** Whether an operator has excused the agent at some sync point. */
  boolean excused;

  /** Whether the test has ended the agent, which then skips its cleanup. */
  private volatile boolean cutShort;

  volatile Instant gaveUpAt = Instant.MAX;
  private volatile @Nullable Way gaveUpBy;

  /** Whether the agent calls {@code get} with a timeout, again and again until it gives up. */
  volatile boolean polls;

  /** Whether the agent chains its work to each wait, instead of blocking on it. */
  volatile boolean chains;

  private volatile PlayedStage stage = new PlayedStage();
  private volatile @Nullable Subclass execution;

  /** The object of an agent that calls without {@code execute}. */
  volatile @Nullable SynchronizedAgent unexecuted;

  volatile @Nullable Throwable unexpected;

  /** The process of a Java agent, or the {@code exec} of a script. */
  private final Client process;

  private final Supplier<Client> newProcess;
  private final Ledger ledger;

  PlayedAgent(
      String name, Script script, Client process, Supplier<Client> newProcess, Ledger ledger) {
    this.ledger = ledger;
    this.start = ledger.start();
    this.name = name;
    this.script = script;
    this.process = process;
    this.newProcess = newProcess;
    main.steps.addAll(script.steps());
  }

  Client process() {
    return process;
  }

  List<Lane> lanes() {
    return List.of(main, background);
  }

  boolean isSampled() {
    return script.style().isJava() && script.style().isRegistered() && script.sampled();
  }

  /** Returns whether a sample shows that one of the agent's threads is on its way to a barrier. */
  boolean isSeenWorking() {
    return isSampled() && (main.call == null || (!background.busy && !background.steps.isEmpty()));
  }

  boolean hasCalledWithoutArriving() {
    return !entries.stream().allMatch(Entry::hasArrived);
  }

  Stream<Result> results() {
    return entries.stream().flatMap(it -> Stream.ofNullable(it.result));
  }

  /**
   * Returns whether the agent has arrived at a sync point and passed it. A late call does not
   * arrive.
   */
  boolean hasPassed(String syncId) {
    return entries.stream()
        .filter(it -> it.barrier.syncId().equals(syncId))
        .flatMap(it -> Stream.ofNullable(it.result))
        .anyMatch(it -> it.outcome().success() && !it.late());
  }

  boolean isInGroup() {
    return script.style() == Style.EXECUTE_ALL;
  }

  /** Returns whether the agent had registered by then, and had not been deregistered. */
  boolean isRegisteredAt(Instant time) {
    return script.style().isRegistered()
        && !startedAt.isAfter(time)
        && !(end == End.STOPPED && endedAt.isBefore(time));
  }

  /** Returns whether the store shows that this execution exists. */
  boolean isOnRecord() {
    return started
        && (script.style().isRegistered() || entries.stream().anyMatch(Entry::hasArrived));
  }

  /** Returns whether the store shows that this execution has failed or died. */
  boolean hasRecordedFailure() {
    // A script's exit code is recorded only after its cleanup.
    return script.style().isRegistered()
        && (end == End.FAILED || end == End.KILLED)
        && (finished || script.style().isJava());
  }

  /** If the test makes a whole group throw, the first exception may stop the others before that. */
  boolean mayCountAsStopped() {
    return isInGroup() && cutShort && end == End.FAILED && !threwItself && !hasTimedOut();
  }

  boolean hasTimedOut() {
    return entries.stream().anyMatch(it -> it.timeout != null);
  }

  /** Returns whether the agent has given up a wait, and nothing had gone wrong with it before. */
  boolean hasOnlyGivenUp() {
    return endedAt.equals(gaveUpAt) && entries.stream().anyMatch(Entry::wasGivenUp);
  }

  /** An agent that has been stopped can still be killed during its cleanup. */
  boolean wasKilled() {
    return cutShort && process.killed.get();
  }

  void start(Executor threads) {
    begin();
    threads.execute(this::liveAlone);
  }

  /** Returns the agent for a call of {@code executeAll} that is about to begin. */
  SynchronizedAgent startInGroup() {
    begin();
    return new Subclass() {
      @Override
      public Map<String, Object> execute() throws Exception {
        try {
          return super.execute();
        } catch (Exception | AssertionError e) {
          noteIfUnexpected(e);
          throw e;
        } finally {
          finish();
        }
      }
    };
  }

  private void begin() {
    started = true;
    startedAt = ledger.now();
    main.steps.remove();
    main.busy = true;
  }

  private void liveAlone() {
    try {
      switch (script.style()) {
        case EXECUTE -> new Subclass().execute();
        case EXEC -> underExec();
        case PLAIN -> {
          unexecuted = new Subclass();
          runAndCleanUp();
        }
        case SCRIPT -> runAndCleanUp();
        case EXECUTE_ALL -> throw new AssertionError(name + " was started without its group");
      }
    } catch (Exception | AssertionError e) {
      noteIfUnexpected(e);
    } finally {
      finish();
    }
  }

  private void noteIfUnexpected(Throwable thrown) {
    boolean stop = thrown instanceof InterruptedException && (cutShort || isInGroup());
    if (!(thrown instanceof Thrown
        || thrown instanceof SyncFailedException
        || stop
        || hasTimedOut()
        || end == End.KILLED)) {
      unexpected = thrown;
    }
  }

  private void finish() {
    // As if the program had a shutdownNow for its other thread.
    interruptAndAwait(background);
    stage.end();
    finished = true;
    main.busy = false;
  }

  /** The first end counts, unless a kill follows. */
  private synchronized void endAs(End how) {
    if (end == End.NONE) {
      endedAt = ledger.now();
      end = how;
    } else if (how == End.KILLED && end != End.STOPPED) {
      end = how;
    }
  }

  /** Notes the end that an exception means, and returns what the agent throws. */
  private Exception endWith(Exception thrown) {
    boolean passedOn =
        isInGroup()
            && thrown instanceof SyncFailedException wait
            && wait.result().outcome().ofGeneration();
    endAs(passedOn || thrown instanceof InterruptedException ? End.STOPPED : End.FAILED);
    return cutShort && end == End.FAILED && !hasTimedOut() ? new Thrown() : thrown;
  }

  private void underExec() throws Exception {
    SynchronizedAgentRegistry registry = process.synchronizer().registry();
    InternalAccess.admin(process.synchronizer()).commands().actAsExec();
    Process command = registry.startAgent(name, "", new ProcessBuilder("cat"));
    try {
      runAndCleanUp();
    } finally {
      command.destroyForcibly().onExit().join();
      if (end == End.FAILED) {
        registry.updateAgentStatus(name, AgentStatus.ERROR, "exit code 1");
      } else if (end == End.STOPPED) {
        InternalAccess.admin(process.synchronizer())
            .commands()
            .recordStop(name, 143, ErrorDetail.NONE);
      } else if (end == End.RETURNED) {
        registry.deregisterAgent(name);
      }
    }
  }

  private void runAndCleanUp() throws Exception {
    try {
      run();
    } finally {
      cleanUp();
    }
  }

  private class Subclass extends SynchronizedAgent {
    Subclass() {
      super(PlayedAgent.this.name, process.synchronizer());
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      execution = this;
      PlayedAgent.this.run();
      return Map.of();
    }

    @Override
    protected void cleanup() throws Exception {
      cleanUp();
    }
  }

  private void run() throws Exception {
    script.background().forEach(this::startInBackground);
    try {
      for (Step step = main.next(); step != Act.RETURN; step = main.next()) {
        if (step == Act.THROW) {
          threwItself = true;
          throw new Thrown();
        } else if (step instanceof Meet barrier) {
          meet(barrier, main);
        }
      }
    } catch (Canceled e) {
      // The agent returns without the result.
    } catch (Exception e) {
      throw endWith(e);
    }
  }

  private void cleanUp() throws Exception {
    interruptAndAwait(background);
    cleaningUp = true;
    main.steps.clear();
    for (Meet barrier : cutShort ? List.<Meet>of() : script.cleanup()) {
      main.steps.add(barrier);
      try {
        meet((Meet) main.next(), main);
      } catch (Canceled e) {
        break;
      } catch (Exception e) {
        throw endWith(e);
      }
    }
    endAs(End.RETURNED);
  }

  private void startInBackground(Meet barrier) {
    background.steps.add(barrier);
    Thread thread =
        AgentThreads.of(name)
            .unstarted(() -> {
              try {
                meet((Meet) background.next(), background);
              } catch (Exception e) {
                // The program does not need the outcome.
              } finally {
                background.steps.clear();
                background.busy = false;
              }
            });
    background.busy = true;
    background.thread = thread;
    thread.start();
  }

  private void meet(Meet barrier, Lane lane) throws Exception {
    Client client = script.style().isJava() ? process : newProcess.get();
    Call call = new Call(barrier, client, Thread.currentThread());
    calls.add(call);
    Entry entry = ledger.arrive(this, barrier);
    entries.add(entry);
    blocks.begin(entry, lane);
    lane.call = call;
    try {
      if (script.style().isJava()) {
        meetInJava(barrier, lane, entry);
      } else {
        meetInScript(barrier, client, entry);
      }
    } catch (SyncFailedException e) {
      if (lane == main && entry.withdrawn == null) {
        errors.add(WaitError.of(entry, e));
      }
      throw e;
    } finally {
      entry.leave(ledger.now(), client.killed.get());
      if (entry.result == null || entry.got(SyncOutcome.AGENT_LOST)) {
        leaving.add(call);
      }
      lane.call = null;
    }
  }

  private void meetInJava(Meet barrier, Lane lane, Entry entry) throws Exception {
    SyncOptions.Builder options = SyncOptions.builder().timeout(barrier.timeout()).payload(start);
    barrier.atLeast().ifPresent(options::atLeast);
    boolean timed = polls && lane == main;
    Subclass own = execution;
    // An execution withdraws only the pending calls that were made through its agent.
    Supplier<CompletableFuture<SyncResult>> call =
        () ->
            timed && own != null
                ? own.syncWithAgents(barrier.syncId(), barrier.team(), options.build())
                : process
                    .synchronizer()
                    .joinOrCreateSyncPoint(barrier.syncId(), name, barrier.team(), options.build());
    CompletableFuture<SyncResult> future = chains && lane == main ? chained(call) : call.get();
    lane.future = future;
    SyncResult result;
    try {
      result = timed ? poll(future) : future.get();
    } catch (CancellationException e) {
      throw gaveUpBy == Way.CANCEL ? new Canceled() : e;
    } catch (TimeoutException e) {
      entry.timeout = e;
      if (own == null || (cleaningUp && endedAt.isBefore(gaveUpAt))) {
        // Other agents may keep the process alive, and the arrival with it. An execution withdraws
        // its calls only at its first exception, and so not those of a cleanup after that.
        future.cancel(false);
      }
      throw e;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TimeoutException timeout) {
        entry.timeout = timeout;
      }
      throw e;
    } finally {
      lane.future = null;
    }
    if (result.outcome() == SyncOutcome.WITHDRAWN) {
      entry.withdrawn = result;
      result.orThrow();
    }
    entry.cause = result.cause().map(ShownCause::of).orElse(null);
    if (isInGroup()
        && cutShort
        && end == End.STOPPED
        && result.outcome() == SyncOutcome.AGENT_LOST) {
      // executeAll may end the wait for a stopped teammate before the interrupt does.
      throw new InterruptedException();
    }
    entry.result = Result.of(result);
    if (!barrier.optional()) {
      result.orThrow();
    } else if (cutShort) {
      throw new InterruptedException();
    }
  }

  private CompletableFuture<SyncResult> chained(Supplier<CompletableFuture<SyncResult>> call) {
    CompletableFuture<SyncResult> wait = stage.arrive(call);
    stage = new PlayedStage();
    return stage.follow(wait);
  }

  private SyncResult poll(CompletableFuture<SyncResult> future) throws Exception {
    while (true) {
      boolean last = gaveUpBy == Way.GET_TIMEOUT;
      try {
        return future.get(5, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        if (last) {
          throw e;
        }
      }
    }
  }

  private void meetInScript(Meet barrier, Client client, Entry entry) throws Exception {
    List<String> words = new ArrayList<>(List.of("sync", barrier.syncId(), "--agent", name));
    words.addAll(List.of("--with", String.join(",", barrier.team())));
    words.addAll(List.of("--timeout", barrier.timeout().toSeconds() + "s"));
    words.addAll(List.of("--payload", String.valueOf(start), "-o", "json"));
    barrier.atLeast().ifPresent(it -> words.addAll(List.of("--at-least", it.toString())));
    Tool tool = Tool.in(Map.of("AGENT_SYNC_STORE", client.location)).by(client.time);
    Tool.Ran ran = tool.run(words.toArray(String[]::new));
    client.end();
    if (Thread.interrupted() || cutShort) {
      throw new InterruptedException();
    } else if (ran.code() > 1) {
      throw new AssertionError(ran);
    }
    entry.result = Result.of(ran.json());
    if (ran.json().get("cause").isObject()) {
      entry.cause = ShownCause.of(ran.json().get("cause"));
    }
    if (ran.code() == 1 && !barrier.optional()) {
      errors.add(WaitError.of(entry, ran.json()));
      throw new Thrown();
    }
  }

  /** Reports an activity, if the agent is registered and between two of its steps. */
  void report(String activity) {
    if (!script.style().isRegistered() || !started || main.busy || cleaningUp || end != End.NONE) {
      return;
    }
    activities.put(activity, ledger.now());
    if (script.style().isJava()) {
      Objects.requireNonNull(execution).reportDoing(activity);
    } else {
      process.synchronizer().registry().updateAgentStatus(name, AgentStatus.ACTIVE, activity);
    }
  }

  /** Returns whether the agent has reported an activity, and has arrived somewhere later. */
  boolean hasArrivedAfter(String activity) {
    Instant reported = activities.getOrDefault(activity, Instant.MAX);
    return entries.stream().anyMatch(it -> it.hasArrived() && it.arrived.isAfter(reported));
  }

  /** Decides how the agent ends at its next interrupt, wherever it is. */
  void doom(End how) {
    cutShort = true;
    endAs(how);
    if (how == End.STOPPED) {
      gaveUpAt = ledger.now();
    }
    if (how == End.KILLED) {
      process.kill();
      Optional.ofNullable(main.call).ifPresent(it -> it.client().kill());
    }
  }

  /** Decides that the agent gives up. This does not end its wait yet. */
  void doom(Way way) {
    gaveUpAt = ledger.now();
    doom(way.isTimeout() ? End.FAILED : way == Way.CANCEL ? End.RETURNED : End.STOPPED);
  }

  /** Returns whether the agent's own thread is waiting for a future. */
  boolean hasFuture() {
    return main.future != null;
  }

  /** Ends the wait of a doomed agent. */
  void giveUp(Way way) {
    CompletableFuture<SyncResult> future = main.future;
    gaveUpBy = way;
    switch (way) {
      case SIGNAL -> {
        Call call = main.call;
        // The exec of a script outlives it, to record its end.
        Client signaled = script.style().isJava() ? process : call == null ? null : call.client();
        Optional.ofNullable(signaled).flatMap(PlayedSession::of).ifPresent(PlayedSession::exit);
      }
      case CLOSE -> process.end();
      case CANCEL -> Optional.ofNullable(future).ifPresent(it -> it.cancel(true));
      case OR_TIMEOUT -> {
        if (future != null) {
          var _ = future.orTimeout(1, TimeUnit.MILLISECONDS);
        }
      }
      case INTERRUPT, GET_TIMEOUT -> {}
    }
  }

  boolean isDoomed() {
    return cutShort && !finished;
  }

  void interrupt() {
    Optional.ofNullable(main.thread).ifPresent(Thread::interrupt);
  }

  private static void interruptAndAwait(Lane lane) {
    Thread thread = lane.thread;
    while (thread != null && thread.isAlive()) {
      thread.interrupt();
      // An interrupted virtual thread would not park, and so would keep its carrier.
      Threads.pause(100_000);
    }
  }
}
