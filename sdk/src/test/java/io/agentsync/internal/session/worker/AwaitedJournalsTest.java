package io.agentsync.internal.session.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.session.ManualClock;
import io.agentsync.internal.session.ScriptedStore;
import io.agentsync.internal.session.TestProcess;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What a session tells a notifier that polls. */
class AwaitedJournalsTest {

  private final ScriptedStore store = new ScriptedStore();
  private final ManualClock time = new ManualClock("here");
  private final TestProcess mine = new TestProcess("mine", store.plain(), time);
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @Test
  void w1_aJournalIsAwaitedOnlyWhileACallIsWaiting() {
    mine.real.notifications.open();
    Supplier<?> awaited = mine.notifier.awaited;
    assertThat(awaited.get()).isEqualTo(List.of());

    mine.call("a", "b");
    assertThat(awaited.get()).isEqualTo(List.of(TestProcess.POINT));

    other.call("b", "a");
    mine.worker().poll();
    assertThat(awaited.get()).isEqualTo(List.of());
  }
}
