package io.agentsync.cli.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.Phases;
import io.agentsync.SyncJob;
import io.agentsync.cli.testing.SituationMaker;
import io.agentsync.cli.testing.SwitchedEngine;
import io.agentsync.cli.testing.Tool;
import io.agentsync.journal.Engines;
import io.agentsync.model.AgentStatus;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.Durations;
import io.agentsync.model.ManualTime;
import io.agentsync.model.SyncResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A store with the team of crawler, publisher and scorer, other agents and jobs, on an injected
 * clock. Each agent has a session of its own. {@code health-situations.txt} describes the steps.
 */
final class Site implements AutoCloseable {

  static final List<String> TEAM = List.of("crawler", "publisher", "scorer");

  final ManualTime time;
  final AgentSynchronizer operator;

  /** The tool of the user who runs the cleanup. */
  final Tool tool;

  /** The tool of a user who cannot write to the store. */
  final Tool checker;

  private final Path store;
  private final Map<String, Running> running = new TreeMap<>();
  private final Map<String, Future<SyncResult>> waits = new HashMap<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<String> progressing = new HashSet<>();
  private volatile boolean diskFull;
  private AutoCloseable cleanupLock = () -> {};

  private record Running(
      AgentSynchronizer sync, AtomicBoolean killed, Agent agent, Optional<Phases> phases) {}

  Site(Path directory, ManualTime time) {
    this.time = time;
    this.store = directory.resolve("store");
    this.operator = open(new AtomicBoolean());
    this.tool = toolAt(operator.location(), directory);
    this.checker = toolAt(SwitchedEngine.location(store, () -> true, () -> diskFull), directory);
  }

  private Tool toolAt(String location, Path state) {
    return Tool.in(Map.of("AGENT_SYNC_STORE", location, "XDG_STATE_HOME", state.toString()))
        .by(time);
  }

  private AgentSynchronizer open(AtomicBoolean killed) {
    return AgentSynchronizer.builder()
        .environment(Map.of())
        .store(SwitchedEngine.location(store, killed::get, () -> diskFull))
        .durability(Durability.PROCESS)
        .sampling(false)
        .timeout(Duration.ofHours(1))
        .time(time)
        .build();
  }

  /** Plays one step in which no check runs. */
  void play(String step) throws Exception {
    time.advance(Duration.ofMillis(100));
    List<String> words = List.of(step.split(" ", -1));
    switch (words.get(0)) {
      case "work" -> work();
      case "unwatched" -> {
        time.advance(Durations.parse(words.get(1)).orElseThrow());
        catchUp();
      }
      case "disk" -> diskFull = words.get(1).equals("full");
      case "job" -> runJob(words.get(1), words.get(2));
      case "cleanup-begins" ->
          cleanupLock =
              Engines.open(store.toString(), Durability.PROCESS).lock("cleanup", Duration.ZERO);
      case "sync-diag" ->
          assertThat(tool.run(words.subList(1, words.size()).toArray(String[]::new)).code())
              .as(step)
              .isZero();
      default -> {
        for (String name :
            words.get(0).equals("all") ? TEAM : List.of(words.get(0).split(",", -1))) {
          play(name, words.get(1), words.size() > 2 ? words.get(2) : "");
        }
      }
    }
  }

  private void play(String name, String action, String argument) throws Exception {
    switch (action) {
      case "starts" -> start(name);
      case "arrives" -> arrive(name);
      case "stops" -> end(name).sync().close();
      case "dies" -> kill(end(name));
      case "throws" -> fail(name, argument);
      case "announces" -> agent(name).doing("a step", Durations.parse(argument).orElseThrow());
      case "progresses" -> progressing.add(name);
      case "asks" -> ask(name);
      case "deadlocks" -> deadlock(name);
      default -> throw new IllegalArgumentException(action);
    }
  }

  private Agent agent(String name) {
    return Objects.requireNonNull(running.get(name), name).agent();
  }

  private void start(String name) throws InterruptedException {
    AtomicBoolean killed = new AtomicBoolean();
    AgentSynchronizer sync = open(killed);
    Agent agent = sync.agent(name).join();
    Optional<Phases> phases =
        TEAM.contains(name)
            ? Optional.of(agent.joinPhases(Set.copyOf(TEAM), "collect", "publish"))
            : Optional.empty();
    running.put(name, new Running(sync, killed, agent, phases));
  }

  private Running end(String name) {
    progressing.remove(name);
    waits.remove(name);
    return Objects.requireNonNull(running.remove(name), name);
  }

  private static void kill(Running process) {
    process.killed().set(true);
    try {
      process.sync().close();
    } catch (AgentSyncException expected) {
      // Like a killed process, it could not deregister.
    }
  }

  /** Records the exception as a SynchronizedAgent does. */
  private void fail(String name, String error) {
    Running process = end(name);
    process.sync().registry().updateAgentStatus(name, AgentStatus.ERROR, error);
    kill(process);
  }

  /** Writes the sample that the agent's process would. {@link RealFaultsTest} has a real one. */
  private void deadlock(String name) throws IOException {
    Instant registered = operator.registry().getAgent(name).orElseThrow().registeredAt();
    String sample =
        "\n{\"kind\":\"sample\",\"at\":\"%s\",\"registeredAt\":\"%s\",\"lastProgress\":\"%1$s\",\"thread\":{\"name\":\"main\",\"state\":\"DEADLOCKED\",\"lockOwners\":[\"pool-1\"]}}\n"
            .formatted(time.now().wall(), registered);
    Path journal = Files.createDirectories(store.resolve("activity")).resolve(name + ".jsonl");
    Files.writeString(journal, sample, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Writes the record that the hook of a coding agent would. */
  private void ask(String name) throws IOException {
    Path journal = store.resolve("agents").resolve(name + ".jsonl");
    String registration =
        Files.readString(journal).replaceAll("(?s).*\"register\",\"op\":\"([^\"]+).*", "$1");
    String status =
        "\n{\"kind\":\"status\",\"op\":\"ask\",\"registration\":\"%s\",\"status\":\"ACTIVE\",\"needs\":\"an approval\",\"at\":\"%s\"}\n"
            .formatted(registration, time.now().wall());
    Files.writeString(journal, status, StandardOpenOption.APPEND);
  }

  boolean isDiskFull() {
    return diskFull;
  }

  private void begin(String member) {
    Phases phases = Objects.requireNonNull(running.get(member), member).phases().orElseThrow();
    waits.computeIfAbsent(member, any -> threads.submit(phases::advance));
  }

  private void arrive(String member) throws Exception {
    begin(member);
    awaitArrivals();
  }

  /** Lets the team complete its phase. */
  private void work() throws Exception {
    TEAM.forEach(this::begin);
    for (Future<SyncResult> wait : waits.values()) {
      wait.get();
    }
    waits.clear();
    progressing.clear();
  }

  /** After a timeout, that takes a new attempt. */
  private void awaitArrivals() throws Exception {
    SituationMaker.until(
        waits.keySet() + " are waiting",
        () ->
            waits.isEmpty()
                || operator.listActiveSyncPoints().stream()
                    .filter(it -> it.deadline().filter(time.now().wall()::isBefore).isPresent())
                    .anyMatch(it -> it.open() && it.arrived().containsAll(waits.keySet())));
  }

  private void runJob(String id, String outcome) throws Exception {
    String day = time.now().wall().toString();
    try (SyncJob job = operator.job(id)) {
      if (outcome.equals("succeeds")) {
        job.resume(
            lead -> job.step("fetch", day, String.class, Duration.ofHours(1), (me, it) -> it));
        return;
      }
      assertThatThrownBy(
              () ->
                  job.resume(
                      lead -> {
                        if (outcome.equals("throws")) {
                          throw new IllegalStateException("no input");
                        }
                        return job.step(
                            "fetch",
                            day,
                            String.class,
                            Duration.ofHours(1),
                            (me, it) -> {
                              throw new IOException("HTTP 503");
                            });
                      }))
          .isInstanceOf(RuntimeException.class);
    }
  }

  /** Lets the running agents catch up with the clock, after it has been advanced. */
  void catchUp() throws Exception {
    progressing.forEach(name -> agent(name).doing("at " + time.now().wall()));
    awaitArrivals();
    time.advance(Duration.ofSeconds(1));
    running.forEach(
        (name, it) -> {
          Optional<String> waitsAt =
              it.phases().filter(any -> waits.containsKey(name)).map(Phases::current);
          SwitchedEngine.beat(it.sync().location(), name, time.now(), waitsAt);
        });
  }

  @Override
  public void close() throws Exception {
    diskFull = false;
    threads.shutdownNow();
    running.values().forEach(it -> it.sync().close());
    cleanupLock.close();
    operator.close();
  }
}
