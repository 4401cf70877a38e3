package io.agentsync.cli.jobs;

import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.Gathering;
import io.agentsync.InternalAccess;
import io.agentsync.SynchronizerBuilder;
import io.agentsync.cli.testing.SituationClock;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.SituationStep;
import io.agentsync.cli.testing.Tool;
import io.agentsync.internal.view.SyncSpaces;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Liveness;
import io.agentsync.model.SyncStatus;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Plays the steps of jobs and runs with real agents, in one JVM and with a clock that stands still.
 * The top of {@code job-endings.txt} lists the steps. After each step, every agent is at rest.
 */
final class JobScript implements AutoCloseable {

  private final Path directory;
  private final SituationClock clock = new SituationClock();
  private final Map<Member, ScriptedAgent> agents = new LinkedHashMap<>();
  private final Map<ScriptedAgent, Wait> waits = new LinkedHashMap<>();
  private final Map<ScriptedAgent, String> fanOutWorkers = new LinkedHashMap<>();
  private final List<String> refusals = new ArrayList<>();
  private final AtomicInteger paths = new AtomicInteger();
  private final Outage outage = new Outage();
  private int restarts;

  /** The process of all Java agents, which outlives their failures as a service does. */
  private AgentSynchronizer service;

  private record Member(Scope scope, String name) {}

  private record Wait(Scope scope, String id, boolean gather, String waiter, Instant deadline) {}

  JobScript(Path directory) {
    this.directory = directory;
    this.service = openService();
    // The first writer decides that the store is not flushed to disk.
    service.beginAnew("anyone");
  }

  /** Returns the store, which is at another path after each kill. */
  Path store() {
    return directory.resolve("store" + restarts);
  }

  Tool tool() {
    return toolRemembering("state");
  }

  /** Returns the tool, with the state of its mail in a directory of this name. */
  Tool toolRemembering(String state) {
    return toolCachingIn(Path.of("/dev/null"), state);
  }

  Tool toolCachingIn(Path cache, String state) {
    return Tool.in(
            Map.of(
                "XDG_CACHE_HOME",
                cache.toString(),
                "AGENT_SYNC_STORE",
                store().toString(),
                "XDG_STATE_HOME",
                directory.resolve(state).toString()))
        .by(clock);
  }

  AgentSynchronizer service() {
    return service;
  }

  /** Returns the steps that the tool has refused, with its messages. */
  List<String> refusals() {
    return refusals;
  }

  boolean isRunning(Scope scope, String name) {
    ScriptedAgent agent = agents.get(new Member(scope, name));
    return agent != null && agent.isRunning();
  }

  /** Returns the name under which a running agent is known in the store. */
  String nameOf(Scope scope, String name) {
    return agent(scope, name).name();
  }

  boolean isWaiting(Scope scope, String name) {
    return isRunning(scope, name) && agent(scope, name).call().isPresent();
  }

  void take(Scope scope, String line) throws Exception {
    SituationStep step = SituationStep.parse(line).get(0);
    clock.pass(Duration.ofMillis(10));
    switch (step.word(0)) {
      case "block", "subclass", "exec", "unregistered", "java", "shell" ->
          agents.put(new Member(scope, step.word(1)), start(scope, step));
      case "later" -> {
        clock.pass(duration(step.word(1)));
        if (outage.isOver()) {
          running().forEach(ScriptedAgent::sendHeartbeat);
          // A session writes its heartbeats in the background.
          SituationMaker.until("the heartbeats are written", this::haveAllBeenHeard);
        }
      }
      case "outage" -> outage.begin();
      case "recovery" -> {
        outage.end();
        SituationMaker.until("the delayed writes have landed", () -> hasCaughtUp(scope));
      }
      case "kill" -> kill();
      case "mail" -> tool().run("stats", "--check", "--changes");
      case "shutdown" -> {
        close();
        service = openService();
      }
      case "poll" -> poll(scope, step);
      case "declare" ->
          InternalAccess.in(service, scope)
              .createSyncPoint(step.word(1), Set.copyOf(names(step.word(2))));
      case "cleanup" -> run(step.arguments());
      case "deliver",
          "gather",
          "arrive",
          "withdraw",
          "excuse",
          "abort",
          "force",
          "reopen",
          "resume",
          "redo",
          "cancel" ->
          run(Tool.plus(step.arguments(), scope.arguments().toArray(String[]::new)));
      default -> order(scope, step);
    }
    if (outage.isOver()) {
      settle();
    } else {
      settleInOutage();
    }
  }

  /** Returns whether the store knows about all agents and waits that have ended. */
  private boolean hasCaughtUp(Scope scope) {
    AgentSynchronizer sync = InternalAccess.in(service, scope);
    Set<String> alive = new HashSet<>();
    running().forEach(it -> alive.add(it.name()));
    for (Map.Entry<ScriptedAgent, Wait> wait : waits.entrySet()) {
      if (!isAnswered(wait.getKey())) {
        alive.add(wait.getValue().waiter());
      } else if (isRecorded(wait.getValue())) {
        return false;
      }
    }
    return sync.registry().agents().stream().allMatch(it -> alive.contains(it.agentId()))
        && fanOutWorkers.entrySet().stream()
            .filter(it -> it.getKey().hasReturned())
            .allMatch(it -> hasDelivered(scope, it.getValue(), it.getKey().name()));
  }

  /** Lets the waits fail whose deadlines have passed. */
  private void settleInOutage() throws Exception {
    for (ScriptedAgent agent : running()) {
      Wait wait = waits.get(agent);
      if (wait != null && clock.now().wall().isAfter(wait.deadline())) {
        SituationMaker.until("the wait fails", () -> isAnswered(agent));
      }
      if (agent.call().filter(CompletableFuture::isDone).isPresent()) {
        agent.takeOutcome();
      }
    }
  }

  private boolean haveAllBeenHeard() {
    return agents.keySet().stream()
        .filter(it -> isRunning(it.scope(), it.name()))
        .map(it ->
            InternalAccess.in(service, it.scope())
                .registry()
                .getAgent(nameOf(it.scope(), it.name())))
        .flatMap(Optional::stream)
        .noneMatch(it -> it.liveness() == Liveness.SUSPECT);
  }

  private ScriptedAgent start(Scope scope, SituationStep step) {
    String name = step.word(1);
    boolean waits = step.words().contains("waits");
    return switch (step.word(0)) {
      case "block" ->
          ScriptedAgent.block(InternalAccess.in(service, scope), name, step.option("for"));
      case "subclass" ->
          ScriptedAgent.subclass(InternalAccess.in(service, scope), name, step.option("for"));
      case "exec" -> ScriptedAgent.exec(() -> open(scope), name, step.option("for"));
      case "java" -> ScriptedAgent.resume(service, scope.job().orElseThrow(), waits);
      case "shell" -> ScriptedAgent.script(() -> open(scope), scope.job().orElseThrow(), waits);
      default -> ScriptedAgent.unregistered(() -> open(scope), name);
    };
  }

  private void order(Scope scope, SituationStep step) throws Exception {
    ScriptedAgent agent = agent(scope, step.word(0));
    if (step.word(1).equals("begins")) {
      agent.awaitBeginning();
      return;
    }
    if (!agent.isRunning()) {
      throw new IllegalStateException("the agent is not running: " + step);
    }
    switch (step.word(1)) {
      case "returns" -> agent.finish();
      case "catches" -> agent.catchFailures();
      case "throws" -> agent.fail();
      case "stops" -> agent.stop();
      case "meets" ->
          beginWait(
              agent,
              new Wait(scope, step.word(2), false, agent.name(), deadline(step)),
              () -> agent.meet(step.word(2), Set.copyOf(names(step.word(3)))));
      case "gathers" ->
          beginWait(
              agent,
              new Wait(scope, step.word(2), true, agent.name(), deadline(step)),
              () -> planned(agent.gathering(step.word(2)), step, 3).awaitAsync());
      case "fans-out" -> fanOut(scope, agent, step);
      default -> throw new IllegalArgumentException("unknown step: " + step);
    }
    if (step.words().contains("onResult-throws")) {
      waits.remove(agent);
    }
    String gather = fanOutWorkers.get(agent);
    if (gather != null && !agent.isRunning() && outage.isOver()) {
      SituationMaker.until("the worker delivers", () -> hasDelivered(scope, gather, agent.name()));
    }
  }

  private static Gathering<Object> planned(Gathering<Object> gather, SituationStep step, int at) {
    Gathering<Object> plan = gather.from(names(step.word(at))).within(timeout(step));
    plan = step.option("min").map(Integer::parseInt).map(plan::atLeast).orElse(plan);
    return step.words().contains("onResult-throws") ? plan.onResult(JobScript::refuse) : plan;
  }

  private static Duration timeout(SituationStep step) {
    return step.option("within").map(JobScript::duration).orElse(ScriptedAgent.LONG_WAIT);
  }

  private Instant deadline(SituationStep step) {
    return clock.now().wallAfter(timeout(step));
  }

  private static Duration duration(String text) {
    return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
  }

  private static void refuse(String worker, Object result) {
    throw new IllegalStateException(ScriptedAgent.ERROR);
  }

  private void fanOut(Scope scope, ScriptedAgent lead, SituationStep step) throws Exception {
    String id = step.word(2);
    Map<String, ScriptedAgent> team = new LinkedHashMap<>();
    names(step.word(3)).forEach(name -> team.put(name, new ScriptedAgent()));
    AgentSynchronizer sync = InternalAccess.in(service, scope);
    FanOut<String, Object> all =
        service
            .job(scope.run().orElseThrow())
            .fanOut(
                id,
                team.keySet(),
                Object.class,
                (me, name) -> Objects.requireNonNull(team.get(name)).workAs(me, sync));
    FanOut<String, Object> plan =
        step.option("min").map(Integer::parseInt).map(all::atLeast).orElse(all);
    beginWait(
        lead,
        new Wait(scope, id, true, id + "-lead", deadline(step)),
        () -> plan.within(timeout(step)).awaitAsync());
    if (!outage.isOver()) {
      return;
    }
    SituationMaker.until(
        "the workers run",
        () ->
            team.values().stream().filter(ScriptedAgent::isRunning).count()
                    + gather(scope, id).succeeded().size()
                == team.size());
    team.forEach((name, worker) -> {
      agents.put(new Member(scope, name), worker);
      fanOutWorkers.put(worker, id);
    });
  }

  private boolean hasDelivered(Scope scope, String id, String worker) {
    GatherStatus status = gather(scope, id);
    return status.succeeded().contains(worker) || status.failures().containsKey(worker);
  }

  private GatherStatus gather(Scope scope, String id) {
    return InternalAccess.in(service, scope).gathers().status(id).orElseThrow();
  }

  /** Sets a gather's plan and deadline, as a lead does that will come back later. */
  private void poll(Scope scope, SituationStep step) throws InterruptedException {
    try (AgentSynchronizer own = open(scope)) {
      planned(own.gathers().gather(step.word(1), "poller", Object.class), step, 2)
          .poll(Duration.ofMillis(1));
    } catch (AgentSyncException e) {
      refusals.add(step + ": " + e.getMessage());
    }
  }

  private void beginWait(ScriptedAgent agent, Wait wait, Supplier<CompletableFuture<?>> call)
      throws Exception {
    long before = arrivals(wait);
    agent.beginWait(call);
    SituationMaker.until("the agent arrives", () -> isAnswered(agent) || arrivals(wait) > before);
    if (outage.isOver()) {
      waits.put(agent, wait);
    }
  }

  private static boolean isAnswered(ScriptedAgent agent) {
    return agent.call().map(CompletableFuture::isDone).orElse(true);
  }

  private long arrivals(Wait wait) throws IOException {
    Space space =
        wait.gather() ? SyncSpaces.gathers(wait.scope()) : SyncSpaces.syncPoints(wait.scope());
    Path journal = store().resolve(space.journal(wait.id()) + ".jsonl");
    return (Files.exists(journal) ? Files.readString(journal) : "")
        .lines()
        .filter(line -> line.matches(".*\"kind\":\"(arrive|gather)\".*"))
        .count();
  }

  /** Lets each agent whose wait is over take the outcome, which may end the agent. */
  private void settle() throws Exception {
    for (ScriptedAgent agent : running()) {
      Wait wait = waits.get(agent);
      SituationMaker.until(
          "the wait ends", () -> isAnswered(agent) || (wait != null && continues(wait)));
      if (agent.call().filter(CompletableFuture::isDone).isPresent()) {
        agent.takeOutcome();
      }
    }
  }

  private boolean continues(Wait wait) throws InterruptedException {
    AgentSynchronizer sync = InternalAccess.in(service, wait.scope());
    Optional<GatherStatus> gather = sync.gathers().status(wait.id());
    SyncStatus point = gather.isPresent() ? gather.get().point() : sync.getSyncStatus(wait.id());
    if (point.open() && point.deadline().filter(clock.now().wall()::isAfter).isPresent()) {
      // Saves the second after which the waiting agent would read the clock by itself.
      sync.awaitSyncPoint(wait.id(), point.generation(), Duration.ofMillis(1));
      return false;
    }
    return isRecorded(wait);
  }

  private boolean isRecorded(Wait wait) {
    AgentSynchronizer sync = InternalAccess.in(service, wait.scope());
    Optional<GatherStatus> gather = sync.gathers().status(wait.id());
    SyncStatus point = gather.isPresent() ? gather.get().point() : sync.getSyncStatus(wait.id());
    return point.open()
        && gather.map(GatherStatus::leads).orElse(point.arrived()).contains(wait.waiter());
  }

  /**
   * Continues with a copy of the store, which is what SIGKILL for every process would have left: it
   * has nothing that the agents write as they end, and no process holds the locks of its sessions.
   */
  private void kill() throws IOException {
    Path copy = directory.resolve("store" + (restarts + 1));
    try (Stream<Path> files = Files.walk(store())) {
      for (Path file : files.toList()) {
        if (Files.isDirectory(file) || Files.isRegularFile(file)) {
          Files.copy(file, copy.resolve(store().relativize(file)));
        }
      }
    }
    close();
    restarts++;
    service = openService();
  }

  private void run(String[] words) {
    Tool.Ran ran = tool().run(words);
    if (ran.code() > 1) {
      refusals.add(String.join(" ", words) + ": " + ran.err());
    }
  }

  private ScriptedAgent agent(Scope scope, String name) {
    return Objects.requireNonNull(agents.get(new Member(scope, name)), name);
  }

  private List<ScriptedAgent> running() {
    return agents.values().stream().filter(ScriptedAgent::isRunning).toList();
  }

  private static List<String> names(String list) {
    return List.of(list.split(",", -1));
  }

  /** Synchronizers with the same path would share a session, unlike real processes. */
  private Path anotherPath() {
    try {
      Files.createDirectories(directory);
      return Files.createSymbolicLink(directory.resolve("p" + paths.incrementAndGet()), directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private AgentSynchronizer openService() {
    return outage.open(
        anotherPath().resolve(store().getFileName()),
        AgentSynchronizer.builder().environment(Map.of()).sampling(false).time(clock));
  }

  private AgentSynchronizer open(Scope scope) {
    SynchronizerBuilder builder =
        AgentSynchronizer.builder()
            .environment(Map.of())
            .store(anotherPath().resolve(store().getFileName()))
            .durability(Durability.PROCESS)
            .sampling(false)
            .time(clock);
    scope.run().ifPresent(scope.isJob() ? builder::job : builder::run);
    return builder.build();
  }

  @Override
  public void close() {
    outage.end();
    running().forEach(ScriptedAgent::stop);
    service.close();
  }
}
