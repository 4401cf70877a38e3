package io.agentsync.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.agentsync.internal.engine.AwaitedJournals;
import io.agentsync.journal.JournalStore;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a session tells a notifier that polls. */
class AwaitedJournalsTest {

  private final ScriptedStore store = new ScriptedStore();
  private final ManualClock time = new ManualClock("here");
  private final TestProcess mine = new TestProcess("mine", store.plain(), time);
  private final TestProcess other = new TestProcess("other", store.plain(), time);

  @Test
  void w1_aJournalIsAwaitedOnlyWhileACallIsWaiting() {
    AwaitedJournals awaited = offeredToTheNotifier();
    assertThat(awaited.now()).isEmpty();

    mine.call("a", "b");
    assertThat(awaited.now()).containsExactly(TestProcess.POINT);

    other.call("b", "a");
    mine.worker().poll();
    assertThat(awaited.now()).isEmpty();
  }

  private AwaitedJournals offeredToTheNotifier() {
    List<AwaitedJournals> offered = new ArrayList<>();
    JournalStore opener =
        (JournalStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JournalStore.class},
                (proxy, method, arguments) -> {
                  if (!method.getName().equals("notifier")) {
                    return method.invoke(store.plain(), arguments);
                  }
                  offered.add(AwaitedJournals.offered().orElseThrow());
                  return mine.notifier;
                });
    try (JournalStore.Session session = store.plain().openSession(time.now())) {
      new Notifications(opener, session, Map.of(TestProcess.POINT, mine.worker())).open();
    }
    return offered.get(0);
  }
}
