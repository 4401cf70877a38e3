package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.agentsync.internal.machine.SystemTime;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalName;
import io.agentsync.journal.JournalStore;
import io.agentsync.journal.Notifier;
import io.agentsync.journal.Space;
import io.agentsync.model.AgentSyncException;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lets threads race through {@link io.agentsync.internal.session.worker.Notifications} and {@code
 * GroupCommit}. The poll once a second would hide a lost wake-up, so it is turned off here, and a
 * lost wake-up leaves an agent blocked.
 */
@Tag("needs-time")
class WakeUpStressTest {

  private static final int ROUNDS = 300;
  private static final int AGENTS = 6;
  private static final Duration TIMEOUT = Duration.ofHours(1);

  /** Longer than a queued arrival waits for others, and shorter than nearly every poll. */
  private static final Duration LONGEST_TIMER = Duration.ofMillis(5);

  private final JournalStore store =
      withoutPolling(Engines.open("memory://" + UUID.randomUUID(), Durability.PROCESS));
  private final StoreHandle owner =
      new StoreHandle(store, SystemTime.INSTANCE, Duration.ZERO, Optional.empty(), true);
  private final List<StoreSession> processes =
      Stream.generate(
              () -> StoreSession.open(store, SystemTime.INSTANCE, SystemTime.INSTANCE.now()))
          .limit(2)
          .toList();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ForkJoinPool pool = new ForkJoinPool(2);

  @AfterEach
  void close() {
    threads.shutdownNow();
    pool.shutdownNow();
    processes.forEach(StoreSession::close);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void w1_everyAgentIsWokenWithoutPolling(long seed) throws Exception {
    Random random = new Random(seed);
    List<Integer> agents = new ArrayList<>(IntStream.range(0, AGENTS).boxed().toList());
    for (int round = 0; round < ROUNDS; round++) {
      // The same teams often meet again, and then share their appends.
      if (random.nextInt(3) == 0) {
        Collections.shuffle(agents, random);
      }
      int split = 2 + random.nextInt(3);
      List<Future<SyncResult>> calls = new ArrayList<>();
      for (List<Integer> team : List.of(agents.subList(0, split), agents.subList(split, AGENTS))) {
        team.forEach(agent -> calls.add(arrive(agent, List.copyOf(team), random)));
      }
      if (random.nextInt(3) == 0) {
        cancelABlockedAgent(processes.get(random.nextInt(processes.size())));
      }
      for (Future<SyncResult> call : calls) {
        assertThat(call.get(20, TimeUnit.SECONDS).success()).as("round %d", round).isTrue();
      }
    }
  }

  private Future<SyncResult> arrive(int number, List<Integer> team, Random random) {
    StoreSession process = processes.get(number % processes.size());
    String agent = "a" + number;
    List<String> names = team.stream().sorted().map(member -> "a" + member).toList();
    JournalName point = point(String.join("-", names));
    Optional<Spec> spec = spec(agent, Set.copyOf(names));
    return switch (random.nextInt(6)) {
      case 0 -> process.join(owner, point, agent, spec, SyncOptions.none());
      case 1 -> pool.submit(() -> block(process, point, agent, spec, call -> {}));
      default -> threads.submit(() -> block(process, point, agent, spec, call -> {}));
    };
  }

  /** The agent may be the leader, and has to be woken by the thread that cancels its call. */
  private void cancelABlockedAgent(StoreSession process) throws Exception {
    CompletableFuture<CompletableFuture<SyncResult>> begun = new CompletableFuture<>();
    Optional<Spec> spec = spec("lonely", Set.of("absent"));
    Future<Throwable> failure =
        threads.submit(() ->
            catchThrowable(() -> block(process, point("p"), "lonely", spec, begun::complete)));
    begun.get().cancel(false);
    assertThat(failure.get(20, TimeUnit.SECONDS)).isInstanceOf(AgentSyncException.class);
  }

  private SyncResult block(
      StoreSession process,
      JournalName point,
      String agent,
      Optional<Spec> spec,
      Consumer<CompletableFuture<SyncResult>> begun)
      throws InterruptedException {
    return process.joinAndWait(
        owner, point, agent, spec, SyncOptions.none(), Optional.empty(), begun);
  }

  private static JournalName point(String id) {
    return Space.of("syncpoints").journal(id);
  }

  private static Optional<Spec> spec(String agent, Set<String> agents) {
    return Optional.of(Spec.viewOf(agent, agents, CompletionRule.ALL, TIMEOUT));
  }

  private static JournalStore withoutPolling(JournalStore store) {
    return TestProcess.proxy(
        JournalStore.class,
        (self, method, arguments) -> {
          Object result = method.invoke(store, arguments);
          return result instanceof Notifier notifier ? withoutPolling(notifier) : result;
        });
  }

  private static Notifier withoutPolling(Notifier notifier) {
    return TestProcess.proxy(
        Notifier.class,
        (self, method, arguments) ->
            method.getName().equals("await")
                    && ((Duration) arguments[0]).compareTo(LONGEST_TIMER) > 0
                ? notifier.await(TIMEOUT)
                : method.invoke(notifier, arguments));
  }
}
