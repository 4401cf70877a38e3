package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.journal.JournalStore;
import io.agentsync.model.SyncResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A process that finds no cause in time still gets what its own journal shows (SP-21). */
class LatecomerInJournalTest {

  @Test
  void sp21_aLatecomerIsRecognizedFromTheJournalAlone() {
    ManualClock time = new ManualClock("here");
    JournalStore store = new ScriptedStore().plain();
    new TestProcess("first", store, time).call("a", "b");
    time.advance(TestProcess.TIMEOUT.plus(Duration.ofSeconds(3)));
    TestProcess late = new TestProcess("second", store, time);
    RecordingSink<SyncResult> call = late.call("b", "a");
    time.advance(TestProcess.TIMEOUT);
    late.poll();

    assertThat(call.result().cause().orElseThrow().message())
        .isEqualTo("b arrived 3s after generation 1 had timed out");
  }
}
