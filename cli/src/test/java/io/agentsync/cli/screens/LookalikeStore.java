package io.agentsync.cli.screens;

import static io.agentsync.cli.testing.SituationMaker.until;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.FanOut;
import io.agentsync.InternalAccess;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.SituationClock;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.GatherStatus;
import io.agentsync.model.Gathered;
import io.agentsync.model.text.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Runs jobs in which users write {@link LookalikeTexts} wherever they can. Each job has the step
 * {@code plan} and the fan-out {@code orders}, and is named after what happens to that fan-out.
 */
final class LookalikeStore implements AutoCloseable {

  static final String STAGE = "orders";
  static final List<String> JOBS =
      List.of("late-job", "excused-job", "forced-job", "aborted-job", "canceled-job", "open-job");

  private static final Duration SHORT = Duration.ofSeconds(10);
  private static final Duration LONG = Duration.ofHours(1);

  private final Path store;
  private final SituationClock clock;
  private final LookalikeTexts texts;
  private final AgentSynchronizer service;
  private final ExecutorService programs = Executors.newCachedThreadPool();
  private final List<Run> runs = new ArrayList<>();
  private final List<String> messages = new ArrayList<>();
  private final Set<String> workers = ConcurrentHashMap.newKeySet();

  /** What a worker does. One that hangs waits until its run is released. */
  private enum Role {
    SUCCEEDS,
    THROWS,
    THROWS_ANOTHER,
    HANGS,
    HANGS_TOO
  }

  LookalikeStore(Path store, SituationClock clock, LookalikeTexts texts) {
    this.store = store;
    this.clock = clock;
    this.texts = texts;
    this.service = open(store);
  }

  AgentSynchronizer open(Path path) {
    return AgentSynchronizer.builder()
        .environment(Map.of())
        .store(path)
        .durability(Durability.PROCESS)
        .sampling(false)
        .time(clock)
        .build();
  }

  /** Returns the stored names of all workers. */
  Set<String> workers() {
    return workers;
  }

  /** Returns the messages of the exceptions, the warnings and the statuses that programs got. */
  List<String> messages() {
    return messages;
  }

  /** Runs all jobs, and calls back whenever a monitor could see something new. */
  void play(Runnable poll) throws Exception {
    try (SyncJob job = service.job("good-job")) {
      job.fanOut(STAGE, List.of("solar", "wind"), String.class, (me, input) -> me.name())
          .await()
          .values()
          .keySet()
          .forEach(this::learn);
    }

    Run late = new Run("late-job", SHORT, Role.values());
    poll.run();
    late.sync.extendSync(STAGE, Duration.ofSeconds(1), late.text("reason"));
    clock.pass(SHORT.plusSeconds(2));
    late.end();
    poll.run();
    late.release();

    Run excused = new Run("excused-job", LONG, Role.SUCCEEDS, Role.HANGS, Role.HANGS_TOO);
    poll.run();
    excused.sync.excuseAgent(STAGE, excused.worker(Role.HANGS), excused.text("reason"));
    poll.run();
    excused.sync.excuseAgent(STAGE, excused.worker(Role.HANGS_TOO), excused.text("reason"));
    excused.end();

    Run forced = new Run("forced-job", LONG, Role.SUCCEEDS, Role.THROWS, Role.HANGS);
    forced.sync.forceCompleteSync(STAGE, forced.text("reason"));
    forced.end();

    Run aborted = new Run("aborted-job", LONG, Role.THROWS, Role.HANGS);
    aborted.sync.abortSync(STAGE, aborted.text("reason"));
    aborted.end();

    Run canceled = new Run("canceled-job", LONG, Role.THROWS, Role.HANGS);
    canceled.job.cancel(canceled.text("reason"));
    canceled.end();

    missAMeeting();

    for (Run run : runs) {
      run.release();
    }
    new Run("open-job", LONG, Role.values());
    poll.run();
  }

  /** Lets an agent of a user's own wait for a program that does not arrive. */
  private void missAMeeting() throws Exception {
    try (SyncJob job = service.job("meeting-job")) {
      job.resume(lead -> {
        lead.doing(texts.next("action", job.id(), List.of()));
        try (Agent clerk = job.agent("clerk").with(lead.name()).join()) {
          Future<?> meeting = clerk.at("review").within(SHORT).meetAsync();
          AgentSynchronizer sync = job.synchronizer();
          until("the clerk waits", () -> !sync.listActiveSyncPoints().isEmpty());
          clock.pass(SHORT.plusSeconds(1));
          until("the wait ends", meeting::isDone);
        }
        return true;
      });
    }
  }

  private void learn(String worker) {
    workers.add(worker);
    texts.learn(worker);
  }

  /** Lets agents of a user's own fail under some names, and a wait be stuck because of them. */
  void addAgents(Scope scope, List<String> names) {
    AgentSynchronizer sync = InternalAccess.in(service, scope);
    for (String name : names) {
      sync.registry().registerAgent(name, "", Set.of(), Map.of());
      sync.registry()
          .updateAgentStatus(name, AgentStatus.ERROR, texts.next("action", "x", List.of()));
    }
    sync.createSyncPoint("review", Set.copyOf(names));
  }

  /** Copies the store as SIGKILL would leave it: no process holds the locks of its sessions. */
  void copyTo(Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(store)) {
      for (Path file : files.toList()) {
        if (Files.isDirectory(file) || Files.isRegularFile(file)) {
          Files.copy(file, copy.resolve(store.relativize(file)));
        }
      }
    }
  }

  @Override
  public void close() {
    runs.forEach(it -> it.release.complete(true));
    runs.forEach(it -> it.program.join());
    programs.shutdown();
    service.close();
  }

  /** One job, which has reached the point where its workers have ended or hang. */
  private final class Run {
    final SyncJob job;
    final AgentSynchronizer sync;
    final CompletableFuture<Boolean> release = new CompletableFuture<>();
    final CompletableFuture<List<String>> program;
    private final Map<Role, String> names = new ConcurrentHashMap<>();
    private final Map<Role, String> written = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> start = new CompletableFuture<>();
    private final Set<Role> hanging = ConcurrentHashMap.newKeySet();
    private final List<String> own = new ArrayList<>();

    Run(String id, Duration timeout, Role... roles) throws Exception {
      clock.pass(Duration.ofMillis(100));
      job = service.job(id);
      sync = InternalAccess.in(service, Scope.ofJob(id));
      Map<Role, String> inputs = new ConcurrentHashMap<>();
      Stream.of(roles).forEach(it -> inputs.put(it, text("input")));
      FanOut<Role, String> stage =
          job.fanOut(STAGE, List.of(roles), String.class, this::work)
              .namedBy(it -> inputs.getOrDefault(it, ""))
              .atATime(roles.length)
              .within(timeout);
      program = CompletableFuture.supplyAsync(() -> run(stage), programs);
      runs.add(this);
      until("the workers start", () -> names.size() == roles.length);
      Stream.of(roles).map(this::worker).forEach(own::add);
      own.forEach(LookalikeStore.this::learn);
      Stream.of(roles).forEach(it -> written.put(it, text(hangs(it) ? "action" : "error")));
      start.complete(true);
      until(
          "the workers are at rest",
          () ->
              status().succeeded().size() + status().failures().size() + hanging.size()
                  == roles.length);
    }

    private List<String> run(FanOut<Role, String> stage) {
      try {
        Gathered<String> gathered =
            job.resume(lead -> {
              job.step("plan", "x", Boolean.class, LONG, (me, any) -> workers.add(me.name()));
              return stage.await();
            });
        return gathered.warnings();
      } catch (AgentSyncException e) {
        return List.of(String.valueOf(e.getMessage()));
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }

    private String work(Agent me, Role role) throws IOException {
      names.put(role, me.name());
      start.join();
      String text = written.getOrDefault(role, "");
      if (role == Role.THROWS) {
        throw new IOException(text);
      } else if (role == Role.THROWS_ANOTHER) {
        throw new IllegalStateException("no order", new ArithmeticException(text));
      } else if (hangs(role)) {
        me.doing(text);
        hanging.add(role);
        release.join();
      }
      return "done";
    }

    private boolean hangs(Role role) {
      return role == Role.HANGS || role == Role.HANGS_TOO;
    }

    String worker(Role role) {
      return names.getOrDefault(role, "");
    }

    String text(String kind) {
      return texts.next(kind, job.id(), own);
    }

    GatherStatus status() {
      return sync.gathers().status(STAGE).orElseThrow();
    }

    /** Lets the hanging workers deliver, late. */
    void release() throws Exception {
      release.complete(true);
      until(
          "the workers end",
          () ->
              sync.registry().agents().stream()
                  .noneMatch(
                      it -> hanging.stream().map(this::worker).anyMatch(it.agentId()::equals)));
    }

    void end() throws Exception {
      messages.addAll(program.get());
      messages.add(job.status().orElseThrow().reason().orElse(""));
    }
  }
}
