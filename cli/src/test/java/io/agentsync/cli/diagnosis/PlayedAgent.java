package io.agentsync.cli.diagnosis;

import io.agentsync.AgentSynchronizer;
import io.agentsync.SynchronizedAgent;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.diagnosis.RandomProgram.Act;
import io.agentsync.cli.diagnosis.RandomProgram.Meet;
import io.agentsync.cli.diagnosis.RandomProgram.Script;
import io.agentsync.cli.diagnosis.RandomProgram.Step;
import io.agentsync.cli.diagnosis.RandomProgram.Style;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.TimeSource;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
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

    synchronized void end() {
      if (synchronizer != null) {
        synchronizer.close();
      }
      ended = true;
    }
  }

  /** An arrival, with the process and the thread that have made it. */
  record Call(String syncId, Client client, Thread thread) {}

  /** One thread of the agent. */
  static final class Lane {
    private final Semaphore turn = new Semaphore(0);
    final Deque<Step> steps = new ArrayDeque<>();
    private volatile @Nullable Thread thread;
    volatile boolean busy;
    volatile @Nullable Call call;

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

  final String name;
  final Script script;
  final Lane main = new Lane();
  final Lane background = new Lane();
  final Set<String> passed = ConcurrentHashMap.newKeySet();
  final List<Call> calls = new CopyOnWriteArrayList<>();
  volatile End end = End.NONE;
  volatile boolean started;
  volatile boolean finished;

  /** Whether a call has received the outcome of a generation that had already ended. */
  volatile boolean wasLate;

  volatile @Nullable Throwable unexpected;

  /** The process of a Java agent, or the {@code exec} of a script. */
  private final Client process;

  private final Supplier<Client> newProcess;

  PlayedAgent(String name, Script script, Client process, Supplier<Client> newProcess) {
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
    return script.style() == Style.EXECUTE && script.sampled();
  }

  /** Returns whether the store shows that this execution exists. */
  boolean isOnRecord() {
    return started && (script.style().isRegistered() || !calls.isEmpty());
  }

  /** Returns whether the store shows that this execution has failed or died. */
  boolean hasRecordedFailure() {
    // A script's exit code is recorded only after its cleanup.
    return script.style().isRegistered()
        && (end == End.FAILED || end == End.KILLED)
        && (finished || script.style() == Style.EXECUTE);
  }

  void start(Executor threads) {
    started = true;
    main.steps.remove();
    main.busy = true;
    threads.execute(this::live);
  }

  private void live() {
    try {
      switch (script.style()) {
        case EXECUTE -> new Subclass().execute();
        case EXEC -> underExec();
        case PLAIN, SCRIPT -> runAndCleanUp();
      }
    } catch (Thrown | SyncFailedException e) {
      end = End.FAILED;
    } catch (Exception | AssertionError e) {
      unexpected = end == End.KILLED ? null : e;
    } finally {
      // As if the program had a shutdownNow for its other thread.
      interruptAndAwait(background);
      finished = true;
      main.busy = false;
    }
  }

  private void underExec() throws Exception {
    SynchronizedAgentRegistry registry = process.synchronizer().registry();
    process.synchronizer().admin().localAgents().actAsExec();
    Process command = registry.startAgent(name, "", new ProcessBuilder("cat"));
    try {
      runAndCleanUp();
    } finally {
      command.destroyForcibly().onExit().join();
      if (end == End.FAILED) {
        registry.updateAgentStatus(name, AgentStatus.ERROR, "exit code 1");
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

  private final class Subclass extends SynchronizedAgent {
    Subclass() {
      super(PlayedAgent.this.name, process.synchronizer());
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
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
          throw new Thrown();
        } else if (step instanceof Meet barrier) {
          meet(barrier, main);
        }
      }
    } catch (Thrown | SyncFailedException e) {
      end = End.FAILED;
      throw e;
    }
  }

  private void cleanUp() throws Exception {
    interruptAndAwait(background);
    main.steps.clear();
    for (Meet barrier : end == End.KILLED ? List.<Meet>of() : script.cleanup()) {
      main.steps.add(barrier);
      try {
        meet((Meet) main.next(), main);
      } catch (SyncFailedException | Thrown e) {
        end = End.FAILED;
        throw e;
      }
    }
    end = end == End.NONE ? End.RETURNED : end;
  }

  private void startInBackground(Meet barrier) {
    background.steps.add(barrier);
    Thread thread =
        new Thread(
            () -> {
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
    Call call = new Call(barrier.syncId(), client, Thread.currentThread());
    calls.add(call);
    lane.call = call;
    try {
      if (script.style().isJava() ? meetInJava(barrier) : meetInScript(barrier, client)) {
        passed.add(barrier.syncId());
      }
    } finally {
      lane.call = null;
    }
  }

  private boolean meetInJava(Meet barrier) throws Exception {
    var result =
        process
            .synchronizer()
            .joinOrCreateSyncPoint(barrier.syncId(), name, barrier.team(), barrier.timeout())
            .get();
    if (result.late()) {
      wasLate = true;
    }
    return (barrier.optional() ? result : result.orThrow()).success();
  }

  private boolean meetInScript(Meet barrier, Client client) throws Exception {
    List<String> words = new ArrayList<>(List.of("sync", barrier.syncId(), "--agent", name));
    words.addAll(List.of("--with", String.join(",", barrier.team())));
    words.addAll(List.of("--timeout", barrier.timeout().toSeconds() + "s"));
    Tool tool = Tool.in(Map.of("AGENT_SYNC_STORE", client.location)).by(client.time);
    Tool.Ran ran = tool.run(words.toArray(String[]::new));
    client.end();
    if (end == End.KILLED) {
      throw new InterruptedException();
    } else if (ran.code() > 1) {
      throw new AssertionError(ran);
    } else if (ran.code() == 1 && !barrier.optional()) {
      throw new Thrown();
    }
    return ran.code() == 0;
  }

  /** Kills the agent's processes, wherever it is. */
  void kill() {
    end = End.KILLED;
    process.killed.set(true);
    Optional.ofNullable(main.call).ifPresent(it -> it.client().killed.set(true));
    main.busy = true;
    Optional.ofNullable(main.thread).ifPresent(Thread::interrupt);
  }

  private static void interruptAndAwait(Lane lane) {
    Thread thread = lane.thread;
    while (thread != null && thread.isAlive()) {
      thread.interrupt();
      LockSupport.parkNanos(100_000);
    }
  }
}
