package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncResult;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An arrival that is queued for a moment, so that other agents can append it with theirs. */
class SyncFutureTest {

  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final ManualClock time = new ManualClock("here");
  private final TestProcess process = new TestProcess("mine", store.plain(), time);

  @Test
  void anArrivalThatNoOtherAgentAppendsIsAppendedByItsCaller() throws Exception {
    SyncFuture alone = process.future("a");
    alone.arrive();

    assertThat(content.records(Arrive.class)).isEmpty();
    assertThat(alone.await().success()).isTrue();
  }

  @Test
  void anotherAgentAppendsBothArrivals() throws Exception {
    SyncFuture first = process.future("a", "b");
    first.arrive();
    process.call("b", "a").result();

    assertThat(first.await().success()).isTrue();
    assertThat(content.records(Arrive.class)).hasSize(2);
  }

  /** Repeated, since in a new JVM the agent returns too late to wait for the other one. */
  @RepeatedTest(10)
  @Timeout(30)
  void anArrivalIsAppendedAlthoughTheAgentThatItWasLeftToStaysAway() throws Exception {
    process.real.notifications.open();
    process.future("a", "b").arrive();
    process.future("b", "a").arrive();
    process.worker().runQueued();

    SyncFuture again = process.future("a");
    again.arrive();

    assertThat(again.await().generation()).isEqualTo(2);
  }

  @Test
  void anAgentIsExpectedBackAfterAllHaveMet() {
    process.call("b", "a");
    SyncResult met = process.call("a", "b").result();

    assertThat(process.future("a", "b").mayReturn(met)).isTrue();
  }

  @Test
  void anAgentIsNotExpectedBackWhereOthersMayGoOnWithoutIt() {
    RecordingSink<SyncResult> call = process.callAtLeast(1, "a", "b");
    time.advance(TestProcess.TIMEOUT);
    process.poll();

    assertThat(call.result().success()).isTrue();
    assertThat(process.future("a", "b").mayReturn(call.result())).isFalse();
  }

  @Test
  void sp06_anAgentThatIsInterruptedBeforeTheAppendHasNeverArrived() {
    SyncFuture first = process.future("a", "b");
    first.arrive();
    Thread.currentThread().interrupt();

    assertThatThrownBy(first::get).isInstanceOf(InterruptedException.class);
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

    assertThatThrownBy(a::await).isInstanceOf(StoreException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
