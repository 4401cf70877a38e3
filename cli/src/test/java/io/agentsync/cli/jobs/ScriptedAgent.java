package io.agentsync.cli.jobs;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.SynchronizedAgent;
import io.agentsync.admin.JobCommands;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.internal.command.ProgramCommand;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.GatherFailedException;
import io.agentsync.model.Gathered;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.report.ReopenReport;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A real agent on a thread of its own, which does one thing at a time when it is told to. */
final class ScriptedAgent {

  static final String ERROR = "upload refused";

  /** A waiting agent neither times out nor loses others, so it never writes on its own. */
  static final Duration LONG_WAIT = Duration.ofDays(1000);

  private static final Order RETURN = () -> {};

  private final BlockingQueue<Order> orders = new LinkedBlockingQueue<>();
  private final CompletableFuture<Thread> begun = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile @Nullable Means means;
  private volatile boolean catches;
  private volatile boolean returned;
  private volatile Optional<CompletableFuture<?>> call = Optional.empty();

  private interface Order {
    void run() throws Exception;
  }

  /**
   * How one kind of agent waits.
   *
   * @param holder the synchronizer that sends the agent's heartbeats
   */
  private record Means(String name, AgentSynchronizer holder, Lead lead, Barrier barrier) {}

  private interface Lead {
    Gathering<Object> at(String id);
  }

  private interface Barrier {
    CompletableFuture<SyncResult> meet(String id, Set<String> team);
  }

  static ScriptedAgent block(AgentSynchronizer sync, String name, Optional<String> gather) {
    ScriptedAgent agent = new ScriptedAgent();
    Agent.Task<Object, Exception> block = me -> agent.obeyAs(me, sync);
    return agent.launch(() ->
        gather.isPresent()
            ? sync.agent(name).deliver(gather.get(), block)
            : sync.agent(name).call(block));
  }

  static ScriptedAgent subclass(AgentSynchronizer sync, String name, Optional<String> gather) {
    ScriptedAgent agent = new ScriptedAgent();
    SynchronizedAgent subclass =
        new SynchronizedAgent(name, sync) {
          @Override
          protected boolean validateConfig() {
            return true;
          }

          @Override
          protected Map<String, Object> run() throws Exception {
            Means means =
                new Means(
                    name,
                    sync,
                    id -> gatherAsLead(id, Object.class),
                    (id, team) -> syncWithAgents(id, team, longWait()));
            if (gather.isPresent()) {
              deliverToGather(gather.get(), () -> agent.obey(means));
            } else {
              agent.obey(means);
            }
            return Map.of();
          }
        };
    return agent.launch(subclass::execute);
  }

  /**
   * A Java program under {@code resume}.
   *
   * @param duplicate whether it has to wait for another copy, so that it does not begin yet
   */
  static ScriptedAgent resume(AgentSynchronizer sync, String job, boolean duplicate) {
    ScriptedAgent agent = new ScriptedAgent();
    return agent.launch(
        duplicate,
        () -> {
          try (SyncJob own = sync.job(job)) {
            return own.resume(me -> agent.obeyAs(me, own.synchronizer()));
          }
        });
  }

  /** A script under {@code sync-diag resume}, whose waits are made by other processes. */
  static ScriptedAgent script(Supplier<AgentSynchronizer> sessions, String job, boolean duplicate) {
    ScriptedAgent agent = new ScriptedAgent();
    return agent.launch(
        duplicate,
        () -> {
          try (AgentSynchronizer tool = sessions.get();
              JobCommands own =
                  InternalAccess.admin(InternalAccess.in(tool, Scope.ofJob(job)))
                      .job()
                      .commands()) {
            own.resume(agent.new Script(tool, sessions));
            return 0;
          }
        });
  }

  private final class Script implements ProgramCommand {
    private final AgentSynchronizer tool;
    private final Supplier<AgentSynchronizer> sessions;

    Script(AgentSynchronizer tool, Supplier<AgentSynchronizer> sessions) {
      this.tool = tool;
      this.sessions = sessions;
    }

    @Override
    public void waitsFor(String process) {}

    @Override
    public void prepared(ReopenReport report) {}

    @Override
    public void run(String agent) throws CommandFailure, InterruptedException {
      try (AgentSynchronizer waits = sessions.get()) {
        obeyInSession(waits, agent, tool);
      } catch (InterruptedException e) {
        throw e;
      } catch (Exception e) {
        int code = e instanceof IOException ? 3 : 1;
        throw new CommandFailure(
            WorkerFailure.exited(code, "exited with code " + code),
            ErrorDetail.STDERR_NOT_KEPT,
            Optional.empty());
      }
    }
  }

  /** Code that takes part in waits without registering. */
  static ScriptedAgent unregistered(Supplier<AgentSynchronizer> sessions, String name) {
    ScriptedAgent agent = new ScriptedAgent();
    return agent.launch(() -> {
      try (AgentSynchronizer own = sessions.get()) {
        return agent.obeyInSession(own, name, own);
      }
    });
  }

  /**
   * A real process, for which this makes the calls of {@code sync-diag exec}, without the cost of
   * another JVM. Like a script under {@code set -e}, it exits with 1 if one of its waits fails.
   */
  static ScriptedAgent exec(
      Supplier<AgentSynchronizer> sessions, String name, Optional<String> gather) {
    ScriptedAgent agent = new ScriptedAgent();
    return agent.launch(() -> {
      try (AgentSynchronizer exec = sessions.get()) {
        Process command = startCommand(exec, name, gather);
        int code = 0;
        try (AgentSynchronizer waits = sessions.get()) {
          agent.obeyInSession(waits, name, exec);
        } catch (InterruptedException e) {
          code = 143;
        } catch (IOException e) {
          code = 3;
        } catch (RuntimeException e) {
          code = 1;
        } finally {
          command.destroyForcibly().waitFor();
        }
        recordExit(exec, name, gather, code);
        return code;
      }
    });
  }

  private static Process startCommand(AgentSynchronizer exec, String name, Optional<String> gather)
      throws IOException {
    ProcessBuilder command = new ProcessBuilder("sh");
    if (gather.isEmpty()) {
      return exec.registry().startAgent(name, "", command);
    }
    try {
      return exec.gathers()
          .supervise(
              gather.get(),
              name,
              "",
              command,
              start -> {
                if (start.status() == Delivery.Status.ALREADY_DELIVERED
                    || start.status() == Delivery.Status.LATE) {
                  throw new CancellationException("not needed");
                }
              });
    } catch (CancellationException e) {
      exec.registry().deregisterAgent(name);
      throw e;
    }
  }

  private static void recordExit(
      AgentSynchronizer exec, String name, Optional<String> gather, int code) {
    if (code == 0) {
      gather.ifPresent(id -> exec.gathers().deliver(id, name, 1));
      exec.registry().deregisterAgent(name);
    } else {
      WorkerFailure failure = WorkerFailure.exited(code, "exited with code " + code);
      gather.ifPresent(id -> exec.gathers().fail(id, name, failure));
      InternalAccess.admin(exec).commands().recordExit(name, code, ErrorDetail.STDERR_NOT_KEPT);
    }
  }

  private static SyncOptions longWait() {
    return SyncOptions.builder().timeout(LONG_WAIT).waitForLost().build();
  }

  private ScriptedAgent launch(Callable<?> life) {
    return launch(false, life);
  }

  private ScriptedAgent launch(boolean waitsForAnother, Callable<?> life) {
    Thread thread =
        new Thread(() -> {
          try {
            life.call();
          } catch (Exception e) {
            // The store is where an agent's end is judged.
          } finally {
            ended.complete(true);
          }
        });
    thread.setDaemon(true);
    thread.start();
    if (waitsForAnother) {
      awaitDuplicate(thread);
    } else {
      awaitBeginning();
    }
    return this;
  }

  private static void awaitDuplicate(Thread thread) {
    while (thread.isAlive()
        && Arrays.stream(thread.getStackTrace())
            .noneMatch(it -> it.getMethodName().equals("pauseInterruptibly"))) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  void awaitBeginning() {
    await(CompletableFuture.anyOf(begun, ended));
  }

  /** Works as a worker of a fan-out, on the fan-out's thread. */
  Object workAs(Agent me, AgentSynchronizer sync) throws Exception {
    try {
      return obeyAs(me, sync);
    } finally {
      ended.complete(true);
    }
  }

  private Object obeyAs(Agent me, AgentSynchronizer sync) throws Exception {
    return obey(
        new Means(
            me.name(),
            sync,
            id -> me.gather(id, Object.class),
            (id, team) -> me.at(id).only(team).within(LONG_WAIT).waitForLost().meetAsync()));
  }

  private Object obeyInSession(AgentSynchronizer own, String name, AgentSynchronizer holder)
      throws Exception {
    return obey(
        new Means(
            name,
            holder,
            id -> own.gathers().gather(id, name, Object.class),
            (id, team) -> own.joinOrCreateSyncPoint(id, name, team, longWait())));
  }

  private Object obey(Means given) throws Exception {
    means = given;
    begun.complete(Thread.currentThread());
    try {
      for (Order next = orders.take(); next != RETURN; next = orders.take()) {
        next.run();
      }
      returned = true;
      return 1;
    } finally {
      call.ifPresent(it -> it.cancel(false));
    }
  }

  private Means means() {
    return Objects.requireNonNull(means, "the agent has not begun");
  }

  /** Returns the name in the store, which a fan-out chooses for its workers. */
  String name() {
    return means().name();
  }

  boolean isRunning() {
    return begun.isDone() && !ended.isDone();
  }

  boolean hasReturned() {
    return returned;
  }

  /** Returns the wait that the agent has begun, until it has taken the outcome. */
  Optional<CompletableFuture<?>> call() {
    return call.filter(any -> isRunning());
  }

  Gathering<Object> gathering(String id) {
    return means().lead().at(id).waitForLost();
  }

  CompletableFuture<SyncResult> meet(String id, Set<String> team) {
    return means().barrier().meet(id, team);
  }

  void beginWait(Supplier<CompletableFuture<?>> wait) {
    tell(() -> call = Optional.of(wait.get()));
  }

  /** Makes the agent continue after a failed wait. */
  void catchFailures() {
    catches = true;
  }

  /** Continues after a wait, or ends with its exception. */
  void takeOutcome() {
    tell(() -> {
      try {
        Object outcome = call.orElseThrow().get();
        if (catches) {
          call = Optional.empty();
        } else if (outcome instanceof SyncResult result) {
          result.orThrow();
        } else if (outcome instanceof Gathered<?> gathered && !gathered.success()) {
          throw new GatherFailedException(gathered, "");
        }
      } catch (ExecutionException e) {
        throw e.getCause() instanceof Exception cause ? cause : e;
      }
      call = Optional.empty();
    });
  }

  void sendHeartbeat() {
    means().holder().registry().heartbeat(name());
  }

  void finish() {
    orders.add(RETURN);
    await(ended);
  }

  void fail() {
    tell(() -> {
      throw new IOException(ERROR);
    });
  }

  void stop() {
    begun.join().interrupt();
    await(ended);
  }

  private void tell(Order order) {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    orders.add(() -> {
      order.run();
      done.complete(true);
    });
    await(CompletableFuture.anyOf(done, ended));
  }

  private static void await(CompletableFuture<?> event) {
    event.copy().orTimeout(1, TimeUnit.MINUTES).join();
  }
}
