package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.RecordingSink;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.IsOpenOperation;
import io.agentsync.internal.syncpoint.SyncRecord.Arrive;
import io.agentsync.internal.syncpoint.SyncRecord.Timeout;
import io.agentsync.model.Cause;
import io.agentsync.model.StoreUnreachableException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls and waits continue after a short outage of the store, and fail after a long one. */
class OutageTest {

  private static final Duration OUTAGE = Duration.ofSeconds(10);
  private static final Duration GRACE = Duration.ofSeconds(1);
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess mine = new TestProcess("mine", store.scripted(), time);
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @Test
  void sp12_anAgentThatCallsDuringAnOutageArrivesAfterIt() {
    store.cutOff();
    RecordingSink<SyncResult> a = mine.call("a", "b");
    time.advance(OUTAGE.minus(MOMENT));
    mine.poll();
    assertThat(a.waits()).isTrue();

    store.heal();
    RecordingSink<SyncResult> b = other.call("b", "a");
    mine.poll();
    assertThat(a.result().outcome()).isEqualTo(SyncOutcome.COMPLETED);
    other.poll();
    assertThat(b.result().success()).isTrue();
  }

  @Test
  void sp12_callsFailAfterALongOutage_andLaterOnesGetTheirOwnTime() {
    store.cutOff();
    RecordingSink<SyncResult> a = mine.call("a", "b");
    time.advance(OUTAGE);
    mine.poll();
    assertThat(a.failure())
        .isInstanceOf(StoreUnreachableException.class)
        .hasMessageContaining("host:1");

    assertGetsItsOwnTime(mine.call("b", "a"));
  }

  @Test
  void sp12_aCallGetsItsOwnTimeAfterAWaitHasFailedAtItsDeadline() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    store.cutOff();
    time.advance(TestProcess.TIMEOUT.plus(GRACE));
    mine.poll();
    assertThat(a.failure()).isInstanceOf(StoreUnreachableException.class);

    assertGetsItsOwnTime(mine.call("a", "b"));
  }

  private void assertGetsItsOwnTime(RecordingSink<SyncResult> call) {
    time.advance(OUTAGE.minus(MOMENT));
    mine.poll();
    assertThat(call.waits()).isTrue();
    time.advance(MOMENT);
    mine.poll();
    assertThat(call.failure()).isInstanceOf(StoreUnreachableException.class);
  }

  @Test
  void sp21_aWaiterThatWasCutOffAtTheDeadlineNamesTheOutage() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    time.advance(TestProcess.TIMEOUT.minusSeconds(5));
    store.cutOff();
    mine.poll();
    time.advance(Duration.ofSeconds(5));
    mine.poll();
    store.heal();
    mine.poll();

    Cause cause = a.result().cause().orElseThrow();
    assertThat(cause.message()).isEqualTo("an outage made the store unreachable for at least 5s");
    assertThat(cause.agents()).isEmpty();
  }

  @Test
  void sp21_anAgentThatWasCallingDuringAnOutageIsNotBlamed() {
    RecordingSink<SyncResult> a = other.call("a", "b");
    time.advance(TestProcess.TIMEOUT.minusSeconds(5));
    store.cutOff();
    mine.call("b", "a");
    time.advance(OUTAGE);
    mine.poll();
    store.heal();
    mine.call("b", "a");
    other.poll();

    assertThat(a.result().cause().orElseThrow().evidence())
        .endsWith("tried to arrive during the outage: b");
  }

  @Test
  void sp21_anOutageThatEndedLongBeforeTheDeadlineIsNotTheCause() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    store.cutOff();
    mine.poll();
    store.heal();
    mine.poll();
    time.advance(TestProcess.TIMEOUT);
    mine.poll();

    assertThat(a.result().cause().orElseThrow().agents()).containsExactly("b");
  }

  @Test
  void sp12_waitsFailShortlyAfterTheirDeadline_andCallsMadeMeanwhileToo() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    time.advance(TestProcess.TIMEOUT.minus(GRACE));
    store.cutOff();
    RecordingSink<SyncResult> b = mine.call("b", "a");
    time.advance(GRACE.plus(GRACE).minus(MOMENT));
    mine.poll();
    assertThat(a.waits()).isTrue();
    assertThat(b.waits()).isTrue();

    time.advance(MOMENT);
    mine.poll();
    assertThat(a.failure()).isInstanceOf(StoreUnreachableException.class);
    assertThat(b.failure()).isInstanceOf(StoreUnreachableException.class);
    assertThat(content.fold().open()).isPresent();
  }

  @Test
  void sp12_anAgentWaitsThroughALongOutage() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    store.cutOff();
    mine.poll();
    time.advance(OUTAGE.plus(OUTAGE));
    mine.poll();
    assertThat(a.waits()).isTrue();

    store.heal();
    other.call("b", "a");
    mine.poll();
    assertThat(a.result().success()).isTrue();
  }

  @Test
  void sp12_theSecondOutageIsToleratedAsLongAsTheFirst() {
    store.cutOff();
    mine.call("a", "b");
    time.advance(OUTAGE.minus(MOMENT));
    store.heal();
    mine.poll();
    store.cutOff();
    RecordingSink<SyncResult> b = mine.call("b", "a");
    time.advance(OUTAGE.minus(MOMENT));
    mine.poll();
    assertThat(b.waits()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "open",
        "create",
        "tombstone",
        "read",
        "append",
        "isCurrent",
        "history",
        "sessions"
      })
  void j06_aCallThatLosesItsAnswerHasItsEffectOnce(String call) {
    store.loseAnswer(call);
    RecordingSink<SyncResult> a = mine.call("a", "b");
    mine.poll();
    assertThat(a.waits()).isTrue();

    RecordingSink<SyncResult> b = mine.call("b", "a");
    mine.poll();
    assertThat(a.result().generation()).isEqualTo(1);
    assertThat(b.result().success()).isTrue();
    assertThat(content.records(Arrive.class)).extracting(Arrive::op).doesNotHaveDuplicates();
    assertThat(content.records(Arrive.class)).hasSize(2);
  }

  @Test
  void j06_arrivalsThatWereLostTogetherAreAppendedAfterTheOutage() {
    mine.declare("a", "b", "c");
    store.cutOff();
    RecordingSink<SyncResult> a = mine.call("a", "b", "c");
    RecordingSink<SyncResult> b = mine.call("b", "a", "c");
    RecordingSink<SyncResult> c = mine.call("c", "a", "b");
    store.heal();
    store.before("append", store::cutOff);
    mine.poll();
    store.heal();
    mine.poll();

    for (RecordingSink<SyncResult> each : List.of(a, b, c)) {
      assertThat(each.result().outcome()).isEqualTo(SyncOutcome.COMPLETED);
    }
    assertThat(content.records(Arrive.class)).hasSize(3);
  }

  @Test
  void sp12_aLostTimeoutIsAppendedAfterTheOutage() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    time.advance(TestProcess.TIMEOUT);
    store.loseAnswer("append");
    mine.poll();
    mine.poll();

    assertThat(a.result().outcome()).isEqualTo(SyncOutcome.TIMED_OUT);
    assertThat(content.records(Timeout.class)).hasSize(1);
  }

  @Test
  void sp12_anOperationWaitsForTheEndOfTheOutage() {
    mine.call("a", "b");
    store.cutOff();
    RecordingSink<Boolean> glance = mine.run(new IsOpenOperation());
    assertThat(glance.waits()).isTrue();
    store.heal();
    mine.poll();
    assertThat(glance.result()).isTrue();
  }
}
