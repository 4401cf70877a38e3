package io.agentsync.barriers;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.Agent;
import io.agentsync.AgentSynchronizer;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A stage that blocks delays no other agent. The build gives the common pool one thread. */
@Timeout(60)
class BlockingStagesTest {
  private static final Set<String> PAIR = Set.of("ann", "bob");
  private static final Duration LONG = Duration.ofMinutes(10);

  /** The futures that the library returns. */
  enum Kind {
    BARRIER,
    ASYNC_STAGE,
    OR_TIMEOUT,
    COPY,
    GATHER,
    FAN_OUT
  }

  @TempDir Path store;

  private final CountDownLatch release = new CountDownLatch(1);

  private final Set<String> names = ConcurrentHashMap.newKeySet();

  private AgentSynchronizer sync;

  @BeforeEach
  void open() {
    sync = AgentSynchronizer.builder().store(store).timeout(LONG).build();
  }

  @AfterEach
  void close() {
    release.countDown();
    sync.close();
  }

  @ParameterizedTest
  @EnumSource
  void allStagesRunTogether(Kind kind) throws Exception {
    int agents = 64;
    CountDownLatch running = new CountDownLatch(agents);
    List<Runnable> ends = new ArrayList<>();
    for (int i = 0; i < agents; i++) {
      var _ = begin(kind, "p" + i, ends).handle((value, failure) -> block(running));
    }

    ends.forEach(Runnable::run);

    assertThat(running.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(names).containsOnly("agent-sync-stages");
  }

  /** Begins a wait, and adds what ends it. */
  private CompletableFuture<?> begin(Kind kind, String id, List<Runnable> ends) {
    if (kind == Kind.GATHER) {
      Agent lead = sync.agent("lead-" + id).join();
      ends.add(() -> sync.forceCompleteSync(id));
      return lead.gather(id, String.class).from("worker").awaitAsync();
    } else if (kind == Kind.FAN_OUT) {
      CompletableFuture<String> answer = new CompletableFuture<>();
      ends.add(() -> answer.complete("done"));
      return sync.job(id)
          .fanOut(id, List.of("a"), String.class, (worker, input) -> answer.get())
          .awaitAsync();
    }
    CompletableFuture<SyncResult> wait =
        kind == Kind.COPY ? waitAt(id, "ann").copy() : waitAt(id, "ann");
    ends.add(() -> {
      var _ =
          kind == Kind.OR_TIMEOUT || kind == Kind.COPY
              ? wait.orTimeout(1, TimeUnit.MILLISECONDS)
              : waitAt(id, "bob");
    });
    return kind == Kind.ASYNC_STAGE ? wait.thenApplyAsync(it -> it) : wait;
  }

  @Test
  void aThousandQuickStagesShareAFewThreads() throws Exception {
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    Set<String> team =
        IntStream.rangeClosed(0, 1000).mapToObj(i -> "a" + i).collect(Collectors.toSet());
    List<CompletableFuture<Thread>> stages = new ArrayList<>();
    for (int i = 1; i <= 1000; i++) {
      stages.add(
          sync.joinOrCreateSyncPoint("p", "a" + i, team).thenApply(any -> Thread.currentThread()));
    }

    sync.meet("p", "a0", team);

    // The pool also reuses idle threads from earlier tests, so only new threads count.
    assertThat(
            stages.stream()
                .map(CompletableFuture::join)
                .distinct()
                .filter(it -> !earlier.contains(it)))
        .hasSizeLessThan(50);
  }

  @Test
  void aStageMayWaitAtAnotherBarrier() throws Exception {
    Set<String> trio = Set.of("ann", "bob", "cy");
    List<CompletableFuture<SyncResult>> chains =
        PAIR.stream()
            .map(it ->
                sync.joinOrCreateSyncPoint("p", it, trio).thenApply(any -> waitAt("q", it).join()))
            .toList();

    sync.meet("p", "cy", trio);

    assertThat(chains).allMatch(it -> it.join().success());
  }

  @Test
  void aStageMayCloseItsSynchronizer() throws Exception {
    CompletableFuture<SyncResult> other = waitAt("q", "bob");
    CompletableFuture<Void> closing = waitAt("p", "ann").thenRun(sync::close);

    sync.meet("p", "bob", PAIR);
    closing.get();

    assertThat(other.get().outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
  }

  @ParameterizedTest
  @EnumSource(names = {"BARRIER", "GATHER", "FAN_OUT"})
  void closeNeitherWaitsForAStageNorInterruptsIt(Kind kind) throws Exception {
    CountDownLatch running = new CountDownLatch(1);
    CompletableFuture<Boolean> released =
        begin(kind, "p", new ArrayList<>()).handle((value, failure) -> block(running));

    sync.close();
    running.await();
    release.countDown();

    assertThat(released.get()).isTrue();
  }

  @Test
  void sp06_anArrivalIsWithdrawnBeforeTheStageAfterItsTimeoutRuns() throws Exception {
    CompletableFuture<Boolean> derived = waitAt("p", "ann").thenApply(SyncResult::success);
    CompletableFuture<Set<String>> seen =
        derived.handle((value, failure) -> sync.getSyncStatus("p").arrived());

    var _ = derived.orTimeout(1, TimeUnit.MILLISECONDS);

    assertThat(seen.get()).isEmpty();
  }

  @Test
  void sp06_anArrivalIsWithdrawnBeforeAStageInTheMiddleOfACanceledChainRuns() throws Exception {
    CompletableFuture<Boolean> middle = waitAt("p", "ann").thenApply(SyncResult::success);
    CompletableFuture<Set<String>> seen =
        CompletableFuture.allOf(middle)
            .handle((none, failure) -> sync.getSyncStatus("p").arrived());

    middle.thenApply(it -> it).cancel(false);

    assertThat(seen.get()).isEmpty();
  }

  /** Returns false after an interrupt. */
  private boolean block(CountDownLatch running) {
    names.add(Thread.currentThread().getName());
    running.countDown();
    try {
      return release.await(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      return false;
    }
  }

  private CompletableFuture<SyncResult> waitAt(String id, String agent) {
    return sync.joinOrCreateSyncPoint(id, agent, PAIR);
  }
}
