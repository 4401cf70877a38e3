package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.RecordingSink;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.IsOpenOperation;
import io.agentsync.testing.TestSize;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class SyncPointWorkerTest {

  private static final int ROUNDS = TestSize.of(5_000, 20_000);

  @Test
  @Timeout(120)
  void aRequestThatComesDuringATurnIsTakenBeforeBothThreadsReturn() {
    SyncPointWorker worker =
        new TestProcess("mine", new ScriptedStore().plain(), new ManualClock("here")).worker();
    AtomicInteger done = new AtomicInteger();
    AtomicInteger left = new AtomicInteger();
    Phaser rounds =
        new Phaser(2) {
          @Override
          protected boolean onAdvance(int round, int threads) {
            left.addAndGet(threads * (round + 1) - done.get());
            return round == ROUNDS;
          }
        };
    Runnable requests =
        () -> {
          do {
            worker.enqueue(
                new PendingOperation<>(
                    new IsOpenOperation(), new RecordingSink<>(open -> done.incrementAndGet())));
            worker.runQueued();
          } while (rounds.arriveAndAwaitAdvance() >= 0);
        };

    CompletableFuture<Void> other = CompletableFuture.runAsync(requests);
    requests.run();
    other.join();

    assertThat(left).hasValue(0);
  }

  @Test
  void anAgentThatReturnsWhileItIsToldLeavesTimeForTheOthers() {
    SyncPointWorker worker =
        new TestProcess("mine", new ScriptedStore().plain(), new ManualClock("here")).worker();
    RecordingSink<Boolean> next = new RecordingSink<>(open -> {});

    worker.submit(
        new PendingOperation<>(
            new IsOpenOperation(),
            new RecordingSink<>(
                open -> worker.enqueue(new PendingOperation<>(new IsOpenOperation(), next)))));

    assertThat(next.waits()).isTrue();
    worker.runQueued();
    assertThat(next.waits()).isFalse();
  }
}
