package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.StoreContent;
import io.agentsync.internal.session.TestProcess;
import io.agentsync.internal.syncpoint.EndedGeneration;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncPoint;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.model.StoreException;
import org.junit.jupiter.api.Test;

/** What a process does not keep in memory of a generation is read again. */
class PastGenerationsTest {

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess process = new TestProcess("mine", store.plain(), time);
  private final PastGenerations past =
      new PastGenerations(store.scripted(), TestProcess.POINT, Runnable::run);

  @Test
  void severalGenerationsOfAJournalAreReadAtOnce() {
    process.call("a").result();
    process.call("a").result();
    SyncPoint point = content.fold();

    assertThat(readAgain(point, 1).arrived()).containsExactly("a");
    int reads = store.calls("read");
    assertThat(readAgain(point, 2).arrived()).containsExactly("a");
    assertThat(store.calls("read")).isEqualTo(reads);
  }

  @Test
  void aGenerationThatHasEndedSinceItsJournalWasReadIsReadAnew() {
    process.call("a").result();
    process.call("a", "b");
    readAgain(content.fold(), 1);
    process.call("b", "a").result();

    assertThat(readAgain(content.fold(), 2).arrived()).containsExactly("a", "b");
  }

  @Test
  void aGenerationIsFoundWhileItsJournalIsBeingArchived() {
    process.call("a").result();
    SyncPoint point = content.fold();
    String nonce = point.newest().orElseThrow().nonce();
    content.write(new Removed("r", 1, nonce, false, time.now()));

    assertThat(readAgain(point, 1).arrived()).containsExactly("a");
  }

  @Test
  void aGenerationThatWasDeletedIsAnError() {
    process.call("a").result();
    EndedGeneration ended = content.fold().oldOutcomes().ended(1).orElseThrow();
    PastGenerations elsewhere =
        new PastGenerations(new ScriptedStore().plain(), TestProcess.POINT, Runnable::run);

    assertThatThrownBy(() -> elsewhere.readAgain(new SyncPoint(), ended))
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("generation 1");
  }

  private Generation readAgain(SyncPoint point, long number) {
    EndedGeneration ended = point.oldOutcomes().ended(number).orElseThrow();
    SyncPoint forgetful = new SyncPoint();
    past.readAgain(forgetful, ended);
    return forgetful.oldOutcomes().whole(ended).orElseThrow();
  }
}
