package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a sync point has to be read again without a notification. */
class NextPollTest {

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess mine = new TestProcess("mine", store.plain(), time);
  private final StoreOutage outage = mine.worker().outage;

  @Test
  void w1_aDeclaredSyncPointHasNoDeadline() {
    mine.declare("a", "b");

    outage.good(content.fold(), time.now());
    assertThat(outage.untilDue(content.fold(), time.now())).isEmpty();
  }

  @Test
  void sp12_aWaitingAgentIsDueAtItsDeadline() {
    mine.call("a", "b");

    outage.good(content.fold(), time.now());
    assertThat(outage.untilDue(content.fold(), time.now())).contains(TestProcess.TIMEOUT);
  }

  @Test
  void j07_aClosedJournalIsDueAtOnceUntilItIsArchived() {
    mine.call("a").result();
    SyncPoint point = content.fold();
    Generation last = point.newest().orElseThrow();
    point.accept(new Removed("op", last.number(), last.nonce(), false, time.now()));

    outage.good(point, time.now());
    assertThat(outage.untilDue(point, time.now())).contains(Duration.ZERO);
  }
}
