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
import io.agentsync.model.InvalidRequestException;
import io.agentsync.model.StoreException;
import io.agentsync.model.SyncOutcome;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An agent that returns immediately arrives before the journal is read, with the same outcome. */
class ArrivalBeforeReadingTest {

  private static final Duration LATER = Duration.ofMillis(10);

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess mine = new TestProcess("mine", store.scripted(), time);
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @Test
  void j03_anAgentThatReturnsAtOnceSavesOneRead() {
    mine.call("a").result();

    int before = store.calls("read");
    mine.call("a").result();
    int atOnce = store.calls("read") - before;
    time.advance(LATER);
    mine.call("a").result();
    int later = store.calls("read") - before - atOnce;

    assertThat(later).isEqualTo(atOnce + 2);
    assertThat(content.fold().nextNumber()).isEqualTo(4);
  }

  @Test
  void j03_anArrivalThatWasLeftToAPollSavesItToo() {
    mine.call("a").result();
    int before = store.calls("read");
    mine.call("a").result();
    int byItself = store.calls("read") - before;

    RecordingSink<SyncResult> queued = mine.enqueue("a");
    mine.poll();

    assertThat(queued.result().generation()).isEqualTo(3);
    assertThat(store.calls("read") - before).isEqualTo(2 * byItself);
  }

  @Test
  void j03_anArrivalInAGenerationThatOpenedMeanwhileCounts() {
    complete();
    RecordingSink<SyncResult> b = other.call("b", "a");
    assertThat(b.waits()).isTrue();

    assertThat(mine.call("a", "b").result().generation()).isEqualTo(2);
    other.poll();
    assertThat(b.result().success()).isTrue();
    assertThat(content.records(Arrive.class)).hasSize(4);
  }

  @Test
  void sp03_anArrivalInAnEndedGenerationIsIgnored_andItsOutcomeToldLate() {
    complete();
    other.call("b", "a");
    assertThat(other.force().result()).isTrue();

    SyncResult late = mine.call("a", "b").result();
    assertThat(late.generation()).isEqualTo(2);
    assertThat(late.late()).isTrue();
    assertThat(content.fold().open()).isEmpty();
  }

  @Test
  void j07_anArrivalInARemovedJournalIsIgnored_andTheAgentArrivesInTheNext() {
    complete();
    assertThat(other.remove()).isTrue();

    RecordingSink<SyncResult> a = mine.call("a", "b");
    assertThat(a.waits()).isTrue();
    assertThat(other.call("b", "a").result().generation()).isEqualTo(2);
    mine.poll();
    assertThat(a.result().generation()).isEqualTo(2);
  }

  @Test
  void sp02_theJournalIsReadBeforeAMismatch() {
    complete();
    other.declare("a", "c");

    SyncResult refused = mine.call("a", "b").result();
    assertThat(refused.outcome()).isEqualTo(SyncOutcome.MISMATCH);
    assertThat(refused.generation()).isEqualTo(2);
  }

  @Test
  void sp12_anOverdueGenerationIsEndedBeforeTheArrival() {
    mine.call("a", "b");
    time.advance(TestProcess.TIMEOUT.minusMillis(1));
    other.poll();
    mine.poll();
    time.advance(Duration.ofMillis(1));

    assertThat(mine.call("b", "a").waits()).isTrue();
    assertThat(content.records(Timeout.class)).hasSize(1);
    assertThat(content.fold().open().orElseThrow().number()).isEqualTo(2);
  }

  @Test
  void sp12_theJournalIsReadFirstAfterAFailure() {
    mine.call("a").result();
    store.breakDown("append", "read");
    assertThat(mine.call("a").failure()).isInstanceOf(StoreException.class);
    store.heal();
    store.breakDown("read");

    assertThat(mine.call("a").failure()).hasMessageContaining("read fails on purpose");
    assertThat(content.records(Arrive.class)).hasSize(1);
  }

  @Test
  void sp04_twoAgentsThatReturnTogetherCompleteTheNextGeneration() {
    RecordingSink<SyncResult> first = mine.call("a", "b");
    mine.call("b", "a").result();
    first.result();

    RecordingSink<SyncResult> second = mine.call("a", "b");
    assertThat(mine.call("b", "a").result().generation()).isEqualTo(2);
    assertThat(second.result().generation()).isEqualTo(2);
  }

  @Test
  void j03_agentsThatReturnTogetherShareOneAppendAndOneRead() {
    completeWithThree();

    int appends = store.calls("append");
    int reads = store.calls("read");
    RecordingSink<SyncResult> a = mine.enqueue("a", "b", "c");
    RecordingSink<SyncResult> b = mine.enqueue("b", "a", "c");
    assertThat(mine.call("c", "a", "b").result().generation()).isEqualTo(2);

    assertThat(a.result().generation()).isEqualTo(2);
    assertThat(b.result().generation()).isEqualTo(2);
    // The second append announces the end.
    assertThat(store.calls("append") - appends).isEqualTo(2);
    // Until there is nothing more to read.
    assertThat(store.calls("read") - reads).isEqualTo(2);
  }

  @Test
  void j03_aSlowAppendDoesNotCostAnotherRead() {
    mine.call("a", "b");
    store.before("append", () -> time.advance(LATER));
    mine.call("b", "a").result();

    int reads = store.calls("read");
    mine.call("a", "b");

    // It is read back, until there is nothing more; but not before.
    assertThat(store.calls("read") - reads).isEqualTo(2);
  }

  @Test
  void j05_aRecordThatIsTooLongFailsOnlyItsOwnAgent() {
    completeWithThree();

    RecordingSink<SyncResult> a = mine.enqueue("a", "b", "c");
    // The payload alone is within the limit, but not with the rest of its record.
    RecordingSink<SyncResult> b =
        mine.enqueueWithPayload("x".repeat(256 * 1024 - 20), "b", "a", "c");
    RecordingSink<SyncResult> c = mine.call("c", "a", "b");

    assertThat(b.failure()).isInstanceOf(InvalidRequestException.class);
    assertThat(mine.call("b", "a", "c").result().generation()).isEqualTo(2);
    assertThat(a.result().generation()).isEqualTo(2);
    assertThat(c.result().generation()).isEqualTo(2);
  }

  @Test
  void w01_aNotifiedProcessReadsOnlyWhatWasNotified_unlessAnAgentCalls() {
    complete();
    RecordingSink<SyncResult> again = mine.call("a", "b");
    other.call("b", "a").result();

    int rung = store.calls("readAfterNotification");
    mine.receiveNotification();
    assertThat(again.result().generation()).isEqualTo(2);
    assertThat(store.calls("readAfterNotification") - rung).isEqualTo(1);

    time.advance(LATER);
    RecordingSink<SyncResult> third = mine.enqueue("a", "b");
    mine.receiveNotification();
    assertThat(third.waits()).isTrue();
    assertThat(store.calls("readAfterNotification") - rung).isEqualTo(1);
  }

  @Test
  void j03_anArrivalDoesNotWaitForAnotherOperation() {
    complete();
    RecordingSink<SyncResult> a = mine.enqueue("a", "b");
    store.before("read", () -> assertThat(content.records(Arrive.class)).hasSize(3));
    assertThat(mine.run(new IsOpenOperation()).result()).isTrue();

    assertThat(store.playedOut()).isTrue();
    assertThat(a.waits()).isTrue();
    other.call("b", "a").result();
    mine.poll();
    assertThat(a.result().generation()).isEqualTo(2);
  }

  private void completeWithThree() {
    RecordingSink<SyncResult> first = mine.call("a", "b", "c");
    mine.call("b", "a", "c");
    mine.call("c", "a", "b").result();
    first.result();
  }

  private void complete() {
    RecordingSink<SyncResult> a = mine.call("a", "b");
    other.call("b", "a").result();
    mine.poll();
    assertThat(a.result().success()).isTrue();
  }
}
