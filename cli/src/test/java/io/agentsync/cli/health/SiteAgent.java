package io.agentsync.cli.health;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.Phases;
import io.agentsync.SynchronizedAgent;
import io.agentsync.SynchronizedAgentRegistry;
import io.agentsync.cli.runner.CommandRegistration;
import io.agentsync.cli.runner.StopSignal;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.internal.command.CommandFailure;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.Moment;
import io.agentsync.model.SyncFailedException;
import io.agentsync.model.SyncResult;
import io.agentsync.model.TimeSource;
import io.agentsync.model.WorkerFailure;
import io.agentsync.model.text.Scope;
import io.agentsync.testing.AgentThreads;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One process of a {@link Site}, played by a thread with a session of its own. It ends through the
 * product's own code, and {@link RealEndingsTest} compares what that records with real processes.
 */
final class SiteAgent {
  /** How an agent is written. */
  enum Kind {
    /** A subclass of {@code SynchronizedAgent}. */
    CLASSES,
    /** {@code agent(...).run(...)}. */
    BLOCKS,
    /** A command under {@code phases} if it is a member, and otherwise under {@code exec}. */
    COMMANDS
  }

  private interface Order {
    void run() throws Exception;
  }

  private static final Order RETURN = () -> {};

  private final String name;
  private final Kind kind;
  private final boolean isMember;
  private final List<String> guestAt;
  private final TimeSource time;
  private final StopSignal signal;
  private final AtomicBoolean killed = new AtomicBoolean();
  private final AgentSynchronizer root;
  private final AgentSynchronizer sync;
  private final Thread thread;
  private final BlockingQueue<Order> orders = new LinkedBlockingQueue<>();

  /** Starting counts as the first order. */
  private final AtomicInteger unfinished = new AtomicInteger(1);

  private volatile @Nullable Phases phases;
  private volatile @Nullable CommandRegistration exec;
  private volatile @Nullable Exception unexpected;
  private volatile boolean hasStarted;
  private volatile boolean ending;
  private volatile boolean stuck;
  private volatile boolean wasInterrupted;
  private BiConsumer<String, Duration> announce = (action, expected) -> {};
  private Consumer<String> report = action -> {};

  /**
   * Starts an agent.
   *
   * @param guestAt the phases to join as a guest; empty for any other agent
   * @param store opens the store, given whether the process has been killed
   */
  SiteAgent(
      String name,
      Kind kind,
      boolean isMember,
      List<String> guestAt,
      Scope scope,
      TimeSource time,
      Function<AtomicBoolean, AgentSynchronizer> store) {
    this.name = name;
    this.kind = kind;
    this.isMember = isMember || !guestAt.isEmpty();
    this.guestAt = guestAt;
    this.time = time;
    this.signal = new StopSignal(time);
    this.root = store.apply(killed);
    this.sync = InternalAccess.in(root, scope);
    thread = AgentThreads.of(name).unstarted(this::live);
    thread.setDaemon(true);
    thread.start();
  }

  private void live() {
    try (root) {
      if (kind == Kind.BLOCKS) {
        sync.agent(name).run(this::runBlock);
      } else if (kind == Kind.CLASSES || isMember) {
        new Subclass().execute();
      } else {
        runUnderExec();
      }
    } catch (Exception e) {
      if (!ending && !(e instanceof SyncFailedException)) {
        unexpected = e;
      }
    }
  }

  private void runBlock(Agent me) throws Exception {
    announce = me::doing;
    report = me::doing;
    if (!guestAt.isEmpty()) {
      enter(me.joinPhasesAsGuest(guestAt.toArray(String[]::new)));
    } else if (isMember) {
      enter(me.joinPhases(Set.copyOf(Site.TEAM), Site.PHASES.toArray(String[]::new)));
    }
    followOrders();
  }

  /** The subcommand {@code phases} is such a subclass too. */
  private final class Subclass extends SynchronizedAgent {
    Subclass() {
      super(SiteAgent.this.name, sync);
    }

    @Override
    protected Set<String> syncCapabilities() {
      return guestAt.isEmpty() ? Set.of() : Set.of("help");
    }

    @Override
    protected boolean validateConfig() {
      return true;
    }

    @Override
    protected Map<String, Object> run() throws Exception {
      announce = this::reportDoing;
      report = this::reportDoing;
      if (!guestAt.isEmpty()) {
        enter(joinPhasesAsGuest(guestAt.toArray(String[]::new)));
      } else if (isMember) {
        enter(joinPhases(Set.copyOf(Site.TEAM), Site.PHASES.toArray(String[]::new)));
      }
      followOrders();
      return Map.of();
    }
  }

  private void enter(Phases position) {
    phases = position;
    if (kind == Kind.COMMANDS) {
      report.accept(position.toString());
    }
  }

  private void runUnderExec() throws Exception {
    SynchronizedAgentRegistry registry = sync.registry();
    announce = (action, time) -> registry.updateAgentStatus(name, AgentStatus.ACTIVE, action, time);
    report = action -> registry.updateAgentStatus(name, AgentStatus.ACTIVE, action);
    InternalAccess.admin(sync).commands().actAsExec();
    Process command =
        registry.startAgent(name, "", new ProcessBuilder("sh", "-c", "read c; exit $c"));
    try {
      CommandRegistration registration = new CommandRegistration(sync, name, false);
      exec = registration;
      ErrorDetail printed = follow(command);
      command.waitFor();
      registration.recordExit(
          command,
          time.now(),
          signal,
          code -> sync.run().isPresent() ? printed : ErrorDetail.STDERR_NOT_KEPT);
    } finally {
      command.destroyForcibly();
    }
  }

  /**
   * Follows the orders, makes the command end as they do, and returns what it would have printed.
   */
  private ErrorDetail follow(Process command) throws Exception {
    int code = 0;
    ErrorDetail printed = ErrorDetail.NONE;
    try {
      followOrders();
    } catch (InterruptedException e) {
      command.toHandle().destroy();
      return printed;
    } catch (CommandFailure e) {
      code = e.failure().exitCode().orElseThrow();
      printed = e.detail();
    } catch (SyncFailedException e) {
      code = 1;
    }
    command.getOutputStream().write((code + "\n").getBytes(StandardCharsets.UTF_8));
    command.getOutputStream().close();
    return printed;
  }

  private void followOrders() throws Exception {
    unfinished.decrementAndGet();
    hasStarted = true;
    for (Order next = nextOrder(); next != RETURN; next = nextOrder()) {
      next.run();
      if (isGuest() && !phases().members().contains(name)) {
        return;
      }
      unfinished.decrementAndGet();
    }
  }

  private Order nextOrder() throws InterruptedException {
    try {
      return orders.take();
    } catch (InterruptedException e) {
      if (!stuck || wasInterrupted) {
        throw e;
      }
      wasInterrupted = true;
      return nextOrder();
    }
  }

  private void order(Order order) {
    unfinished.incrementAndGet();
    orders.add(order);
  }

  /** Arrives at the team's phase with {@link Site#payload}, or else at the plain barrier. */
  void arrive() {
    if (!isBusy()) {
      order(isMember ? this::advance : this::meet);
    }
  }

  private void advance() throws InterruptedException {
    Phases team = phases();
    team.advanceWith(Site.payload(name, team.current(), team.round()));
    enter(team);
  }

  /** In a job, a restarted agent first gets the outcomes of all earlier meetings. */
  private void meet() throws InterruptedException {
    SyncResult result;
    do {
      result = sync.meet(Site.BARRIER, name, Set.copyOf(Site.TEAM));
    } while (result.late());
    if (!result.success()) {
      throw new SyncFailedException(result);
    }
  }

  /** Ends a dropped guest as its next call would, or lets it learn of the drop and stay. */
  void noticeDrop(boolean stays) throws Exception {
    if (stays) {
      SituationMaker.until("the guest is told of its drop", () -> wasInterrupted);
    } else {
      order(this::advance);
      thread.join();
    }
  }

  boolean isStuck() {
    return stuck;
  }

  void hang(boolean ignoresInterrupt) {
    stuck = ignoresInterrupt;
    ending = true;
  }

  void announce(Duration expected) {
    order(() -> announce.accept("a step", expected));
  }

  void report(String action) {
    order(() -> report.accept(action));
  }

  void finish() throws InterruptedException {
    order(RETURN);
    thread.join();
  }

  void fail(String error) throws InterruptedException {
    end(
        kind == Kind.COMMANDS
            ? exited(1, ErrorDetail.ofStderr(error, Optional.of(error)))
            : new IllegalStateException(error));
  }

  /** Makes its command exit without printing anything. */
  void exit(int code) throws InterruptedException {
    end(exited(code, ErrorDetail.NONE));
  }

  private static CommandFailure exited(int code, ErrorDetail printed) {
    return new CommandFailure(
        WorkerFailure.exited(code, "exited with code " + code), printed, Optional.empty());
  }

  private void end(Exception thrown) throws InterruptedException {
    ending = true;
    order(() -> {
      throw thrown;
    });
    thread.join();
  }

  /** Sends {@code exec} a signal, such as {@code TERM}, which its command does not obey yet. */
  void receive(String signalName) {
    signal.note(signalName);
  }

  /**
   * After SIGTERM, the library's shutdown hook closes a JVM's agents. The tool stops its command.
   */
  void stop() throws InterruptedException {
    ending = true;
    receive("TERM");
    if (kind != Kind.COMMANDS) {
      root.close();
    }
    thread.interrupt();
    thread.join();
  }

  void kill() throws InterruptedException {
    ending = true;
    killed.set(true);
    thread.interrupt();
    thread.join();
  }

  Phases phases() {
    return Objects.requireNonNull(phases);
  }

  boolean isRunning() {
    if (unexpected != null) {
      throw new AssertionError(name + " has ended with " + unexpected, unexpected);
    }
    return thread.isAlive();
  }

  boolean isBusy() {
    return isRunning() && !isApplicant() && unfinished.get() > 0;
  }

  boolean isApplicant() {
    return !guestAt.isEmpty() && !hasStarted;
  }

  boolean isGuest() {
    return !guestAt.isEmpty() && hasStarted;
  }

  List<String> guestAt() {
    return guestAt;
  }

  /** Lets the agent check its wait, and returns whether it is still waiting. */
  boolean poll() throws InterruptedException {
    return SwitchedEngine.poll(root.location());
  }

  void beat(Moment now, Optional<String> waitsAt) {
    CommandRegistration command = exec;
    if (command == null) {
      SwitchedEngine.beat(root.location(), name, now, waitsAt);
    } else {
      command.sendHeartbeat();
    }
  }
}
