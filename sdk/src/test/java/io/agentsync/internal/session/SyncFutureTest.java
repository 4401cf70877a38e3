package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.StoreException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An arrival that is queued for a moment, so that other agents can append it with theirs. */
class SyncFutureTest {

  private static final long SHORT = Duration.ofMillis(1).toNanos();
  private static final long LONG = Duration.ofMinutes(5).toNanos();

  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess process =
      new TestProcess("mine", store.plain(), new ManualClock("here"));

  @Test
  void anArrivalThatNoOtherAgentAppendsIsAppendedByItsCaller() throws Exception {
    SyncFuture alone = process.future("a");
    alone.arrive();

    assertThat(content.records(Arrive.class)).isEmpty();
    assertThat(alone.await(SHORT).success()).isTrue();
  }

  @Test
  void anotherAgentAppendsBothArrivals() throws Exception {
    SyncFuture first = process.future("a", "b");
    first.arrive();
    process.call("b", "a").result();

    assertThat(first.await(LONG).success()).isTrue();
    assertThat(content.records(Arrive.class)).hasSize(2);
  }

  @Test
  void sp06_anAgentThatIsInterruptedBeforeTheAppendHasNeverArrived() {
    SyncFuture first = process.future("a", "b");
    first.arrive();
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> first.await(LONG)).isInstanceOf(InterruptedException.class);
    assertThat(content.records(Arrive.class)).isEmpty();
  }

  @Test
  void anInterruptIsKept_whereTheStoreFailsToWithdraw() {
    TestProcess scripted = new TestProcess("scripted", store.scripted(), new ManualClock("here"));
    SyncFuture a = scripted.future("a", "b");
    a.arrive();
    scripted.worker().runQueued();
    store.breakDown("append");
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> a.await(0)).isInstanceOf(StoreException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
