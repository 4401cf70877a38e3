package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.evidence.WaitExplainer;
import io.agentsync.internal.session.context.SessionLimits;
import io.agentsync.internal.syncpoint.CompletionRule;
import io.agentsync.internal.syncpoint.IsOpenOperation;
import io.agentsync.internal.syncpoint.Spec;
import io.agentsync.journal.Engines;
import io.agentsync.journal.JournalStore;
import io.agentsync.model.Durability;
import io.agentsync.model.SyncOptions;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

/** The end of a process's life in a store. */
@Timeout(value = 20, threadMode = ThreadMode.SEPARATE_THREAD)
class StoreSessionTest {

  @Test
  @Timeout(60)
  @Tag("needs-time")
  void theBackgroundThreadClosesAJournalThatIsNoLongerUsed() throws InterruptedException {
    ManualClock time = new ManualClock("here");
    JournalStore memory = new ScriptedStore().plain();
    SessionLimits limits = new SessionLimits(1 << 20, 16 << 20, 1 << 20, Duration.ofMillis(1));
    AtomicLong nanos = new AtomicLong();
    StoreSession session =
        new StoreSession(
            memory,
            time,
            nanos::get,
            time.now(),
            limits,
            new WaitExplainer(memory, time, (_, _) -> false));
    session.notifications.start(() -> true);
    try {
      session.run(TestProcess.POINT, new IsOpenOperation());
      assertThat(session.workers.all()).hasSize(1);

      while (!session.workers.all().isEmpty()) {
        nanos.addAndGet(limits.betweenSweeps().toNanos());
        Thread.sleep(1);
      }
    } finally {
      session.close();
    }
  }

  @Test
  void sp06_anAgentThatCallsAfterTheCloseIsWithdrawn() throws Exception {
    ManualClock time = new ManualClock("here");
    Spec both = new Spec(Set.of("a", "b"), CompletionRule.ALL, TestProcess.TIMEOUT);
    try (JournalStore store = Engines.open("memory://" + UUID.randomUUID(), Durability.PROCESS)) {
      StoreSession session = StoreSession.open(store, time, time.now());
      session.close();

      StoreHandle owner = new StoreHandle(store, time, Duration.ZERO, Optional.empty(), true);
      SyncFuture late =
          session.join(owner, TestProcess.POINT, "a", Optional.of(both), SyncOptions.none());
      assertThat(late.get(10, TimeUnit.SECONDS).outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
    }
  }

  @RepeatedTest(100)
  void sp06_agentsThatArriveDuringTheCloseAreWithdrawn() throws Exception {
    ManualClock time = new ManualClock("here");
    Set<String> agents = Set.of("a", "b", "c", "d", "e", "f");
    Spec more =
        new Spec(
            Set.of("a", "b", "c", "d", "e", "f", "late"), CompletionRule.ALL, TestProcess.TIMEOUT);
    ExecutorService threads = Executors.newCachedThreadPool();
    try (JournalStore store = Engines.open("memory://" + UUID.randomUUID(), Durability.PROCESS)) {
      StoreSession session = StoreSession.open(store, time, time.now());
      StoreHandle owner = new StoreHandle(store, time, Duration.ZERO, Optional.empty(), true);
      List<Future<SyncResult>> calls = new ArrayList<>();
      for (String agent : agents) {
        calls.add(
            threads.submit(() ->
                session.joinAndWait(
                    owner,
                    TestProcess.POINT,
                    agent,
                    Optional.of(more),
                    SyncOptions.none(),
                    Optional.empty(),
                    call -> {})));
      }
      session.close();

      for (Future<SyncResult> call : calls) {
        assertThat(call.get().outcome()).isEqualTo(SyncOutcome.WITHDRAWN);
      }
    } finally {
      threads.shutdownNow();
    }
  }
}
