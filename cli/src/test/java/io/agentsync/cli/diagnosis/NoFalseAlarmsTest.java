package io.agentsync.cli.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.InternalAccess;
import io.agentsync.SyncListener;
import io.agentsync.cli.testing.Tool;
import io.agentsync.model.Cause;
import io.agentsync.model.CleanupOptions;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncResult;
import io.agentsync.model.SyncState;
import io.agentsync.testing.TestSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Healthy jobs run while listeners, {@code causes()} and {@code stats --check} watch the store.
 * Every job succeeds, so any alarm is false.
 *
 * <p>Runs for eight seconds. The system property {@code agentsync.torture} sets another time:
 * {@code full} for five minutes, or a duration such as {@code PT30S}. {@code agentsync.seed} varies
 * the pauses.
 */
@Tag("needs-time")
@Timeout(value = 1, unit = TimeUnit.HOURS)
class NoFalseAlarmsTest {

  private static final long SEED = TestSize.SEED;

  /** A journal with two of these in each generation rotates after 11 generations. */
  private static final String LARGE_PAYLOAD = "x".repeat(200_000);

  /** Checks get rare as a store grows, so a long run starts over with a new store this often. */
  private static final Duration STAGE = Duration.ofSeconds(15);

  @TempDir private Path directory;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> loops = new ArrayList<>();
  private final Queue<String> alarms = new ConcurrentLinkedQueue<>();
  private final Map<String, Integer> repetitions = new ConcurrentSkipListMap<>();
  private final Random seeds = new Random(SEED);
  private Path store;
  private long endOfStage;

  private interface Step {
    void run(int number, Random random) throws Exception;
  }

  private interface Work {
    void run(Agent agent, Random random) throws Exception;
  }

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  @Test
  void sp22_healthyJobsRaiseNoAlarm() throws Exception {
    long end = System.nanoTime() + duration().toNanos();
    int stage = 0;
    do {
      store = directory.resolve("store" + ++stage);
      endOfStage = System.nanoTime() + Math.min(STAGE.toNanos(), end - System.nanoTime());
      runStage();
    } while (System.nanoTime() - end < 0);

    System.out.println("Seed " + SEED + ", repetitions: " + repetitions);
    assertThat(alarms.stream().limit(20)).as("%d alarms, seed %d", alarms.size(), SEED).isEmpty();
  }

  private void runStage() throws Exception {
    loops.clear();
    try (AgentSynchronizer sync = open()) {
      // Creates the store, which the first check could otherwise find missing.
      sync.beginAnew("anyone");
      for (int i = 0; i < 6; i++) {
        String lane = "short" + i;
        repeat(lane, (job, random) -> review(sync, lane + "-" + job + "/", random));
      }
      repeat("same names", (job, random) -> rerun(sync, random));
      repeat("retries", (job, random) -> retry(sync, "retry" + job + "/", random));
      repeat("rotation", (job, random) -> rotate(sync, random));
      repeat("slow partner", (job, random) -> waitLong(sync, "slow" + job + "/", random));
      repeat("exec", (job, random) -> exec("script" + job));
      repeat("cleanup", (number, random) -> cleanUp(sync, random));

      repeat("causes()", (number, random) -> askForCauses(sync, random));
      repeat("listener", (number, random) -> listen());
      repeat("stats --check", (number, random) -> check());
      for (Future<?> loop : loops) {
        loop.get();
      }
    }
  }

  /** A writer and a critic take turns. */
  private void review(AgentSynchronizer sync, String job, Random random) throws Exception {
    pair(sync, job, random, turns(job, "draft"), turns(job, "verdict"));
  }

  private Work turns(String job, String worksBefore) {
    return (agent, random) -> {
      for (int round = 0; round < 2; round++) {
        for (String point : List.of("draft", "verdict")) {
          if (point.equals(worksBefore)) {
            Thread.sleep(random.nextInt(60));
          }
          succeed(agent.meet(job + point));
        }
      }
    };
  }

  /** Two agents leave after each job, and rejoin for the next without waiting for each other. */
  private void rerun(AgentSynchronizer sync, Random random) throws Exception {
    List<Future<?>> both = new ArrayList<>();
    for (List<String> names : List.of(List.of("left", "right"), List.of("right", "left"))) {
      Random own = new Random(random.nextLong());
      both.add(
          threads.submit(() -> {
            for (int job = 0; job < 5; job++) {
              try (Agent agent = sync.agent(names.get(0)).with(names.get(1)).join()) {
                succeed(agent.meet("rerun"));
                Thread.sleep(own.nextInt(50));
              }
              Thread.sleep(own.nextInt(100));
            }
            return null;
          }));
    }
    for (Future<?> agent : both) {
      agent.get();
    }
  }

  /** The writer gives up its wait and retries, before the critic comes. */
  private void retry(AgentSynchronizer sync, String job, Random random) throws Exception {
    CountDownLatch retried = new CountDownLatch(1);
    pair(
        sync,
        job,
        random,
        (writer, own) -> {
          CompletableFuture<SyncResult> first = writer.at(job + "p").meetAsync();
          Thread.sleep(own.nextInt(40));
          first.cancel(false);
          awaitState(sync, job + "p", SyncState.ERROR);
          CompletableFuture<SyncResult> second = writer.at(job + "p").meetAsync();
          awaitState(sync, job + "p", SyncState.SYNCING);
          retried.countDown();
          succeed(second.get());
        },
        (critic, own) -> {
          assertThat(retried.await(2, TimeUnit.MINUTES)).isTrue();
          Thread.sleep(own.nextInt(40));
          succeed(critic.meet(job + "p"));
        });
  }

  private static void awaitState(AgentSynchronizer sync, String point, SyncState state)
      throws InterruptedException {
    while (sync.getSyncStatus(point).state() != state) {
      Thread.sleep(5);
    }
  }

  private void rotate(AgentSynchronizer sync, Random random) throws Exception {
    Work work =
        (agent, own) -> {
          for (int round = 0; round < 13; round++) {
            Thread.sleep(own.nextInt(150));
            succeed(agent.at("large").bring(LARGE_PAYLOAD).meet());
          }
        };
    pair(sync, "large/", random, work, work);
  }

  /** The writer waits long enough for its own process to look for a cause. */
  private void waitLong(AgentSynchronizer sync, String job, Random random) throws Exception {
    pair(
        sync,
        job,
        random,
        (writer, own) ->
            succeed(
                InternalAccess.admin(sync)
                    .scriptWaits()
                    .tellingCauses(
                        job + "p",
                        found -> alarm("waiting agent", found.toCause()),
                        _ -> {},
                        () -> writer.at(job + "p").meetAsync().join())),
        (critic, own) -> {
          Thread.sleep(2_000 + own.nextInt(2_000));
          succeed(critic.meet(job + "p"));
        });
  }

  private void exec(String agent) throws Exception {
    Process process =
        new ProcessBuilder(Tool.command(store, "exec", agent, "--", "sleep", "0.2")).start();
    try {
      assertThat(process.waitFor()).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Spares sync points that have just ended, so that the large journal lives to rotate. */
  private static void cleanUp(AgentSynchronizer sync, Random random) throws InterruptedException {
    Duration age = Duration.ofMillis(random.nextInt(10) == 0 ? 0 : 500);
    sync.cleanup(
        new CleanupOptions(
            age,
            Set.of(SyncState.COMPLETED),
            Optional.of(age),
            Optional.of(Duration.ofSeconds(10)),
            false));
    Thread.sleep(random.nextInt(1_000));
  }

  private void askForCauses(AgentSynchronizer sync, Random random) throws InterruptedException {
    sync.causes().stream().filter(Cause::urgent).forEach(cause -> alarm("causes()", cause));
    Thread.sleep(random.nextInt(20));
  }

  /** A listener checks the store when it starts, and then only every five seconds. */
  private void listen() throws InterruptedException {
    SyncListener listener =
        new SyncListener() {
          @Override
          public void onCause(Cause cause) {
            alarm("listener", cause);
          }
        };
    try (var _ = AgentSynchronizer.builder().store(store).listener(listener).build()) {
      Thread.sleep(300);
    }
  }

  private void check() throws InterruptedException {
    Tool.Ran ran = Tool.on(store).run("stats", "--check", "--quiet");
    if (ran.code() != 0) {
      alarms.add("stats --check exited with " + ran.code() + ": " + ran.err());
    }
    Thread.sleep(50);
  }

  /** Runs two agents that join, do their work and leave. */
  private void pair(AgentSynchronizer sync, String job, Random random, Work writer, Work critic)
      throws Exception {
    Random ofCritic = new Random(random.nextLong());
    Future<?> other =
        threads.submit(() -> {
          Thread.sleep(ofCritic.nextInt(30));
          try (Agent agent = sync.agent(job + "critic").with(job + "writer").join()) {
            critic.run(agent, ofCritic);
          }
          return null;
        });
    try (Agent agent = sync.agent(job + "writer").with(job + "critic").join()) {
      writer.run(agent, random);
    }
    other.get();
  }

  private void succeed(SyncResult result) {
    assertThat(result.success()).as("%s", result).isTrue();
    result.cause().filter(Cause::urgent).ifPresent(cause -> alarm("result", cause));
  }

  private void alarm(String source, Cause cause) {
    alarms.add("%s: %s %s".formatted(source, cause.kind(), cause.summary().get(0)));
  }

  /** Repeats a step on a thread of its own until the time is up, and at least once. */
  private void repeat(String name, Step step) {
    Random random = new Random(seeds.nextLong());
    loops.add(
        threads.submit(() -> {
          int number = 0;
          do {
            step.run(++number, random);
            repetitions.merge(name, 1, Integer::sum);
          } while (System.nanoTime() - endOfStage < 0);
          return null;
        }));
  }

  private AgentSynchronizer open() {
    return AgentSynchronizer.builder()
        .store(store)
        .durability(Durability.PROCESS)
        .timeout(Duration.ofMinutes(3))
        .build();
  }

  private static Duration duration() {
    String said = System.getProperty("agentsync.torture", "short");
    return switch (said) {
      case "short" -> Duration.ofSeconds(8);
      case "full" -> Duration.ofMinutes(5);
      default -> Duration.parse(said);
    };
  }
}
