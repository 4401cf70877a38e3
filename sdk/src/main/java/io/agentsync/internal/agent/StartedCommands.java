package io.agentsync.internal.agent;

import io.agentsync.internal.clock.StoreClock;
import io.agentsync.internal.command.SampledCommand;
import io.agentsync.internal.delivery.Courier;
import io.agentsync.internal.follow.ActivityLog;
import io.agentsync.internal.follow.ActivityReader;
import io.agentsync.internal.follow.AgentJournals;
import io.agentsync.internal.follow.AgentReader;
import io.agentsync.internal.machine.ProcessProbe;
import io.agentsync.internal.machine.ProcessTable;
import io.agentsync.internal.machine.ProcessUsage;
import io.agentsync.internal.registry.ActivityRecord.Printed;
import io.agentsync.internal.registry.ActivitySample;
import io.agentsync.internal.registry.AgentFailure;
import io.agentsync.internal.registry.AgentProcess;
import io.agentsync.internal.registry.Assignment;
import io.agentsync.internal.registry.Profile;
import io.agentsync.internal.registry.Registration;
import io.agentsync.internal.sampling.CommandSampler;
import io.agentsync.internal.sampling.Survivors;
import io.agentsync.internal.session.StoreHandle;
import io.agentsync.internal.synchronizer.EnvironmentVariables;
import io.agentsync.internal.view.StoreView;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.AgentActivity;
import io.agentsync.model.AgentConflictException;
import io.agentsync.model.Delivery;
import io.agentsync.model.ErrorDetail;
import io.agentsync.model.InternalModel;
import io.agentsync.model.Names;
import io.agentsync.model.TimeSource;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Starts commands as agents, samples them, records how they end, and follows the processes that
 * they leave running.
 */
public final class StartedCommands {

  private static final String AGENT_VARIABLE = "AGENT_SYNC_AGENT";

  private final JournalStore store;
  private final StoreHandle handle;
  private final TimeSource time;
  private final Map<Process, Command> commands;
  private final Scope scope;

  /**
   * A command that was started.
   *
   * @param marks the variables by which its descendants can be recognized
   * @param started the earliest time at which a descendant can have started
   */
  private record Command(
      JournalName agent,
      Registered target,
      CommandSampler sampler,
      Set<String> marks,
      long started) {
    Optional<ProcessUsage> survivor() {
      return Survivors.find(ProcessProbe.ofPlatform(), sampler.lastSeen(), marks, started);
    }
  }

  public StartedCommands(JournalStore store, StoreHandle handle, TimeSource time) {
    this(store, handle, time, handle.scope(), Collections.synchronizedMap(new WeakHashMap<>()));
  }

  private StartedCommands(
      JournalStore store,
      StoreHandle handle,
      TimeSource time,
      Scope scope,
      Map<Process, Command> commands) {
    this.scope = scope;
    this.commands = commands;
    this.store = store;
    this.handle = handle;
    this.time = time;
  }

  /** Returns a view that starts its commands as the agents of another scope. */
  public StartedCommands in(Scope other) {
    return new StartedCommands(store, handle, time, other, commands);
  }

  /**
   * Promises that this synchronizer stays open until it has recorded the end of each command that
   * it starts, and that the caller sends a heartbeat for each of them every 10 seconds. Its session
   * then stands in for those commands where they cannot be seen.
   */
  public void actAsExec() {
    handle.actAsExec();
  }

  public Process start(String name, Profile profile, ProcessBuilder builder) throws IOException {
    JournalName agent = AgentJournals.of(scope, name);
    scope.job().ifPresent(handle.session().jobs()::enter);
    return follow(
        agent, handle.session().agents().unheld().start(agent, profile, builder, exec()), builder);
  }

  /** On a server, a session can expire while its process is running, so its end proves nothing. */
  private Optional<AgentProcess.Exec> exec() {
    return handle.isExec() && store.onOneMachine()
        ? Optional.of(new AgentProcess.Exec(handle.session().id(), ProcessTable.isFirst()))
        : Optional.empty();
  }

  /** See {@code Gathers.supervise}. The courier records the worker's start. */
  public Process supervise(
      Courier courier,
      String role,
      Collection<String> capabilities,
      ProcessBuilder builder,
      Consumer<Delivery> started)
      throws IOException {
    InternalModel.require("started", started);
    // A registration would renew a past job, even if the command is then not run (JOB-8).
    boolean startsFirst = courier.isInPastJob();
    if (startsFirst) {
      started.accept(courier.startSupervised());
    }
    Profile profile =
        Leases.profile(role, capabilities, Map.of())
            .assigned(Optional.of(new Assignment(scope.run(), Optional.of(courier.gatherId()))));
    InternalModel.require("command", builder);
    JournalName agent = AgentJournals.of(scope, courier.worker());
    Optional<AgentProcess> self = ProcessTable.describe(ProcessHandle.current().pid());
    handle.session().agents().held().hold(agent, self, profile::or);
    if (!startsFirst) {
      started.accept(courier.startSupervised());
    }
    return follow(agent, builder.start(), builder);
  }

  private Process follow(JournalName agent, Process process, ProcessBuilder builder) {
    ProcessProbe probe = ProcessProbe.ofPlatform();
    Registered target = new Registered(agent);
    CommandSampler sampler = new CommandSampler(probe, process.pid(), time, target);
    // A launcher may have exited already.
    long started =
        probe
            .usage(process.pid())
            .or(() -> probe.usage(ProcessHandle.current().pid()))
            .map(ProcessUsage::started)
            .orElse(Long.MAX_VALUE);
    commands.put(process, new Command(agent, target, sampler, marks(agent, builder), started));
    if (handle.sampling()) {
      sampler.start(() -> process.isAlive() && handle.present().isPresent());
    }
    return process;
  }

  /**
   * Returns the variables that name the agent, its store and its job, if the command has been given
   * the first two.
   */
  private static Set<String> marks(JournalName agent, ProcessBuilder builder) {
    Map<String, String> variables = builder.environment();
    Set<String> marks = new HashSet<>();
    if (agent.id().equals(variables.get(AGENT_VARIABLE))
        && variables.containsKey(EnvironmentVariables.STORE)) {
      marks.add(AGENT_VARIABLE + "=" + agent.id());
      marks.add(
          EnvironmentVariables.JOB + "=" + variables.getOrDefault(EnvironmentVariables.JOB, ""));
      marks.add(EnvironmentVariables.STORE + "=" + variables.get(EnvironmentVariables.STORE));
    }
    return marks;
  }

  /**
   * Samples the command of an agent that this process holds, until the command has ended. The
   * agent's own thread only waits for its commands, and is no longer sampled.
   *
   * @param stopping whether a signal is stopping the command, after which its last sample is kept
   */
  public SampledCommand sample(String agent, Process command, BooleanSupplier stopping) {
    JournalName journal = AgentJournals.of(scope, agent);
    handle.present().ifPresent(it -> it.agents().activity().stopSampling(journal));
    return new SampledCommand(handle, StoreClock.forReaders(time), journal, command, stopping);
  }

  /** Returns whether this process samples its agents when they stop making progress. */
  public boolean sampling() {
    return handle.sampling();
  }

  /** Stores the standard error of a running command, and returns whether that succeeded. */
  public boolean recordStderr(Process process, ErrorDetail detail) {
    Command command = commands.get(process);
    if (command == null || command.target().lastHeartbeat().isEmpty()) {
      return false;
    }
    return handle
        .session()
        .activityLog()
        .append(
            command.agent(),
            new Printed(command.target().since.orElseThrow(), time.now().wall(), detail));
  }

  /** Returns whether an agent is a command whose clean stop has been recorded. */
  public boolean hasStopped(String agent) {
    return agents().registration(agent).filter(Registration::stopped).isPresent();
  }

  /** Records the exit code of an agent's command that has obeyed a request to stop. */
  public void recordStop(String agent, int exitCode, ErrorDetail detail) {
    handle
        .session()
        .agents()
        .updates()
        .commandStopped(AgentJournals.of(scope, agent), AgentFailure.exitAction(exitCode), detail);
  }

  /**
   * Records that an agent's command has failed, as {@code sync-diag exec} does. The agent's status
   * becomes {@code ERROR}.
   *
   * @return false if the agent is not registered
   */
  public boolean recordExit(String agent, int exitCode, ErrorDetail detail) {
    return agents().info(Names.require("agent ID", agent)).isPresent()
        && handle
            .session()
            .agents()
            .updates()
            .fail(AgentJournals.of(scope, agent), AgentFailure.exitAction(exitCode), detail);
  }

  private AgentReader agents() {
    return new AgentReader(store, StoreClock.forReaders(time), scope);
  }

  /**
   * Hands an agent over to a process that its command has left running, as a launcher does. The
   * agent is then alive until that process ends, and counts as deregistered afterwards. Any other
   * process may register the name in the meantime. If the command failed, the agent stays dead, and
   * the surviving process is only named in its activity.
   *
   * <p>This works on Linux only. It finds the descendants that were running when the command was
   * last sampled, and those that inherited the variables {@code AGENT_SYNC_AGENT} and {@code
   * AGENT_SYNC_STORE} from the command. Well-known daemons, such as {@code ssh-agent}, are ignored.
   *
   * @param process a process from {@code startAgent} or {@link #supervise} that has exited
   * @return whether the agent was handed over
   * @throws AgentConflictException if another process has registered the agent since
   */
  public boolean handOver(Process process) {
    Command command = process.isAlive() ? null : commands.remove(process);
    if (command != null && process.exitValue() != 0) {
      handle.session().agents().unheld().recordEndOfProcess(command.agent());
    }
    // The kernel is about to kill all survivors of an exec that is the first process.
    if (command == null || (handle.isExec() && ProcessTable.isFirst())) {
      return false;
    }
    ProcessUsage survivor = command.survivor().orElse(null);
    if (survivor == null) {
      return false;
    }
    // As a starter, its end does not prove the agent dead.
    Optional<AgentProcess> heir =
        ProcessTable.describe(survivor.pid())
            .filter(any -> process.exitValue() == 0)
            .map(AgentProcess::asStarter);
    Registered target = command.target();
    if (heir.isPresent()) {
      handle.session().agents().unheld().register(command.agent(), heir, Profile::detached);
      target = new Registered(command.agent());
    }
    if (handle.sampling() && target.lastHeartbeat().isPresent()) {
      target.write(Survivors.sample(survivor, time.now()));
    }
    return heir.isPresent();
  }

  /** The registration of a command, until another process or a Java agent takes it over. */
  private final class Registered implements CommandSampler.Target {
    private final JournalName agent;
    private volatile Optional<Instant> since = Optional.empty();

    Registered(JournalName agent) {
      this.agent = agent;
    }

    @Override
    public Optional<Instant> lastHeartbeat() {
      Optional<Registration> held =
          AgentJournals.read(StoreView.of(store), agent)
              .registration()
              .filter(it -> it.session().isEmpty() || it.process().isPresent());
      Optional<Instant> first = since.or(() -> held.map(it -> it.since().wall()));
      since = first;
      return held.filter(it -> first.equals(Optional.of(it.since().wall())))
          .map(it -> it.lastSeen().wall());
    }

    @Override
    public boolean hasSample() {
      return new ActivityReader(store, time, SyncSpaces.scopeOf(agent.space()))
          .read(agent.id())
          .flatMap(AgentActivity::processes)
          .isPresent();
    }

    @Override
    public void write(ActivitySample sample) {
      ActivityLog log = handle.session().activityLog();
      since.ifPresent(registeredAt -> log.write(agent, registeredAt, sample));
      // The sampler decides what is repeated.
      log.forget(agent);
    }
  }
}
