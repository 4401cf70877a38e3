package io.agentsync.internal.session;

import static io.agentsync.internal.session.TestProcess.POINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.follow.SyncPointReader;
import io.agentsync.internal.syncpoint.Generation;
import io.agentsync.internal.syncpoint.SyncRecord.Head;
import io.agentsync.internal.syncpoint.SyncRecord.Removed;
import io.agentsync.internal.view.RemoteStore;
import io.agentsync.journal.JournalName;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The short way to remove a sync point is as safe as the long one (J-7, W-3). */
class GroupRemovalTest {

  private final ManualClock time = new ManualClock("here");
  private final ScriptedStore store = new ScriptedStore();
  private final StoreContent content = new StoreContent(store.plain());
  private final TestProcess other = new TestProcess("other", store.plain(), time);
  private final TestProcess cleaner = new TestProcess("cleaner", store.plain(), time);
  private Generation seen;

  @BeforeEach
  void complete() {
    other.call("z").result();
    seen = newest().orElseThrow();
  }

  @Test
  void j07_theNumberingContinuesAfterARemoval() {
    assertThat(remove()).containsExactly(POINT);

    assertThat(newest()).isEmpty();
    assertThat(other.call("z").result().generation()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"open", "read", "lock", "append"})
  void w03_aGenerationThatOpensMeanwhileIsKept(String call) {
    store.before(call, () -> other.call("a", "b"));

    assertThat(remove()).isEmpty();
    assertThat(newest()).get().matches(Generation::open);
  }

  @ParameterizedTest
  @ValueSource(strings = {"open", "read", "lock"})
  void j07_aSyncPointThatAnotherProcessRemovesMeanwhileIsNotCounted(String call) {
    store.before(call, other::remove);

    assertThat(remove()).isEmpty();
    assertThat(store.calls("remove")).isZero();
  }

  @Test
  void j07_aStaleJournalIsNotClosed_whichWouldMakeItCount() {
    other.remove();
    content.write(Head.FIRST, StoreContent.arrival("stale", 1, "b", time.now(), "b"));

    assertThat(remove()).isEmpty();
    assertThat(content.records(Removed.class)).isEmpty();
  }

  @Test
  void j07_theNextCallFinishesARemovalThatFailedHalfway() {
    store.failBefore("remove");

    assertThat(remove()).containsExactly(POINT);
    assertThat(other.call("z").result().generation()).isEqualTo(2);
  }

  private Set<JournalName> remove() {
    return new GroupRemoval(new RemoteStore(store.scripted()).store(), () -> cleaner.real)
        .removeSyncPoints(Map.of(POINT, seen));
  }

  private Optional<Generation> newest() {
    return new SyncPointReader(store.plain()).read(POINT).flatMap(it -> it.state().newest());
  }
}
